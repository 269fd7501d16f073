// The decisions that the learner has answered. They are part of the stored position, whose format is in `visits.ts`.
//
// This file loads with the page, so that a right answer is saved even if the rest of the course's code has not arrived.
import { storageKeys } from '../core/storage.ts';
import { keptTexts } from '../ui/kept-texts.ts';
import { saveFields } from '../ui/saving/save-work.ts';

export const recordDecision = (id: string): void => saveFields(undefined, storageKeys.course, { [`decision.${id}`]: ['1'] });

export const wasDecided = (id: string): boolean => keptTexts(storageKeys.course).has(`decision.${id}`);
