// How the lab begins: one letter, wall by wall, with one thing to do in each act. After the last one the learner leads it.
import type { WallsEngine } from './walls-client.ts';
import type { WallsScreen } from '../../engine/types/walls.ts';

export type Act = 'rest' | 'passed' | 'moved' | 'held' | 'off' | 'slipped' | 'free';

interface Step {
  next: Act;
  /** What the core is asked for; in one act something is told before it is shown, so that it can be predicted. */
  does?: (engine: WallsEngine) => WallsScreen;
}

export const acts: Record<Exclude<Act, 'slipped' | 'free'>, Step> = {
  rest: { next: 'passed', does: (engine) => engine.live(['send']) },
  passed: { next: 'moved' },
  moved: { next: 'held', does: (engine) => engine.live(['tick', 'tick', 'effect', 'send']) },
  held: { next: 'off', does: (engine) => engine.switch('consume', 'known_effect') },
  off: { next: 'slipped', does: (engine) => engine.live(['send']) },
};
