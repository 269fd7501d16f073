// The picture of two workers: the state that they share, and a table of who ran which step in which order.
import { html, nothing, type TemplateResult } from 'lit';
import type { OverlapView, StepCode, TracedStep } from '../../../core/types/delivery.ts';
import { keepInView } from '../../../ui/stop-layout.ts';
import { brokerMessages, itemsOf, storedOf } from '../lane.ts';
import { isRun, money } from '../wording.ts';
import type { DeliveryText } from '../words.en.ts';
import type { WorkersText } from './words.en.ts';

export const workerName = (worker: number): string => (worker === 0 ? 'A' : 'B');

const markOf = ({ result, message }: TracedStep, own: WorkersText): string => own.mark[result] || (message > 1 ? own.message(message) : '');

function sharedState({ name, shared }: OverlapView, words: DeliveryText): TemplateResult {
  const { picture } = words;
  const isAgent = isRun(name);
  const hasPoison = shared.letters.some((message) => message.is_poison);
  return html`<dl ${keepInView()}>
    <div><dt>${picture.broker}</dt><dd>${brokerMessages(shared, words)}</dd></div>
    <div><dt>${picture.disk.short}</dt><dd><span class="ids">${storedOf(shared, isAgent, words)}</span></dd></div>
    <div class="balance">
      <dt>${hasPoison ? picture.dlqAndAccount : picture.account} (${picture.should(money(shared.expected_balance))})</dt>
      <dd><span class="items">${itemsOf(shared, isAgent, words)}</span><span class="sum">${money(shared.balance)}</span></dd>
    </div>
  </dl>`;
}

/** `step` is a second way, for a pointer, to do what the control bar does. */
export function picture(view: OverlapView, step: (worker: number) => void, own: WorkersText, words: DeliveryText): TemplateResult {
  const { workers, trace, shared } = view;
  const headers = workers.map(({ status, message }, worker) => {
    const isIdle = status === 'finished' || status === 'no_message';
    const note = isIdle ? own.status[status] : shared.letters.length > 1 && message > 0 ? own.message(message) : '';
    return html`<th scope="col">${own.worker(workerName(worker))} <small>${note}</small></th>`;
  });
  const cursors = workers.map(({ status, at }) => (status === 'finished' || status === 'no_message' ? undefined : at));
  const row = ({ step: kind, code }: StepCode, at: number) => {
    const cells = workers.map(({ status }, worker) => {
      const taken = trace.map((one, index) =>
        one.worker === worker && one.at === at ? html`<span><b>${index + 1}</b> ${markOf(one, own)}</span>` : nothing,
      );
      const cursor = html`<span class="cursor ${status}" @click=${() => step(worker)}>${own.status[status]}</span>`;
      return html`<td>${taken}${cursors[worker] === at ? cursor : nothing}</td>`;
    });
    return html`${at === view.give_up_at ? html`<tr><th colspan="3" scope="colgroup"><em>${words.giveUp}</em></th></tr>` : nothing}
      <tr><th scope="row"><span class="wide">${words.step[kind]}</span><span class="narrow">${words.column[kind]}</span><pre class="wide">${code}</pre></th>${cells}</tr>`;
  };
  return html`<div class="card workers ${shared.verdict}">
    ${sharedState(view, words)}
    <table ${keepInView()} aria-label=${own.table}>
      <thead><tr><th scope="col">${own.code}</th>${headers}</tr></thead>
      <tbody>${view.steps.map(row)}</tbody>
    </table>
    <div class="narrow">${view.steps.map(({ code }, at) => (cursors.includes(at) ? html`<pre>${code}</pre>` : nothing))}</div>
  </div>`;
}
