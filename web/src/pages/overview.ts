// The entry point of the Learn, Practice, Tools and Teach pages.
import type { Verifier } from '../site/completion.ts';
import { overviewRenderer } from '../site/overview.ts';
import type { ExerciseSet } from '../site/structure.ts';
import { onSite } from './addresses.ts';
import { keepOffline } from './offline.ts';
import { begin } from './page.ts';

const verifiers: Record<ExerciseSet, () => Promise<Verifier>> = {
  levels: async () => (await import('../engine/levels.ts')).LevelsEngine.load(),
  'walls-levels': async () => (await import('../engine/walls-levels.ts')).WallsLevelsEngine.load(),
  'crash-levels': async () => (await import('../engine/crash-levels.ts')).CrashLevelsEngine.load(),
  'flow-levels': async () => new (await import('../engine/flow-judge.ts')).FlowJudge(),
  'schedule-levels': async () => (await import('../engine/schedule-levels.ts')).ScheduleLevelsEngine.load(),
};

const renderOverview = overviewRenderer((set) => verifiers[set]());

begin(onSite, renderOverview);
keepOffline();
