// What to do now, in the exercises that need an input before a button.
import type { Standing } from '../../ui/levels-element.ts';
import type { LevelsText } from '../../ui/text/levels.ts';
import type { Attempt } from './attempt.ts';

/** The TTL exercise: the clock moves before Redrive, and again before Consume. */
export function clockTask({ steps, grade }: Attempt, words: LevelsText): Pick<Standing, 'due' | 'isInputDue' | 'isUntried'> {
  // The feedback on a mistake says what to press.
  if (grade?.distractor || grade?.outside) return { due: '' };
  const hasMovedClock = /^[nt]/.test(steps.at(-1) ?? '');
  return {
    due: steps.includes('d') ? words.clock.consume : words.clock.redrive,
    isInputDue: !hasMovedClock,
    isUntried: steps.length === 0,
  };
}

export function noteTask({ draft, isChecked }: Attempt, words: LevelsText): string {
  if (draft.isComplete) return isChecked ? '' : words.checkNote;
  return draft.reason ? words.completeEvidence : words.completeNote;
}
