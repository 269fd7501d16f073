// Where the learner has been in the course. Format version 4 is a query string: `v=4&last=STOP&page.STOP=1&decision.ID=1`.
//
// Earlier versions have the same storage key, and a position in an earlier order of the path. Versions 1 and 2 have no `v`.
// Version 1 has no `decision.ID`, and may have `case.NAME=1`.
// A position that has left the path resumes at the stop that replaced it.
import { storageKeys } from '../core/storage.ts';
import { keepTexts, keptTexts } from '../ui/kept-texts.ts';
import { formerStops, type StopId } from './path.ts';

const STORAGE_KEY = storageKeys.course;

/** Makes the stop the one that Continue returns to. */
export function recordPosition(stop: StopId): void {
  keepTexts(STORAGE_KEY, { v: ['4'], last: [stop] });
}

/** Version 1 reads as 2, which has the same order. */
export const positionVersion = (): string => keptTexts(STORAGE_KEY).get('v') ?? '2';

/** A visit counts once the learner has reached the stop's end. Returns whether it was stored. */
export const recordVisit = (stop: StopId): boolean => keepTexts(STORAGE_KEY, { [`page.${stop}`]: ['1'] });

export function lastPosition(): string {
  const stored = keptTexts(STORAGE_KEY).get('last') ?? '';
  return formerStops.get(stored) ?? stored;
}

export const wasVisited = (stop: StopId): boolean => keptTexts(STORAGE_KEY).has(`page.${stop}`);

/** Only earlier releases wrote this. The triage cases store their own first answers. */
export const isCaseAnswered = (name: string): boolean => keptTexts(STORAGE_KEY).has(`case.${name}`);
