// The lab inside an exercise or a poll: only the allowed controls, and no advice.
import type { TemplateResult } from 'lit';
import type { LabAction } from '../../../ui/control-bar.ts';
import type { LabControl } from '../allowed.ts';
import type { LabContext } from '../context.ts';
import { gateList } from '../gate-list.ts';
import { firstMove, moveButtons } from '../move-buttons.ts';
import { board, standardControls } from './board.ts';

/** An exercise that only receives never reaches the gates. */
export const reachesGates = (allowed: readonly LabControl[] | undefined): boolean =>
  !allowed?.length || allowed.some((control) => !control.startsWith('receive'));

/** Whether solving it takes a gate's control, which must then be in view. */
export const usesGateControls = (allowed: readonly LabControl[] | undefined): boolean =>
  Boolean(allowed?.some((control) => !/^(receive|redrive|consume|hold)/.test(control)));

function actions(context: LabContext): LabAction[] {
  const { screen, run, words, allows } = context;
  // Trying again is offered only where work is missing; otherwise the learner takes back a decision.
  const label = screen.guide?.advice === 'rewind' ? words.rewind : words.goBack;
  if (screen.can_rewind) return [{ name: 'rewind', label, run: run.rewind }];
  // Redrive is not highlighted where it is the learner's choice.
  return moveButtons(context, screen.can_hold && allows('hold') ? undefined : firstMove(context));
}

export const exerciseMode = (context: LabContext): TemplateResult =>
  board(context, {
    controls: context.allowed?.length ? { actions: actions(context), ...standardControls(context) } : undefined,
    side: reachesGates(context.allowed) ? gateList(context) : undefined,
    hasToolbar: true,
    isSideFirst: context.isNarrow && context.hasPinnedDock && usesGateControls(context.allowed),
  });
