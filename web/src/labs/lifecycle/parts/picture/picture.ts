// What the picture of a run shows. A view starts from `pictureOf`, and `stage.ts` draws it.
import type { Gate, LabScreen, StateName, Transition } from '../../../../core/view.ts';
import type { Staging } from '../../../../ui/diagram/marks.ts';
import type { LaterPart } from '../../../../ui/diagram/parts.ts';
import type { RunContext } from '../../context.ts';
import { showsForecast } from '../result/forecast.ts';

export interface Picture extends Staging {
  screen: LabScreen;
  /** The outcome of the next move. */
  next?: Transition | undefined;
  /** The state that an exercise asks for. */
  goal?: StateName | undefined;
  /** Replaces the line about the gates. */
  caption?: string | undefined;
  /** Below the counters. */
  footnote?: unknown;
  /** The skipped gate that would have refused. */
  missed?: Gate | undefined;
  /** The redrive sends a copy, while the original stays in RETRY. */
  sendsCopy?: boolean;
  /** The outcome is harm, even without a second side effect. */
  isHarm?: boolean;
  /** The learner must find the outcome in the evidence, so only the receives are drawn. */
  isWithheld?: boolean;
  /** The parts that a small picture leaves out until the message reaches them. */
  unreached?: LaterPart[] | undefined;
  /** Fills the room of those parts, until the message is in the DLQ. */
  opening?: unknown;
  /** When the consumer says whether it can read the message. */
  remarks: 'always' | 'on-failure' | 'never';
  hasBank: boolean;
  /** Optional counters are left to Experiment where there is little room. */
  counters: 'shown' | 'optional' | 'hidden';
  /** Reports the gate that is pointed at. */
  onGate: ((gate: Gate | 'final' | undefined) => void) | undefined;
}

export function pictureOf({ screen, run, panels }: RunContext): Picture {
  // Where the verdicts are hidden, a remark would give gate 3's away.
  return { screen, remarks: showsForecast(run) ? 'always' : 'never', hasBank: true, counters: 'shown', onGate: panels.point };
}
