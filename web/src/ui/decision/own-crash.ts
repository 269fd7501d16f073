// Chooses the run with which an option answers the learner's crash.
import type { CrashPoint } from './crash-points.ts';
import { type Choice, isRight } from './table.ts';

/** The crash points of a choice's design. */
export type PointsOf = (choice: Choice) => readonly CrashPoint[];

/**
 * The option's crash directly after the same step as in the run `failure`.
 * A wrong option that survives it, or has no such point, keeps the run of its table.
 */
export function withOwnCrash(choice: Choice, failure: string, pointsOf: PointsOf): Choice {
  const unfixed = pointsOf({ decision: choice.decision, option: undefined });
  const own = unfixed.find(({ link }) => link === failure);
  if (!own) return choice;
  const afterSameStep = (points: readonly CrashPoint[]) => points.filter(({ after }) => after === own.after);
  const same = afterSameStep(pointsOf(choice))[afterSameStep(unfixed).indexOf(own)];
  return same && (isRight(choice) || same.tone === 'bad') ? { ...choice, link: same.link, crash: 'own' } : { ...choice, crash: 'other' };
}
