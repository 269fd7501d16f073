// The two exercise sets of drills, each with its own progress.
import type { LabId } from '../../core/manifest.ts';
import { type DrillId, drills, version1Drills } from '../../core/types/incident.ts';
import type { Verifier } from '../../core/verifier.ts';
import type { SetProgress } from '../../ui/exercise/set-progress.ts';

/** Its ID and storage key are those of its manifest. */
export interface DrillSet {
  id: LabId;
  storageKey: string;
  drills: readonly DrillId[];
}

export const version1: DrillSet = { id: 'incident', storageKey: 'dlq-lab-incident', drills: version1Drills };
export const version2: DrillSet = { id: 'incident-v2', storageKey: 'dlq-lab-incident-v2', drills };

export const setOf = (drill: DrillId): DrillSet => (version1.drills.includes(drill) ? version1 : version2);

/** The core verifies the codes of both sets, but only a set's own count towards its score. */
export const loadProgress = (progress: SetProgress, set: DrillSet, core: Verifier): Promise<void> =>
  progress.load(set.storageKey, set.drills.length, {
    roster: async (list) => (await core.roster(list)).filter(({ level }) => set.drills.some((drill) => drill === level)),
  });
