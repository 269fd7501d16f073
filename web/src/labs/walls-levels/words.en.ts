// The words of the levels of the three walls in English.
import type { WallsKind } from './walls-levels-view.ts';

export const words = {
  passes: (wall: string) => `The message passes the ${wall} gates.`,
  held: (wall: string) => `The ${wall} gates refuse it.`,
  breaks: 'An unsafe message can be processed.',
  off: (most: number) => (most === 1 ? 'Only one gate is off.' : `At most ${most} gates are off.`),
  exact: 'Exactly the reachable cells are selected.',
  check: { lead: '', switch: 'Run the model checker', paint: 'Check my selection' } satisfies Record<WallsKind, string>,
  notReplayed: 'These steps cannot be replayed. Reset the exercise.',
  notAllowed: 'This exercise does not allow that action. Reset the exercise.',
};
