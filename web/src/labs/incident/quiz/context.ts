// What the parts of a quiz receive, and which question or verdict is on screen.
import type { CardReport, Quiz, QuizAnswer, QuizQuestion, QuizVerdict } from '../../../core/types/incident.ts';
import type { Player } from '../../../ui/picture/player.ts';
import type { DrillContext } from '../context.ts';

export interface QuizContext extends DrillContext {
  quiz: Quiz;
  /** Plays the latest answer. Its harm and its verdict wait for the end. */
  player: Player;
  answer(answer: QuizAnswer): void;
  /** Leaves a verdict for the next question, or for the ending. */
  next(): void;
}

/** After these answers the next question is about the same card, so their verdict is shown above it. */
const leadsIntoQuestion = ({ answer, grade }: QuizVerdict): boolean =>
  answer.type === 'look_up' || (answer.type === 'roll_back' && grade !== 'right');

/** The verdict that has the screen to itself. That of a harmful answer is the run's ending. */
export function shownVerdict({ quiz: { verdict }, view }: QuizContext): QuizVerdict | undefined {
  if (!verdict || verdict.answer.type === 'start' || leadsIntoQuestion(verdict)) return undefined;
  return view.showsVerdict || verdict.grade === 'harmful' ? verdict : undefined;
}

/** The verdict in the dock, whether or not a question follows it. */
export function explainedVerdict(context: QuizContext): QuizVerdict | undefined {
  const { verdict } = context.quiz;
  return verdict && leadsIntoQuestion(verdict) ? verdict : shownVerdict(context);
}

/** Before the first question that has the report on its card, the report has a screen of its own. */
export const introducedReport = ({ quiz: { verdict, question }, view }: QuizContext): CardReport | undefined =>
  (view.showsVerdict && verdict?.answer.type === 'start' && question?.card.report) || undefined;

/** The question whose card is on screen; none at the ending of a pass. */
export const shownQuestion = (context: QuizContext): QuizQuestion | undefined =>
  shownVerdict(context)?.question ?? context.quiz.question ?? undefined;

/** The harmful answer, once its messages have arrived and support has reported it. */
export const reportedHarm = ({ quiz: { verdict }, player }: QuizContext): QuizVerdict | undefined =>
  verdict?.grade === 'harmful' && player.isAtEnd ? verdict : undefined;
