// The current attempt at an exercise, kept for this tab so that a reload restores it.
//
// Format version 1 is a query string with `exercise`, `steps`, `design`, `reason` and `isChecked`.
import { sessionStore, storageKeys } from '../../core/storage.ts';

export interface SavedAttempt {
  exercise: string;
  /** The steps and the chosen design, in link syntax. The DLQ exercises keep their lab's whole link in `steps`. */
  steps: string;
  design: string;
  reason?: string;
  /** Whether the checker has run since the last change. */
  isChecked: boolean;
}

/** The saved attempt, if it belongs to this exercise. The core has not validated it yet. */
export function savedAttempt(exercise: string, learner: string | undefined): Required<SavedAttempt> | undefined {
  const saved = new URLSearchParams(sessionStore.read(storageKeys.attempt(learner)) ?? '');
  if (saved.get('exercise') !== exercise) return undefined;
  const field = (name: keyof SavedAttempt) => saved.get(name) ?? '';
  return { exercise, steps: field('steps'), design: field('design'), reason: field('reason'), isChecked: field('isChecked') === 'true' };
}

export function saveAttempt(attempt: SavedAttempt, learner: string | undefined): void {
  // Learners without an ID would share one key.
  if (learner === '') return;
  sessionStore.write(storageKeys.attempt(learner), new URLSearchParams({ ...attempt, isChecked: String(attempt.isChecked) }).toString());
}
