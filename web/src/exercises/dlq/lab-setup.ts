// What an exercise shows in the lab: its controls and the state that it asks for.

import type { StateName } from '../../core/view.ts';
import type { LabControl } from '../../labs/lifecycle/parts/controls/allowed.ts';
import type { Level } from './levels-client.ts';

/** The state that the exercise must end in, or `HOLD`; without the reason. */
const outcome = ({ goal }: Level): string | undefined => goal.find((one) => typeof one === 'object' && 'ends' in one)?.ends.split(':')[0];

const asksForHold = ({ goal }: Level): boolean =>
  goal.some((one) => typeof one === 'object' && 'ends' in one && one.ends.startsWith('HOLD'));

export const controlsOf = (level: Level): LabControl[] => [...(level.allowed ?? []), ...(asksForHold(level) ? (['hold'] as const) : [])];

/** Its task has all the evidence. An author's note may rely on what the lab shows. */
export const isNoteOnly = (name: string): boolean => name === 'hold-note';

/** The state to mark on the diagram, unless that would give the answer away. */
export const goalState = (level: Level): StateName | undefined =>
  level.untold || asksForHold(level) ? undefined : (outcome(level) as StateName | undefined);
