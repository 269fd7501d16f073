// The lab inside an exercise or a poll: only the allowed controls, and no advice.
import type { TemplateResult } from 'lit';
import type { Gate } from '../../../../core/view.ts';
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import type { LabControl } from '../../parts/controls/allowed.ts';
import type { LabContext } from '../../context.ts';
import { hasControl } from '../../parts/gates/gate-inputs.ts';
import { gateList } from '../../parts/gates/gate-list.ts';
import { firstMove, moveButtons } from '../../parts/controls/move-buttons.ts';
import { board, standardControls } from '../../layout/board.ts';

/** An exercise that only receives never reaches the gates. */
export const reachesGates = (allowed: readonly LabControl[] | undefined): boolean =>
  !allowed?.length || allowed.some((control) => !control.startsWith('receive'));

function actions(context: LabContext): LabAction[] {
  const { screen, run, words, allows } = context;
  // Trying again is offered only where work is missing; otherwise the learner takes back a decision.
  const label = screen.guide.advice === 'rewind' ? words.rewind : words.goBack;
  if (screen.can_rewind) return [{ name: 'rewind', label, run: run.rewind }];
  // Redrive is not highlighted where it is the learner's choice.
  return moveButtons(context, screen.can_hold && allows('hold') ? undefined : firstMove(context));
}

/** In a host page, listed controls come before the picture, because the exercise would look complete without them. */
function gates(context: LabContext): { first?: unknown; side: unknown } {
  const { screen, allowed, isOnSite, hasColumns, hasControlsInPicture } = context;
  if (!reachesGates(allowed)) return { side: undefined };
  const isControl = (gate: Gate): boolean => hasControl(gate, context);
  if (isOnSite || hasColumns || hasControlsInPicture || !screen.view.redrive_gates.some(({ gate }) => isControl(gate)))
    return { side: gateList(context) };
  // Without verdicts, every gate's input is evidence for the answer.
  if (!context.showsNext) return { first: gateList(context), side: undefined };
  return { first: gateList(context, undefined, isControl), side: gateList(context, undefined, (gate) => !isControl(gate)) };
}

export const exerciseMode = (context: LabContext): TemplateResult =>
  board(context, {
    controls: context.allowed?.length ? { actions: actions(context), ...standardControls(context) } : undefined,
    ...gates(context),
    hasToolbar: true,
  });
