// Which exercises are solved in this browser. A stored completion code counts only after the core has replayed it.
import { outline } from '../../build/outline.ts';
import type { Row } from '../core/types/exercises.ts';
import { mergeVerdicts } from '../core/verifier.ts';
import { storedCodes } from '../ui/progress.ts';
import type { SiteContext } from './context.ts';
import { exerciseSetsOf } from './course.ts';
import { storageKeyOf } from './registry.ts';
import { type Completion, exerciseStatus, type Status } from './status.ts';
import type { LabName } from './structure.ts';
import { verifierOf } from './verifiers.ts';

export interface Exercise {
  set: LabName;
  name: string;
  title: string;
  href: string;
  status: Status;
}

/** Loads a verifier only for the sets that have stored codes. */
export async function readCompletion(sets: LabName[]): Promise<Completion> {
  const read = async (set: LabName): Promise<[string, string[]]> => {
    const codes = storedCodes(storageKeyOf(set));
    const rows = codes ? await verifierOf(set).roster(codes) : [];
    return [set, rows.filter(({ verdict }) => verdict === 'right').map(({ level }) => level)];
  };
  return new Map(await Promise.all(sets.map(read)));
}

/** Every exercise in course order. */
export const exercisesOf = (site: SiteContext, completion: Completion | undefined): Exercise[] =>
  exerciseSetsOf(site).flatMap((set) =>
    (outline[site.language][set]?.exercises ?? []).map(({ name, title }) => {
      const status = completion ? exerciseStatus(name, completion) : 'open';
      // Only a new variant of a replayed drill can earn its mark.
      return { set, name, title, status, href: `${site.href(set)}#${status === 'done' ? 'new-' : ''}${name}` };
    }),
  );

/** Verifies a mixed list: each line gets the verdict of the set that knows its exercise. */
export async function verifyCodes(sets: LabName[], list: string): Promise<Row[]> {
  const results = await Promise.all(sets.map((set) => verifierOf(set).roster(list)));
  return results.reduce(mergeVerdicts);
}
