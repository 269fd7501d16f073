// Which of a quiz's screens is shown.
import type { CardReport, Quiz, QuizQuestion, QuizVerdict } from '../../../core/types/incident.ts';

export type Stage =
  | { type: 'brief'; question: QuizQuestion }
  /** Before the first question that has the report on its card, the report has a screen of its own. */
  | { type: 'report'; question: QuizQuestion; report: CardReport }
  /** Our database and the report. `verdict` is set once they have arrived. */
  | { type: 'evidence'; question: QuizQuestion; verdict?: QuizVerdict }
  /** `verdict` is that of an answer about the same pile, and is shown above the question. */
  | { type: 'question'; question: QuizQuestion; verdict?: QuizVerdict }
  /** `question` is the one that was answered. The verdict of a harmful answer is the run's last screen. */
  | { type: 'verdict'; question: QuizQuestion; verdict: QuizVerdict }
  | { type: 'ending' };

function leadsInto({ answer }: QuizVerdict, { subject }: QuizQuestion): boolean {
  if (answer.type === 'look_up' || subject === 'second_failure') return true;
  return answer.type === 'roll_back' && subject === 'cause';
}

export function stageOf({ question, verdict }: Quiz, showsVerdict: boolean): Stage {
  if (verdict?.grade === 'harmful') return { type: 'verdict', question: verdict.question, verdict };
  if (verdict && question && leadsInto(verdict, question)) return { type: 'question', question, verdict };
  if (verdict && showsVerdict) {
    const { type } = verdict.answer;
    if (type === 'get_evidence' && question) return { type: 'evidence', question, verdict };
    if (type !== 'start') return { type: 'verdict', question: verdict.question, verdict };
    if (question?.card.report) return { type: 'report', question, report: question.card.report };
  }
  if (!question) return { type: 'ending' };
  if (question.subject === 'start') return { type: 'brief', question };
  return { type: question.subject === 'evidence' ? 'evidence' : 'question', question };
}
