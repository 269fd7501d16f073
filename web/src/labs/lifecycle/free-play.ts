// Free play: every action at any time, and no question.
import type { CaseStep } from './case-step.ts';
import type { PanelContext } from './context.ts';
import { advisedStep, missingSchemaStep } from './guide/advice.ts';
import { moveAction } from './move-buttons.ts';

const MOVES = ['receive_once', 'receive_cycle', 'hold', 'redrive', 'consume'] as const;

/** The moves keep their places. The safe next step is the highlighted one, or else the forward button. */
export function freePlayStep(context: PanelContext): CaseStep {
  const { screen, text, showsNext, form, reset } = context;
  const { forward } = advisedStep(context, () => ({ name: 'again', label: text.actions.again, run: reset }));
  const actions = MOVES.map((name) => ({
    ...moveAction(name, context),
    isPrimary: showsNext && name === forward?.name,
    isEnabled: name !== 'hold' || screen.can_hold,
  }));
  const isMove = MOVES.some((name) => name === forward?.name);
  return { task: form.shareTask(context), ...missingSchemaStep(context), actions, ...(forward && !isMove && { forward }) };
}
