// What the list of gates shows. A view starts from `gatesOf`, and `gate-list.ts` draws it.
import type { Gate, LabScreen } from '../../../../core/view.ts';
import type { RunContext } from '../../context.ts';
import { type Allows, allowsEverything } from '../controls/allowed.ts';
import { showsForecast } from '../result/forecast.ts';
import type { Last } from '../result/result.ts';

export interface Gates {
  screen: LabScreen;
  allows: Allows;
  /**
   * `full` has every control. `guided` has one choice between the consumer's two versions, and `brief` also leaves out
   * +1 and the editor. `readings` has no controls.
   */
  inputs: 'full' | 'guided' | 'brief' | 'readings';
  /** Gate 8 has the shortcut that puts a redriven message back in the DLQ. */
  hasShortcut?: boolean;
  /** The learner must find what the gates will do, so gate 3 does not say whether the consumer can read the message. */
  isEvidence: boolean;
  /** Each gate says whether it passes. Otherwise only one that has refused does. */
  hasVerdicts?: boolean;
  /** Nothing runs the gates, so none has a verdict. */
  isSkipped?: boolean;
  /** The gate that the task is about. */
  about?: Gate | null | undefined;
  /** The skipped gate that would have refused. */
  missed?: Gate | undefined;
  /** A gate's sentence appears only once it has refused, or is pointed at. */
  isTerse?: boolean;
  /** Nothing has happened yet, so the controls are not highlighted. */
  isIdle?: boolean;
}

export const gatesOf = ({ screen, run }: RunContext): Gates => ({
  screen,
  allows: allowsEverything,
  inputs: 'full',
  isEvidence: !showsForecast(run),
});

/** By the action's name. The remaining actions change the body. */
const GATE_OF_INPUT: Record<string, Gate> = {
  approved: 'approval',
  remediation_fixed: 'remediation',
  supported: 'remediation',
  effect_unknown: 'known_effect',
  state: 'redrive_budget',
  tick: 'age',
  clock: 'age',
  operation_id: 'identity',
  restore_operation_id: 'identity',
};

/** The gate whose input the last command changed. */
export function changedGate(last: Last): Gate | undefined {
  if (typeof last !== 'object' || !('turned' in last)) return undefined;
  const { turned } = last;
  return GATE_OF_INPUT[String(typeof turned === 'object' ? Object.keys(turned) : turned)] ?? 'body';
}
