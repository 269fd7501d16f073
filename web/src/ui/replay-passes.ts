// Drills that were passed on a replay. Such a pass finishes a stop of the course, and earns no completion code.
// Format version 1 is a query string: `passed.DRILL=true`.
import { storageKeys } from '../core/storage.ts';
import { keptTexts } from './kept-texts.ts';

export const wasPassedOnReplay = (name: string): boolean => keptTexts(storageKeys.replayPasses(undefined)).has(`passed.${name}`);
