// All of a learner's work in this browser: collects it, and merges work from elsewhere into it.
import { outline } from '../../../build/outline.ts';
import { exerciseOf } from '../../core/links.ts';
import type { Row } from '../../core/types/exercises.ts';
import { Passes, passTokens, readPassToken } from '../../ui/exercise/code-passes.ts';
import { findEntries } from '../../ui/hand-in-form/client.ts';
import { Progress, storedCodes } from '../../ui/progress.ts';
import { exerciseSets, storageKeyOf } from '../registry.ts';
import type { Completion } from '../status.ts';
import type { LabName } from '../structure.ts';
import { verifierOf } from '../verifiers.ts';
import { isCustomCode, keepCustomCode, storedCustomCodes } from './custom-codes.ts';
import { findTicks, type Work } from './format.ts';
import { collectTicks, isTick } from './ticks.ts';

/** How many entries had each outcome. `pending` is stored, but belongs to an author's exercise and is not verified yet. */
export type ImportResult = Record<'added' | 'known' | 'rejected' | 'pending' | 'unsaved', number>;

type Outcome = keyof ImportResult;

/** False too if this build lacks the lab. */
const hasExercise = (lab: LabName, name: string): boolean => outline.en[lab]?.exercises.some((it) => it.name === name) ?? false;

/** Leaves out the codes that are known not to verify. If verification is unavailable, the learner still gets what is stored. */
export function collectWork(completion: Completion | undefined): Work {
  const codes = exerciseSets.flatMap((set) =>
    storedCodes(storageKeyOf(set))
      .split('\n')
      .filter((code) => code && (completion?.get(set)?.includes(exerciseOf(code)) ?? true)),
  );
  return { entries: [...new Set([...codes, ...storedCustomCodes(), ...passTokens(new Passes())])], ticks: collectTicks(completion) };
}

/** Rejects if the core does not load. */
export const findWork = async (text: string): Promise<Work> => ({
  entries: await findEntries(text),
  ticks: findTicks(text).filter(isTick),
});

/** Stores entries that have been verified. */
type Store = () => Outcome[];

function storeSet(progress: Progress, rows: Row[]): Outcome[] {
  const outcomes = new Map<string, Outcome>();
  return rows.flatMap(({ verdict, level, code }): Outcome[] => {
    if (verdict !== 'right') return [];
    if (progress.solved.has(level)) return [outcomes.get(level) === 'unsaved' ? 'unsaved' : 'known'];
    progress.add(level, code);
    const outcome = progress.save() ? 'added' : 'unsaved';
    outcomes.set(level, outcome);
    return [outcome];
  });
}

async function verifySet(set: LabName, codes: string[]): Promise<Store> {
  const verifier = verifierOf(set);
  const rows = await verifier.roster(codes.join('\n'));
  const progress = await Progress.read(storageKeyOf(set), (list) => verifier.roster(list));
  return () => storeSet(progress, rows);
}

/** A verifier reports a bad checksum before it looks for the exercise. */
async function verifyCustom(codes: string[]): Promise<Store> {
  const rows = codes.length > 0 ? await verifierOf('levels').roster(codes.join('\n')) : [];
  return () => rows.filter(({ verdict }) => verdict === 'unknown_level').map(({ code }) => keepCustomCode(code));
}

function mergePasses(entries: string[]): Outcome[] {
  const passes = new Passes();
  return entries.flatMap((entry): Outcome[] => {
    const pass = readPassToken(entry);
    if (!pass || !hasExercise('code', pass.task)) return [];
    if (!passes.merge(pass)) return ['known'];
    return [passes.isUnsaved ? 'unsaved' : 'added'];
  });
}

/**
 * Stores no entry itself, and rejects if a verifier does not load. The function that it returns adds what has verified, and never
 * replaces a valid code or a better pass.
 */
export async function verifyEntries(entries: string[]): Promise<() => ImportResult> {
  const codes = entries.filter((entry) => entry.startsWith('dlq1.'));
  const bySet = exerciseSets
    .map((set) => ({ set, codes: codes.filter((code) => hasExercise(set, exerciseOf(code))) }))
    .filter(({ codes }) => codes.length > 0);
  const stores = await Promise.all([...bySet.map(({ set, codes }) => verifySet(set, codes)), verifyCustom(codes.filter(isCustomCode))]);
  return () => {
    const outcomes = [...stores.flatMap((store) => store()), ...mergePasses(entries)];
    const result = { added: 0, known: 0, pending: 0, unsaved: 0, rejected: entries.length - outcomes.length };
    for (const outcome of outcomes) result[outcome] += 1;
    return result;
  };
}
