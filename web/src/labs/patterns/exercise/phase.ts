// How far an exercise is, as the exercise set tells the lab inside it.
import type { Choice } from '../../../core/types/patterns.ts';

/**
 * After the failure is reproduced, each design choice is asked. An answer is sound if what still fails belongs to a later question, and
 * otherwise wrong. The last answer, or one that solves it, is checked.
 */
export type ExercisePhase = 'reproduce' | 'asking' | 'sound' | 'wrong' | 'checked';

export interface ExerciseState {
  phase: ExercisePhase;
  /** The option that the grade blames for the design's failure. */
  faultyChoice: Choice | undefined;
  /** A question is on screen again. */
  onAsk(): void;
  /** `link` opens the design with that answer, and `laterChoices` are the options of the questions after it. */
  onAnswer(link: string, laterChoices: Choice[]): void;
}
