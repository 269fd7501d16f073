// The core's advice as a task and a forward action. Following it from the start is case 1.
import type { Gate, LabScreen, StateName } from '../../../core/view.ts';
import { marksOf } from '../../../ui/diagram/marks.ts';
import { gateNumber } from '../../../ui/picture/gate-number.ts';
import type { LabAction } from '../../../ui/shell/control-bar.ts';
import type { CaseStep } from '../views/cases/case-step.ts';
import { codeOf } from '../parts/result/code.ts';
import type { PanelContext } from '../context.ts';
import { isCustom } from '../navigation/menu.ts';
import { afterRefusal, deliverAction, firstMove, moveAction } from '../parts/controls/move-buttons.ts';
import type { GuideWords } from './words.en.ts';

/** Why no work makes the message safe. */
function reasonOf({ guide, effect }: LabScreen, { reasons }: GuideWords): string {
  const byGate: Partial<Record<Gate, string>> = {
    ...reasons.gates,
    known_effect: effect === 'unknown' ? reasons.unknown : reasons.happened,
  };
  return (guide.blocked_by && byGate[guide.blocked_by]) ?? '';
}

/** Offers to add the field that keeps an author's own message in the DLQ. */
export function missingSchemaStep(context: PanelContext): CaseStep | undefined {
  const { screen, run, hasCases, showsNext, form, guideWords } = context;
  const { schema, same_as_original } = screen.view.record.body;
  const isMissing = isCustom(run.home) && schema === null && same_as_original && screen.guide.blocked_by === 'remediation';
  if (!isMissing || !hasCases || !showsNext || screen.view.altered) return undefined;
  return {
    task: guideWords.steps.noSchema,
    gate: 'remediation',
    forward: { name: 'add-schema', label: guideWords.actions.addSchema, run: () => form.addSchemaVersion(context) },
  };
}

/** It has no forward action where the run has ended. */
function stepOf(context: PanelContext): { task: readonly string[]; hasTerms?: boolean; gate?: Gate; forward?: LabAction | undefined } {
  const { screen, run, words, guideWords, panel } = context;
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
  const note = panel === 'note' ? undefined : recovery;
  switch (advice) {
    case 'receive':
      return {
        task: receiveTasks[screen.forecasts[0]?.transition.to ?? 'RETRY'] ?? words.guide.start,
        forward: deliverAction(context),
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
      return { task: steps.redrive, hasTerms: true, forward: moveAction(advice, context) };
    case 'consume':
      return { task: blocked_by ? because(blocked.consume) : steps.consume, hasTerms: !blocked_by, forward: moveAction(advice, context) };
    case 'hold':
      return { task: because(blocked.hold), forward: moveAction(advice, context) };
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
function whyThisGate(advised: Gate | undefined, { screen, guideWords: { order } }: PanelContext): string {
  const first = screen.forecasts[0]?.transition.refused_by;
  if (!first || first === (advised ?? screen.guide.blocked_by ?? first)) return '';
  return advised ? order.fixFirst : order.factFirst(gateNumber[first]);
}

/** The names of the actions that led to the current step. */
export const actionsTaken = ({ moments }: LabScreen): string[] =>
  moments.flatMap(({ place, action }) => {
    if (!action || place === 'ahead' || place === 'aside') return [];
    return typeof action === 'object' ? Object.keys(action) : action;
  });

const CASE_ACTIONS = ['receive_cycle', 'supported', 'remediation_fixed', 'approved', 'redrive', 'consume'];

/** Whether the course's message or the agent's call has come only the way that case 1 leads. */
function followsCase({ screen, run, hasCases }: PanelContext): boolean {
  const isOnTrack = actionsTaken(screen).every((name) => CASE_ACTIONS.includes(name));
  const isStray = run.last === 'not_in_dlq' || (typeof run.last === 'object' && ('unchanged' in run.last || 'refusal' in run.last));
  return hasCases && !isCustom(run.home) && isOnTrack && !isStray && !screen.view.record.hold;
}

export function advisedStep(context: PanelContext, onward: () => LabAction): CaseStep {
  const { screen, guideWords, showsNext, form } = context;
  const missingSchema = missingSchemaStep(context);
  if (missingSchema) return missingSchema;
  const { task, hasTerms = false, gate, forward = onward() } = stepOf(context);
  // Advice would give away a prediction, and would work against an experiment with other rules.
  if (!showsNext || screen.view.altered) {
    const move = firstMove(context);
    return { forward: move ? moveAction(move, context) : forward };
  }
  // A hold that nothing forces leaves the next action open.
  if (screen.is_holding && !screen.guide.blocked_by) return { task: guideWords.steps.holding, gate, forward };
  if (!followsCase(context)) return { task: form.shareTask(context) ?? task, hasTerms, gate, why: whyThisGate(gate, context), forward };
  if (screen.task !== 'done') return { task, hasTerms, gate, forward, isStory: true, hidesTakeaway: screen.task === 'receive' };
  const [verdict = '', words = ''] = task;
  const result = { code: codeOf(screen.view.record), verdict, words, tone: 'good' } as const;
  return { task: ['', ...guideWords.closing], hasTerms: true, result, forward, isStory: true };
}
