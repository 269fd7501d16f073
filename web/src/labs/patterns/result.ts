// What the result area says about a pattern's run.
import type { Screen } from '../../core/types/patterns.ts';
import type { Announcement } from '../../ui/answer.ts';
import { BEFORE_REBALANCE } from './links.ts';
import { idOf } from './run.ts';
import type { PatternsText } from './words.en.ts';

export const failuresOf = ({ guarantees }: Screen, words: PatternsText): string[] =>
  guarantees.filter((it) => it.is_broken).map((it) => words.guarantees[it.guarantee].failure);

/** The latest event and its failures. `withoutFailure` follows a run that has ended with none. */
export function latestEvent(screen: Screen, withoutFailure: string, words: PatternsText): string {
  const last = screen.log.at(-1);
  if (!last) return words.start;
  const failures = failuresOf(screen, words);
  const outcome = failures.length === 0 && screen.is_finished ? [withoutFailure] : failures;
  return [words.events[last.kind](last.number, idOf(screen, last.number)), ...outcome].join(' ');
}

export function guidedResult(screen: Screen, words: PatternsText): Announcement {
  const guide = screen.pattern === 'rebalance' ? screen.guide : null;
  const tone = failuresOf(screen, words).length > 0 ? 'held' : screen.is_finished ? 'good' : '';
  const stage = guide && words.guide.stages[guide.stage];
  if (stage && guide.is_shown) return { code: '', words: stage.result, tone };
  if (stage && screen.link === BEFORE_REBALANCE) return { code: '', words: words.guide.question, tone };
  return { code: '', words: latestEvent(screen, words.finished, words), tone };
}
