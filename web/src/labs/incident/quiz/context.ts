// What the parts of a quiz receive.
import type { Quiz, QuizAnswer, QuizVerdict } from '../../../core/types/incident.ts';
import type { Player } from '../../../ui/picture/player.ts';
import type { DrillContext } from '../context.ts';
import type { Stage } from './stage.ts';

export interface QuizContext extends DrillContext {
  quiz: Quiz;
  stage: Stage;
  /** Plays the latest answer. Its harm and its verdict wait for the end. */
  player: Player;
  answer(answer: QuizAnswer): void;
  /** Leaves a verdict for the next question, or for the ending. */
  next(): void;
  /** Opens a new variant, which is the only way on from a harmful answer. */
  retry(): void;
}

/** The answer that closed the incident, once it has played. */
export const reportedLoss = ({ quiz: { verdict }, player }: QuizContext): QuizVerdict | undefined =>
  verdict?.loss && player.isAtEnd ? verdict : undefined;
