// The practice sets, and how far the learner is in each.
import { html, nothing, type TemplateResult } from 'lit';
import { outline } from '../../build/outline.ts';
import { CORE_CASES } from '../labs/triage-cases/core-cases.ts';
import { Passes, type PassKind } from '../ui/exercise/code-passes.ts';
import { exercisesOf } from './completion.ts';
import type { SiteContext } from './context.ts';
import type { Link } from './course.ts';
import { namesIn } from './lab-names.ts';
import { isPractice } from './registry.ts';
import { type Completion, isPracticed } from './status.ts';
import { type ChapterId, chapters, type LabName } from './structure.ts';
import { usesEarlierDrills } from './teach/earlier-drills.ts';
import { overviewTexts } from './text/overview.ts';

/** The code lab has two sets: `code` is chapter 1's assignment, and `handlers` chapter 2's exercises. */
export interface PracticeSet extends Link {
  id: LabName | 'handlers';
  description: string;
}

export interface Task {
  name: string;
  title: string;
  href: string;
  /** Whether Continue passes it by. */
  isDone: boolean;
  /** Whether it has a verified completion code. */
  isSolved: boolean;
  /** A drill that was passed only on a replay. */
  lacksMark?: boolean;
  /** A coding task's self-reported pass. */
  pass?: PassKind | undefined;
}

const isCoding = (set: string): set is 'code' | 'handlers' => set === 'code' || set === 'handlers';

/** The earlier drills are listed only for someone who uses them, or has followed a link to their list. */
export const isOffered = (set: string): boolean => set !== 'incident' || location.hash === '#incident' || usesEarlierDrills();

/** The path's drills span the course, so they are in no chapter's list. */
export function practiceSetsOf({ labs, language, href }: SiteContext, chapter: ChapterId): PracticeSet[] {
  const ids: PracticeSet['id'][] = chapters[chapter].filter((lab) => labs.includes(lab) && isPractice(lab) && lab !== 'incident-v2');
  if (chapter === 'idempotency' && labs.includes('code')) ids.push('handlers');
  const { coding, drills } = overviewTexts[language];
  return ids.filter(isOffered).map((id) => {
    if (isCoding(id)) return { id, ...coding[id], href: `${href('code')}#${id === 'code' ? 'state-machine' : 'ack-order'}` };
    if (id === 'incident') return { id, ...drills.earlier, href: `${href(id)}#first-incident` };
    return { id, name: namesIn(language)[id], description: outline[language][id]?.description ?? '', href: href(id) };
  });
}

/** The exercises or cases of a set; none for a lab or a text. */
export function allTasksOf(site: SiteContext, id: string, completion: Completion | undefined): Task[] {
  if (!isCoding(id)) {
    return exercisesOf(site, completion)
      .filter(({ set }) => set === id)
      .map(({ status, ...exercise }) => {
        const isSolved = status === 'credited';
        return { ...exercise, isSolved, lacksMark: status === 'done', isDone: isPracticed(id, exercise.name, completion) };
      });
  }
  return (outline[site.language].code?.exercises ?? [])
    .filter(({ name }) => (name === 'state-machine') === (id === 'code'))
    .map(({ name, title }) => {
      const pass = new Passes().best(name);
      return { name, title, href: `${site.href('code')}#${name}`, isSolved: false, isDone: isPracticed('code', name, completion), pass };
    });
}

/** The tasks that finish a set. */
export const tasksOf = (site: SiteContext, id: string, completion: Completion | undefined): Task[] =>
  allTasksOf(site, id, completion).slice(0, id === 'cases' ? CORE_CASES : undefined);

const countDone = (tasks: Task[]): number => tasks.filter(({ isDone }) => isDone).length;

export function statusBadge(site: SiteContext, id: PracticeSet['id'], completion: Completion | undefined): TemplateResult | typeof nothing {
  const words = overviewTexts[site.language];
  const tasks = tasksOf(site, id, completion);
  const done = countDone(tasks);
  if (!completion) return nothing;
  // A reviewed case was answered wrongly, and a solution can be copied.
  const solved = tasks.filter(({ isSolved, pass }) => isSolved || pass === 'own').length;
  const badge = (label: string) => html`<span class="badge ${solved === tasks.length ? 'solved' : ''}">${label}</span>`;
  if (isCoding(id)) return badge(words.selfReportedOf(done, tasks.length));
  return html`${badge(words.solvedOf(solved, tasks.length))} ${done > solved ? badge(words.reviewedCount(done - solved)) : nothing}`;
}
