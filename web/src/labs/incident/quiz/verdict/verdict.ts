// The core's verdict on an answer, in words: what it did, and why.
import type { Loss, QuizVerdict } from '../../../../core/types/incident.ts';
import type { Announcement } from '../../../../ui/answer.ts';
import { jobOf } from '../../providers.ts';
import type { QuizContext } from '../context.ts';
import { type VerdictText, verdictTexts } from './words.en.ts';

/** What happened, and the sentences that explain it. */
type Sentences = [result: string, ...reasons: string[]];

const providerOf = ({ question }: QuizVerdict, { words }: QuizContext): string =>
  words.providers[jobOf(question.card.message_type)].inSentence;

function describeClue(verdict: QuizVerdict, context: QuizContext): string {
  const { clues } = verdictTexts[context.language];
  const { card, groups } = verdict.question;
  if (verdict.clue === 'other_account' && card.attempt?.calls?.has_key) return clues.keyOfOtherAccount;
  if (verdict.clue === 'unwanted') return clues.unwanted[groups[0]?.database === 'cancelled' ? 'cancelled' : 'doneBySupport'];
  if (verdict.clue === 'listed_done' && groups[0]?.database) return clues.missedByDatabase;
  if (verdict.clue === 'no_call' && context.screen.brief.can_resume) return clues.noWrite;
  if (verdict.clue === 'lookup') return clues.lookup[card.lookup?.executed ? 'done' : 'notDone'];
  return clues[verdict.clue](providerOf(verdict, context), card.report?.cutoff ?? '');
}

/** What to do instead depends on what the learner did too: the reason against Archive is not the reason against Redrive. */
function advise({ answer, right_answer, clue, loss }: QuizVerdict, { advice }: VerdictText): string {
  if (loss === 'expiry') return advice.hurry;
  if (answer.type === 'restart') return right_answer.type === 'look_up' ? advice.lookUpThenResume : advice.resume;
  switch (right_answer.type) {
    case 'archive':
      return clue === 'unwanted' ? advice.archiveUnwanted : advice.archiveDone;
    case 'look_up':
      return answer.type === 'archive' ? advice.lookUpBeforeArchive : advice.lookUpBeforeRedrive;
    case 'hold':
      return advice.hold;
    case 'deploy_fix':
      return advice.deployFix;
    case 'fix_first':
      return advice.fixFirst;
    case 'resume':
      return advice.resumeUnfinished;
    default:
      if (loss === 'failed_again') return advice.canary;
      return answer.type === 'hold' ? advice.sendWhatIsSafe : advice.redrive;
  }
}

function describeLoss(loss: Loss, verdict: QuizVerdict, context: QuizContext): Sentences {
  const words = verdictTexts[context.language];
  const cause = loss === 'failed_again' ? words.results.usedUp(verdict.failed_again, verdict.canary_cost) : describeClue(verdict, context);
  const hasFollowedCanary = loss === 'harm' && verdict.answer.type === 'canary' && verdict.succeeded > verdict.question.canary;
  return [cause, hasFollowedCanary ? words.results.blindCanary(verdict.question.canary) : '', advise(verdict, words)];
}

function describeLookup(verdict: QuizVerdict, context: QuizContext): Sentences {
  const { results } = verdictTexts[context.language];
  const why = describeClue(verdict, context);
  const { executed = 0, not_executed = 0 } = context.quiz.question?.card.lookup ?? {};
  if (context.screen.provider.has_lookup_failed) return [results.lookupDown];
  if (verdict.grade === 'right') return [results.found(providerOf(verdict, context), executed, not_executed), why];
  return [results.needless(verdict.minutes), why];
}

function describeRedrive(verdict: QuizVerdict, context: QuizContext): Sentences {
  const { results } = verdictTexts[context.language];
  const { answer, right_answer, succeeded, deduplicated, failed_again, canary_cost, expired } = verdict;
  if (context.quiz.question?.subject === 'second_failure') return [results.stoppedAtFailure(failed_again, succeeded)];
  if (failed_again > 0) return [results.succeeded(succeeded), results.usedUp(failed_again, canary_cost)];
  if (expired > 0) return [results.succeeded(succeeded), results.expired(expired)];
  if (right_answer.type === 'archive') return [results.savedByKey(deduplicated), results.archiveWasEnough];
  if (answer.type === 'redrive' && right_answer.type === 'canary') return [results.untested(succeeded), results.whyCanary];
  const result = answer.type === 'canary' ? results.afterCanary(succeeded) : results.redriven(succeeded);
  return [result, describeClue(verdict, context), deduplicated > 0 ? results.deduplicated(deduplicated) : ''];
}

function describeAnswer(verdict: QuizVerdict, context: QuizContext): Sentences {
  const { results } = verdictTexts[context.language];
  const { answer, question, grade, minutes, succeeded, archived, broken, failed_again, canary_cost } = verdict;
  const { drill, durations, stopped_after, brief } = context.screen;
  // Only the final's brief states the limit.
  const stopped = drill === 'payments-v2' ? results.stoppedInTime(stopped_after ?? 0, brief.stop_within ?? 0) : results.stopped;
  switch (answer.type) {
    case 'roll_back':
      return grade === 'right' ? [stopped, results.stillInDlq] : [results.wrongRollback(broken), results.undone];
    case 'deploy_fix':
      if (grade === 'right') return [stopped, describeClue(verdict, context)];
      return [results.slowFix(minutes, durations.rollback), describeClue(verdict, context)];
    case 'look_up':
      return describeLookup(verdict, context);
    case 'archive':
      return [results.archived(archived), describeClue(verdict, context)];
    case 'hold':
      if (grade === 'right') return [results.held(question.card.messages), results.nothingSettles];
      return [results.needlessHold(question.card.messages), describeClue(verdict, context)];
    case 'redrive_part':
      return [results.parted(succeeded, archived), results[drill === 'missing-row' ? 'managerWasWrong' : 'wouldRepeat'](archived)];
    case 'fix_first':
      return [results.fixed(succeeded), results.usedUp(failed_again, canary_cost)];
    default:
      return describeRedrive(verdict, context);
  }
}

export function describeVerdict(verdict: QuizVerdict, context: QuizContext): Announcement {
  const { loss, grade, answer, copies, failed_again, canary_cost, expired } = verdict;
  const [result, ...reasons] = loss ? describeLoss(loss, verdict, context) : describeAnswer(verdict, context);
  const isAsking = context.stage.type === 'question';
  if (copies > 0 && !loss) reasons.push(verdictTexts[context.language].results[isAsking ? 'copiesInShort' : 'copies'](copies));
  const words = context.words.join(reasons.filter(Boolean));
  if (loss) return { code: '', verdict: result, words, tone: 'held' };
  // A right answer can still leave something undone.
  const unavoidable = answer.type === 'fix_first' ? (canary_cost ?? failed_again) : 0;
  const hasSetback = expired > 0 || failed_again > unavoidable || (isAsking && context.screen.provider.has_lookup_failed);
  return { code: '', verdict: result, words, tone: 'good', isPartial: grade !== 'right' || hasSetback };
}
