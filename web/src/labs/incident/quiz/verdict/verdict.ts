// The core's verdict on an answer, in words: what it did, and why.
import type { QuizVerdict } from '../../../core/types/incident.ts';
import type { Announcement } from '../../../ui/answer.ts';
import { jobOf } from '../providers.ts';
import type { QuizContext } from './context.ts';
import { quizTexts } from './words.en.ts';

export function describeVerdict(verdict: QuizVerdict, context: QuizContext): Announcement {
  const { question, answer, grade, clue, instead, minutes, succeeded, archived, broken } = verdict;
  const { language, quiz, words: drillWords } = context;
  const { results, clues, advice } = quizTexts[language];
  const provider = drillWords.providers[jobOf(question.card.message_type)].inSentence;
  const why = clues[clue](provider, question.card.report?.cutoff ?? '');
  const right = (result: string, reason = why): Announcement => ({ code: '', verdict: result, words: reason, tone: 'good' });
  const costly = (result: string, reason = why): Announcement => ({ ...right(result, reason), isPartial: true });

  if (instead) return { code: '', verdict: why, words: advice[instead.type], tone: 'held' };
  switch (answer.type) {
    case 'roll_back':
      return grade === 'right' ? right(results.stopped, results.stillInDlq) : costly(results.wrongRollback(broken), results.undone);
    case 'look_up': {
      const { executed = 0, not_executed = 0 } = quiz.question?.card.lookup ?? {};
      return grade === 'right' ? right(results.found(provider, executed, not_executed)) : costly(results.needless(minutes));
    }
    case 'redrive':
      return right(results.redriven(succeeded));
    case 'archive':
      return right(results.archived(archived));
    default:
      return right(results.parted(succeeded, archived), results[question.card.report ? 'managerWasWrong' : 'wouldRepeat'](archived));
  }
}
