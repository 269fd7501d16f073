// What to do now, in the exercises that need an input before a button.
import type { Standing } from '../../ui/exercise/levels-element.ts';
import type { LevelsText } from '../../ui/text/levels.ts';
import type { Attempt } from './attempt.ts';

/** In the TTL exercise, a redrive that passed before the last valid tick is a mistake at once, whatever follows it. */
export function clockGrade({ grade }: Attempt): Attempt['grade'] {
  const [isLastTick, , isRedriven] = grade?.goals ?? [];
  return grade && isRedriven && !isLastTick ? { ...grade, distractor: 'too-soon' } : grade;
}

/** The TTL exercise: the clock moves before Redrive, and again before Consume. */
export function clockTask(attempt: Attempt, words: LevelsText): Pick<Standing, 'due' | 'isInputDue' | 'isUntried' | 'hidesResult'> {
  const [{ steps }, grade] = [attempt, clockGrade(attempt)];
  // The feedback on a mistake says what to press.
  if (grade?.distractor || grade?.outside) return { due: '', hidesResult: grade.distractor === 'too-soon' };
  const hasMovedClock = /^[nt]/.test(steps.at(-1) ?? '');
  return {
    due: steps.includes('d') ? words.clock.consume : words.clock.redrive,
    isInputDue: !hasMovedClock,
    isUntried: steps.length === 0,
    // The lab's first line forecasts a press that should wait for the clock.
    hidesResult: steps.length === 0,
  };
}

export function noteTask({ draft, isChecked }: Attempt, words: LevelsText): string {
  if (draft.isComplete) return isChecked ? '' : words.checkNote;
  return draft.reason ? words.completeEvidence : words.completeNote;
}
