// What the decision adds to the picture: the buttons that lose a message, and an option's result after either loss.
import type { CallFault, TimeoutView } from '../../../core/types/workflow.ts';
import type { CrashPoint } from '../../../ui/decision/crash-points.ts';
import type { DecisionStep } from '../../../ui/decision/step.ts';
import { type Choice, startOf } from '../../../ui/decision/table.ts';
import { payoutTimeout } from '../decisions.ts';
import { tones } from '../wording.ts';
import type { WorkflowText } from '../words.en.ts';
import { timeoutResult } from './controls.ts';
import { timeoutLink, UNKEYED_DESIGN, unkeyedLink } from './links.ts';
import type { TimeoutPicture } from './picture.ts';

const causeOf = (fault: CallFault): Choice => ({
  decision: payoutTimeout,
  option: undefined,
  link: unkeyedLink(fault),
  phase: fault === 'request_lost' ? 'harmless' : undefined,
});

/** Undefined for a run that only Experiment shows. */
export function choiceOf({ design, fault, recovery }: TimeoutView): Choice | undefined {
  if (design !== UNKEYED_DESIGN || fault === 'rejected') return undefined;
  if (fault === null) return startOf(payoutTimeout);
  return recovery ? { decision: payoutTimeout, option: recovery, link: unkeyedLink(fault, recovery) } : causeOf(fault);
}

/** The chosen option's result after a lost response, and after a lost request. */
export const lossesOf = ({ option }: Choice, runs: TimeoutView[], words: WorkflowText): CrashPoint[] =>
  runs
    .filter(({ recovery }) => recovery === option)
    .map((run) => {
      const label = run.fault ? words.timeout.faults[run.fault] : '';
      const tone = tones[run.verdict] === 'good' ? 'good' : 'bad';
      const sentence = timeoutResult(run, words).words;
      return { link: timeoutLink(run), after: label, before: label, result: words.decision.result(run), tone, sentence };
    });

/** Step 1 draws a working payout: the reconciled run, without the loss and its recovery. */
export function causeParts(step: DecisionStep, runs: TimeoutView[], { timeout }: WorkflowText): Partial<TimeoutPicture> {
  const run = runs.find((it) => timeoutLink(it) === payoutTimeout.options.reconcile) as TimeoutView;
  const events = run.events.filter((event) => !['response_lost', 'timed_out', 'queried'].includes(event));
  const lose = (id: keyof typeof timeout.lose) =>
    step.causeControl({ id, label: timeout.lose[id], isCrash: false }, causeOf(id), { result: timeout.triedRequest, tone: 'good' });
  return { view: { ...run, events }, controls: { requested: lose('request_lost'), confirmed_paid: lose('response_lost') } };
}
