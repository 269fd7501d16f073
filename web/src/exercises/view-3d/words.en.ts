// The words of the levels of the three walls in English.
import type { Shape } from '../../ui/text/en.ts';
import { translated } from '../../ui/text/language.ts';

export const words = {
  gates: { receive: 'receive gates', redrive: 'redrive gates', consume: 'final gates' },
  passes: (wall: string) => `The message passes the ${wall}.`,
  held: (wall: string) => `The ${wall} refuse it.`,
  breaks: 'An unsafe message can be processed.',
  off: (most: number) => (most === 1 ? 'Only one gate is off.' : `At most ${most} gates are off.`),
  exact: 'Exactly the reachable cells are selected.',
  cause: 'The rollback is the cause.',
  due: { switch: 'Turn off a gate', paint: 'Select cells in the table' },
  notReplayed: 'These steps cannot be replayed. Reset the exercise.',
  notAllowed: 'This exercise does not allow that action. Reset the exercise.',
};

export type WallsLevelsText = Shape<typeof words>;
export const wallsLevelsTexts = translated<WallsLevelsText>(words);
