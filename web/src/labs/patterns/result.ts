// What the result area says about a pattern's run.
import type { Screen } from '../../core/types/patterns.ts';
import type { Announcement } from '../../ui/answer.ts';
import type { ExercisePhase } from './exercise/phase.ts';
import { BEFORE_REBALANCE } from './links.ts';
import { idOf } from './run.ts';
import type { PatternsText } from './words.en.ts';

export const failuresOf = ({ guarantees }: Screen, words: PatternsText): string[] =>
  guarantees.filter((it) => it.is_broken).map((it) => words.guarantees[it.guarantee].failure);

/** An exercise is not guided: the stages would give its answer away. */
export function result(screen: Screen, exercise: ExercisePhase | undefined, words: PatternsText): Announcement {
  const isGuided = !exercise;
  const { log } = screen;
  const guide = screen.pattern === 'rebalance' ? screen.guide : null;
  const failures = failuresOf(screen, words);
  // In an exercise the failure is a goal, so only its feedback panel is coloured.
  const tone = !isGuided ? '' : failures.length > 0 ? 'held' : screen.is_finished ? 'good' : '';
  const stage = isGuided && guide ? words.guide.stages[guide.stage] : undefined;
  if (stage && guide?.is_shown) return { code: '', words: stage.result, tone };
  if (stage && screen.link === BEFORE_REBALANCE) return { code: '', words: words.guide.question, tone };
  const last = log.at(-1);
  if (!last) return { code: '', words: words.start, tone: '' };
  const outcome = failures.length === 0 && screen.is_finished ? [isGuided ? words.finished : words.exercise.missed] : failures;
  return { code: '', words: [words.events[last.kind](last.number, idOf(screen, last.number)), ...outcome].join(' '), tone };
}
