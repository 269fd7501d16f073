// The entry point of the Learn, Practice, Tools and Teach pages.
import type { Verifier } from '../site/completion.ts';
import { overviewRenderer } from '../site/overview.ts';
import type { ExerciseSet } from '../site/structure.ts';
import { onSite } from './addresses.ts';
import { keepOffline } from './offline.ts';
import { begin } from './page.ts';

const verifiers: Record<ExerciseSet, () => Promise<Verifier>> = {
  levels: async () => (await import('../labs/levels/levels-client.ts')).LevelsEngine.load(),
  'walls-levels': async () => (await import('../labs/walls-levels/walls-levels-client.ts')).WallsLevelsEngine.load(),
  'crash-levels': async () => (await import('../labs/crash-levels/crash-levels-client.ts')).CrashLevelsEngine.load(),
  'flow-levels': async () => new (await import('../labs/flow-levels/flow-levels-client.ts')).FlowJudge(),
  'schedule-levels': async () => (await import('../labs/schedule-levels/schedule-levels-client.ts')).ScheduleLevelsEngine.load(),
};

const renderOverview = overviewRenderer((set) => verifiers[set]());

begin(onSite, renderOverview);
keepOffline();
