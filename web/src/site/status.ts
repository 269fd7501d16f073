// Whether an exercise or a stop is open, done or credited. The bar, the map, the endings, Practice and the hand-in all ask here.
import { exerciseOf } from '../core/links.ts';
import { isComplete, savedAnswers } from '../labs/lifecycle/views/cases/progress.ts';
import { FirstAnswers } from '../labs/triage-cases/first-answers.ts';
import { Passes } from '../ui/exercise/code-passes.ts';
import { wasPassedOnReplay } from '../ui/exercise/replay-passes.ts';
import { storedCodes } from '../ui/progress.ts';
import { wasDecided } from './decided.ts';
import { lessonExercises, type Stop } from './path.ts';
import { exerciseSets, isExerciseSet, storageKeyOf } from './registry.ts';
import { isCaseAnswered, wasVisited } from './visits.ts';

/** Only `credited` work has a completion code, which the gradebook counts. A drill that was passed on a replay is just `done`. */
export type Status = 'open' | 'done' | 'credited';

/** The names of the solved exercises, by set. */
export type Completion = ReadonlyMap<string, string[]>;

/** Takes the stored codes on trust. That is enough to navigate, and spares a lab's page the other labs' wasm modules. */
export const unverifiedCompletion = (): Completion =>
  new Map(exerciseSets.map((set) => [set, storedCodes(storageKeyOf(set)).split('\n').filter(Boolean).map(exerciseOf)]));

/** As in the gradebook, the name alone identifies an exercise. */
export function exerciseStatus(name: string, completion: Completion): Status {
  if ([...completion.values()].some((names) => names.includes(name))) return 'credited';
  return wasPassedOnReplay(name) ? 'done' : 'open';
}

/** Practice passes by a triage case that was answered, rightly or not. It leads back to a drill that has no mark yet. */
export function isPracticed(set: string, name: string, completion: Completion | undefined): boolean {
  if (set === 'code') return new Passes().best(name) !== undefined;
  const isAnswered = set === 'cases' && (isCaseAnswered(name) || new FirstAnswers().get(name) !== undefined);
  return isAnswered || (completion !== undefined && exerciseStatus(name, completion) === 'credited');
}

/** The exercises of a stop that earn a mark. */
export function gradedAt({ page, entries = [] }: Stop): string[] {
  if (page === 'lesson') return lessonExercises;
  return isExerciseSet(page) ? entries : [];
}

function isAnswered({ id, page, entries = [], decisions }: Stop): boolean {
  if (page === 'lifecycle') return isComplete();
  if (page === 'code') return entries.every((task) => isPracticed(page, task, undefined));
  // The review is stored as a visit, as were the decisions of earlier releases.
  return decisions?.every(wasDecided) || wasVisited(id);
}

export function stopStatus(stop: Stop, completion: Completion): Status {
  const statuses = gradedAt(stop).map((name) => exerciseStatus(name, completion));
  if (statuses.length === 0) return isAnswered(stop) ? 'done' : 'open';
  if (statuses.includes('open')) return 'open';
  return statuses.includes('done') ? 'done' : 'credited';
}

export const openStops = <Item extends Stop>(stops: Item[], completion: Completion): Item[] =>
  stops.filter((stop) => stopStatus(stop, completion) === 'open');

/** The stop is done, but the gradebook will not count it. */
export const lacksMark = (stop: Stop, completion: Completion): boolean =>
  gradedAt(stop).length > 0 && stopStatus(stop, completion) === 'done';

export const isStarted = (stop: Stop, completion: Completion): boolean =>
  stop.page === 'lifecycle'
    ? savedAnswers().size > 0
    : stopStatus(stop, completion) !== 'open' || gradedAt(stop).some((name) => exerciseStatus(name, completion) !== 'open');
