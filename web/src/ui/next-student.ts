// Clears what a learner has stored in this browser, for the next one on a shared computer, and restarts the pages that show it.
//
// Each clearing counts up a stored number. A page or a tab that began at another number has an earlier learner's work.
import { isExerciseLink } from '../core/links.ts';
import { localStore, sessionStore, storageGuard, storageKeys } from '../core/storage.ts';

const KEPT: string[] = [
  storageKeys.preferences,
  storageKeys.ownExercises,
  storageKeys.exerciseDraft,
  storageKeys.assigned,
  storageKeys.excludedExercises,
  storageKeys.student,
];

/** A course platform's learners have their ID after a colon in each key, and never see each other's work. */
export const isLearnersKey = (key: string): boolean =>
  key.startsWith('dlq-lab-') && !KEPT.includes(key) && (!key.includes(':') || key.startsWith(storageKeys.customExercise('')));

function clear(store: typeof localStore): void {
  for (const key of store.keys().filter(isLearnersKey)) store.remove(key);
}

const currentStudent = (): string | null => localStore.read(storageKeys.student);

let isDecided = false;

/** Opens the lab's case or exercise again, without the steps that its address may have. */
function restart(): void {
  const lab = document.querySelector<Element & { entry?: string }>('dlq-lab[addressed]');
  const link = location.hash.slice(1);
  if (lab && !isExerciseLink(link) && (lab.entry || /^\d/.test(link))) history.replaceState(null, '', `#${lab.entry ?? ''}`);
  location.reload();
}

/** Call it before a page reads a learner's work. After Next student in any tab, the page stores nothing more, and restarts. */
export function restartForNextStudent(): void {
  if (isDecided) return;
  isDecided = true;
  const student = currentStudent();
  // Another tab cannot clear this one's `sessionStorage`.
  if (sessionStore.read(storageKeys.student) !== student) {
    clear(sessionStore);
    if (student === null) sessionStore.remove(storageKeys.student);
    else sessionStore.write(storageKeys.student, student);
  }
  const isCurrent = (): boolean => currentStudent() === student;
  storageGuard.allowsWrites = isCurrent;
  // A page in the back/forward cache gets no `storage` event.
  for (const type of ['storage', 'pageshow']) addEventListener(type, () => isCurrent() || restart());
}

/** For a teacher's page, whose pasted work must outlive the learner of a lab that it previews. */
export function neverRestart(): void {
  isDecided = true;
}

export function startNextStudent(): void {
  for (const store of [localStore, sessionStore]) clear(store);
  localStore.write(storageKeys.student, (stored) => String((Number(stored) || 0) + 1));
  restart();
}
