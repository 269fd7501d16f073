// What each delivery of a run did at each step.
import type { RunView, Scene } from '../../core/types/delivery.ts';

export type Mark = 'done' | 'paid' | 'duplicate' | 'saved' | 'skipped' | 'failed' | 'held' | 'rolledBack';

export interface Attempt {
  number: number;
  /** By column. */
  marks: (Mark | undefined)[];
  crashedBefore?: number;
  /** Which arguments an agent's model returned, as in a scene. */
  wording?: number;
}

const duplicates = ({ items }: Scene): number => items.filter(({ outcome }) => outcome === 'extra').length;

/** Undefined for a fault, which is not a step. */
function markOf(scene: Scene, before: Scene): Mark | undefined {
  const { answer } = scene;
  if (answer === 'swallowed') return 'skipped';
  if (answer === 'failed') return 'failed';
  if (answer === 'asked') return 'done';
  if (!answer || typeof answer === 'string' || 'refused' in answer) return undefined;
  if ('held' in answer) return 'held';
  if (scene.balance !== before.balance) return duplicates(scene) > duplicates(before) ? 'duplicate' : 'paid';
  return scene.ids > before.ids ? 'saved' : 'done';
}

/** The columns of Begin and Commit, if they are separate and in that order. */
export function transactionOf({ columns }: RunView): { begin: number; commit: number } | undefined {
  const [begin = -1, commit = -1] = ['begin', 'commit'].map((step) => columns.findIndex(({ steps }) => steps[0] === step));
  return begin >= 0 && commit > begin ? { begin, commit } : undefined;
}

function rollBack({ marks }: Attempt, run: RunView): void {
  const transaction = transactionOf(run);
  if (!transaction || marks[transaction.commit]) return;
  for (const [index, { steps }] of run.columns.entries()) {
    const isWrite = steps.some((step) => ['record', 'apply', 'dead_letter_row', 'store_offset'].includes(step));
    if (isWrite && index > transaction.begin && index < transaction.commit && marks[index] === 'done') marks[index] = 'rolledBack';
  }
}

/** The two attempts that the lane has room for: the latest, and before it the last that crashed, or else the previous one. */
export function shownAttempts(run: RunView): Attempt[] {
  const attempts: Attempt[] = [];
  for (const [index, scene] of run.scenes.entries()) {
    const [before = scene, attempt] = [run.scenes[index - 1], attempts.at(-1)];
    if (scene.sent > before.sent) attempts.push({ number: scene.sent, marks: ['done'] });
    else if (attempt) attempt.marks[before.next] ??= markOf(scene, before);
    if (attempt && scene.wording > 0 && scene.sent === attempt.number) attempt.wording = scene.wording;
    if (attempt && scene.answer === 'crashed') attempt.crashedBefore = scene.died_before ?? 0;
    if (attempt && (scene.answer === 'crashed' || scene.answer === 'failed')) rollBack(attempt, run);
  }
  const crashed = attempts.slice(0, -1).filter(({ crashedBefore }) => crashedBefore);
  return (crashed.length > 0 ? [...crashed, ...attempts.slice(-1)] : attempts).slice(-2);
}
