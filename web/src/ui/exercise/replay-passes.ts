// Drills that were passed on a replay. Such a pass finishes a stop of the course, and earns no completion code.
// Format version 1 is a query string: `passed.DRILL=true&own.DRILL=LINK`. The link tells a reload from somebody else's run.
import { fieldOf } from '../../core/links.ts';
import { storageKeys } from '../../core/storage.ts';
import type { Screen } from '../../core/types/incident.ts';
import { keepTexts, keptTexts } from '../kept-texts.ts';
import { saveFields, type WorkOwner } from '../saving/save-work.ts';

export const wasPassedOnReplay = (name: string): boolean => keptTexts(storageKeys.replayPasses(undefined)).has(`passed.${name}`);

/** For a pass from another device. Returns whether it was stored. */
export const recordReplayPass = (name: string): boolean => keepTexts(storageKeys.replayPasses(undefined), { [`passed.${name}`]: ['true'] });

/** Whether the learner took every step that a run was opened with. */
export function isOwnRun({ drill, link, is_practice }: Screen, learner: string | undefined): boolean {
  if (!is_practice) return true;
  if (!link) return false;
  const steps = fieldOf(link, 'steps');
  const own = keptTexts(storageKeys.replayPasses(learner)).get(`own.${drill}`) ?? '';
  return !steps || (fieldOf(own, 'rules') === fieldOf(link, 'rules') && `${fieldOf(own, 'steps')}~`.startsWith(`${steps}~`));
}

/** Call it only for the learner's own practice run, after opening it and after each action. */
export function saveReplay(owner: WorkOwner, { drill, link, debrief }: Screen, learner: string | undefined): void {
  saveFields(owner, storageKeys.replayPasses(learner), {
    ...(link && { [`own.${drill}`]: [link] }),
    ...(debrief?.is_passed && { [`passed.${drill}`]: ['true'] }),
  });
}
