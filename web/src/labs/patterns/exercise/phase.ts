// How far an exercise is, as the exercise set tells the lab inside it.
import type { Choice } from '../../../core/types/patterns.ts';

/** After the failure is reproduced, each design choice is asked and then answered. The last answer, or one that solves it, is checked. */
export type ExercisePhase = 'reproduce' | 'asking' | 'answered' | 'checked';

export interface ExerciseState {
  phase: ExercisePhase;
  /** The option that the grade blames for the design's failure. */
  faultyChoice: Choice | undefined;
  /** A question is on screen again. */
  onAsk(): void;
  /** `link` opens the design with that choice. */
  onAnswer(choice: Choice, link: string, isLast: boolean): void;
}
