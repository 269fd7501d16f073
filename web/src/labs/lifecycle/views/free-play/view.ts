// Free play: every action at any time, and no question.
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import type { CaseStep } from '../cases/case-step.ts';
import type { PanelContext } from '../../context.ts';
import { advisedStep, missingSchemaStep } from '../../guide/advice.ts';
import { entryOf, FIRST_CASE } from '../../navigation/menu.ts';
import { moveAction } from '../../parts/controls/move-buttons.ts';

const MOVES = ['receive_once', 'receive_cycle', 'hold', 'redrive', 'consume'] as const;

function backToCase({ run, words, openEntry, focusTask }: PanelContext): LabAction {
  const goBack = (): void => {
    openEntry(entryOf(run) ?? FIRST_CASE);
    focusTask();
  };
  return { name: 'back-to-case', label: words.detour.back, run: goBack };
}

/**
 * The moves keep their places. The safe next step is the highlighted one, or else the forward button.
 * A learner who did not choose Free play gets the way back instead.
 */
export function freePlayStep(context: PanelContext): CaseStep {
  const { screen, text, showsNext, form, reset, isDetour } = context;
  const { forward } = advisedStep(context, () => ({ name: 'again', label: text.actions.again, run: reset }));
  const actions = MOVES.map((name) => ({
    ...moveAction(name, context),
    isPrimary: showsNext && !isDetour && name === forward?.name,
    isEnabled: name !== 'hold' || screen.can_hold,
  }));
  if (isDetour) return { actions, forward: backToCase(context) };
  const isMove = MOVES.some((name) => name === forward?.name);
  return { task: form.shareTask(context), ...missingSchemaStep(context), actions, ...(forward && !isMove && { forward }) };
}
