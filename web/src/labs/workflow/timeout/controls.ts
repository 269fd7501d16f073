// The result sentence and the choices of the payout timeout scenario.
import { html, nothing, type TemplateResult } from 'lit';
import type { TimeoutView } from '../../../core/types/workflow.ts';
import type { Announcement } from '../../../ui/answer.ts';
import { type Segment, segments } from '../../../ui/shell/segments.ts';
import { tones } from '../wording.ts';
import type { WorkflowText } from '../words.en.ts';
import { faults, recoveries, type TimeoutRun } from './links.ts';

function outcome({ fault, recovery, is_keyed, verdict }: TimeoutView): keyof WorkflowText['timeout']['results'] {
  if (fault === null) return 'start';
  if (fault === 'rejected') return 'rejected';
  if (recovery === null) return is_keyed ? 'unknownWithKey' : 'unknown';
  if (recovery === 'reconcile') return verdict === 'done_once' ? 'foundPaid' : 'foundUnpaid';
  if (recovery === 'compensate') return verdict === 'half_done' ? 'wronglyCanceled' : 'lucky';
  if (verdict === 'doubled') return 'paidTwice';
  if (fault === 'response_lost') return 'deduplicated';
  return is_keyed ? 'resent' : 'lucky';
}

export function timeoutResult(view: TimeoutView, words: WorkflowText): Announcement {
  const name = outcome(view);
  // A correct result that depended on luck is not shown as a success.
  return { code: '', words: words.timeout.results[name], tone: name === 'lucky' ? '' : tones[view.verdict] };
}

/** Each choice replays the payout call. */
export function timeoutChoices(view: TimeoutView, change: (run: Partial<TimeoutRun>) => void, { timeout }: WorkflowText): TemplateResult {
  const group = (name: string, options: Segment[]) => html`<span aria-hidden="true">${name}</span>${segments('radio', name, options)}`;
  const calls = faults.map((fault) => ({ label: timeout.faults[fault], isOn: fault === view.fault, select: () => change({ fault }) }));
  const responses = recoveries.map((recovery) => ({
    label: timeout.recoveries[recovery],
    isOn: recovery === view.recovery,
    select: () => change({ recovery }),
  }));
  return html`<div class="timeout-choices">
    ${group(timeout.fault, calls)} ${view.is_unknown || view.recovery ? group(timeout.recovery, responses) : nothing}
  </div>`;
}
