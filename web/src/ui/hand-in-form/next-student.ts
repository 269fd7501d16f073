// Clears what a learner has stored in this browser, for the next one on a shared computer.
import { localStore, sessionStore, storageKeys } from '../../core/storage.ts';

const KEPT: string[] = [
  storageKeys.preferences,
  storageKeys.ownExercises,
  storageKeys.exerciseDraft,
  storageKeys.assigned,
  storageKeys.excludedExercises,
];

/** A course platform's learners have their ID after a colon in each key, and never see each other's work. */
export const isLearnersKey = (key: string): boolean =>
  key.startsWith('dlq-lab-') && !KEPT.includes(key) && (!key.includes(':') || key.startsWith(storageKeys.customExercise('')));

export function clearLearner(): void {
  for (const store of [localStore, sessionStore]) for (const key of store.keys().filter(isLearnersKey)) store.remove(key);
}
