// The core's advice as a task and a forward action.
import type { Gate, LabScreen, StateName } from '../../../core/view.ts';
import { marksOf } from '../../../ui/diagram/marks.ts';
import { gateNumber } from '../../../ui/picture/gate-number.ts';
import type { LabAction } from '../../../ui/shell/control-bar.ts';
import type { LoadedContext } from '../context.ts';
import type { Commands } from '../parts/controls/commands.ts';
import { afterRefusal, deliverAction, firstMove, moveAction } from '../parts/controls/move-buttons.ts';
import type { Guidance } from '../parts/guided-parts.ts';
import { showsForecast } from '../parts/result/forecast.ts';
import type { GuideWords } from './words.en.ts';

/** Why no work makes the message safe. */
function reasonOf({ guide, effect }: LabScreen, { reasons }: GuideWords): string {
  const byGate: Partial<Record<Gate, string>> = {
    ...reasons.gates,
    known_effect: effect === 'unknown' ? reasons.unknown : reasons.happened,
  };
  return (guide.blocked_by && byGate[guide.blocked_by]) ?? '';
}

/** It has no forward action where the run has ended. */
function stepOf(context: LoadedContext, commands: Commands): Guidance {
  const { screen, run, words, guideWords, panels } = context;
  const { steps, blocked, actions } = guideWords;
  const { advice, blocked_by } = screen.guide;
  const work = (task: readonly string[], label: string, gate: Gate) => ({
    task,
    gate,
    forward: { name: 'work', label, run: run.followGuide },
  });
  const because = ([title = '', next = '']: readonly string[]) => [title, `${reasonOf(screen, guideWords)} ${next}`.trim()];
  const receiveTasks: Partial<Record<StateName, readonly string[]>> = { HELD: steps.receiveRefused, SUCCEEDED: steps.receiveSucceeds };
  const recovery = afterRefusal(context)[0];
  const note = panels.state.panel === 'note' ? undefined : recovery;
  switch (advice) {
    case 'receive':
      return {
        task: receiveTasks[screen.forecasts[0]?.transition.to ?? 'RETRY'] ?? words.guide.start,
        forward: deliverAction(context, commands),
      };
    case 'deploy':
      return work(
        steps.deploy,
        actions.deploy(screen.view.record.body.schema ?? ''),
        screen.checkpoint === 'consume' ? 'schema' : 'remediation',
      );
    case 'confirm_fix':
      return work(steps.confirm_fix, actions.confirmFix, 'remediation');
    case 'approve':
      return work(steps.approve, actions.approve, 'approval');
    case 'redrive':
      return { task: steps.redrive, hasTerms: true, forward: moveAction(advice, context, commands) };
    case 'consume':
      return {
        task: blocked_by ? because(blocked.consume) : steps.consume,
        hasTerms: !blocked_by,
        forward: moveAction(advice, context, commands),
      };
    case 'hold':
      return { task: because(blocked.hold), forward: moveAction(advice, context, commands) };
    case 'rewind':
      return { task: screen.view.record.hold?.reason === 'not_quarantined' ? steps.notInDlq : steps.rewind, forward: recovery };
    case 'different_case':
      return { task: steps.different_case, forward: note };
    case 'write_note':
      return { task: because(blocked.write_note), forward: note };
    case 'keep_holding':
      return { task: because(blocked.keep_holding) };
    case 'stop':
      return { task: steps.stop };
    case 'done':
      if (screen.charged !== 1) return { task: steps.duplicated };
      // The closing words hold only for an unchanged message that passed every check.
      return { task: marksOf(screen).unchecked.length > 0 || !screen.view.record.body.same_as_original ? [] : steps.done };
  }
}

/** The diagram marks the first gate that would refuse. If the task is about another, this says why. */
function whyThisGate(advised: Gate | undefined, { screen, guideWords: { order } }: LoadedContext): string {
  const first = screen.forecasts[0]?.transition.refused_by;
  if (!first || first === (advised ?? screen.guide.blocked_by ?? first)) return '';
  return advised ? order.fixFirst : order.factFirst(gateNumber[first]);
}

/** `onward` is the forward action once the run has ended. */
export function adviceOf(context: LoadedContext, commands: Commands, onward: () => LabAction): Guidance {
  const { screen, run, guideWords } = context;
  const { task, hasTerms, gate, forward = onward() } = stepOf(context, commands);
  // Advice would give away a prediction, and would work against an experiment with other rules.
  if (!showsForecast(run) || screen.view.altered) {
    const move = firstMove(screen);
    return { forward: move ? moveAction(move, context, commands) : forward };
  }
  // A hold that nothing forces leaves the next action open.
  if (screen.is_holding && !screen.guide.blocked_by) return { task: guideWords.steps.holding, gate, forward };
  return { task, hasTerms, gate, why: whyThisGate(gate, context), forward };
}
