// Whether a teacher already uses the earlier drills. Nobody else is offered them, because their names resemble today's.
import { storageKeys } from '../../core/storage.ts';
import { version1Drills } from '../../core/types/incident.ts';
import { exerciseKey } from '../../teach/gradebook/sets.ts';
import { storedAssignment } from '../../teach/gradebook/stored-assignment.ts';
import { keptTexts } from '../../ui/kept-texts.ts';
import { storedCodes } from '../../ui/progress.ts';
import { storageKeyOf } from '../registry.ts';

/** One of them was assigned, opened or passed in this browser. */
export function usesEarlierDrills(): boolean {
  const [assigned, runs] = [storedAssignment(), keptTexts(storageKeys.drills(undefined))];
  const isUsed = (drill: string) => assigned?.has(exerciseKey('incident', drill)) || runs.has(`run.${drill}`);
  return version1Drills.some(isUsed) || storedCodes(storageKeyOf('incident')) !== '';
}
