// Loads what replays the completion codes of each exercise set.
import type { Verifier } from './completion.ts';
import type { ExerciseSet } from './structure.ts';

const verifiers: Record<ExerciseSet, () => Promise<Verifier>> = {
  levels: async () => (await import('../labs/levels/levels-client.ts')).LevelsEngine.load(),
  'walls-levels': async () => (await import('../labs/walls-levels/walls-levels-client.ts')).WallsLevelsEngine.load(),
  'crash-levels': async () => (await import('../labs/crash-levels/crash-levels-client.ts')).CrashLevelsEngine.load(),
  'flow-levels': async () => new (await import('../labs/flow-levels/flow-levels-client.ts')).FlowJudge(),
  'schedule-levels': async () => (await import('../labs/schedule-levels/schedule-levels-client.ts')).ScheduleLevelsEngine.load(),
};

export const loadVerifier = (set: ExerciseSet): Promise<Verifier> => verifiers[set]();
