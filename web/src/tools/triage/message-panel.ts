// An expanded group: its messages, and the gates, body and redrive command of the selected one.
import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { GateView, GroupFilter, MessageGroup, MessageView, TriageScreen } from '../../core/types/triage.ts';
import { button } from '../../ui/controls.ts';
import { fold } from '../../ui/fold.ts';
import { signs } from '../../ui/gate-signs.ts';
import { icon } from '../../ui/shell/icon.ts';
import type { Context } from './context.ts';
import { count, duration } from './format.ts';
import { describeValue } from './group-values.ts';
import { byCause, toneOf } from './outcomes.ts';
import { type Term, termField } from './settings-panel.ts';

const usualTerms: Term[] = ['created', 'original', 'redrives', 'encoding'];

/** The side effect is answered for a group, except where only a message's own answer releases it. */
function messageTerms({ session }: Context, { overview }: TriageScreen, { selector }: MessageView): Term[] {
  const hasBatches = overview.outcomes.some(({ reason }) => reason === 'one_of_several_items');
  return hasBatches || session.value('effect', selector) ? ['effect', ...usualTerms] : usualTerms;
}

function gateRow({ text, words }: Context, { gate, passes, reason, source }: GateView): TemplateResult {
  const tone = passes === null ? 'unknown' : passes ? 'pass' : 'hold';
  return html`<li>
    <b>${icon(signs[gate === 'schema' ? 'remediation' : gate])}${text.gates.names[gate]}</b>
    <span class=${tone}>${words.message.status[tone]}</span>
    <span>${reason} ${source ? html`<code>${source}</code>` : nothing}</span>
  </li>`;
}

function messageDetails(context: Context, screen: TriageScreen, message: MessageView): TemplateResult {
  const words = context.words.message;
  const { number, selector, age_seconds: seconds } = message;
  const facts = [
    [context.words.terms.operation, message.operation_id],
    [words.error, message.error],
    [context.text.gates.names.age, seconds === null ? null : duration(seconds, context.words)],
    ...message.facts,
    ['SHA-256', message.sha256],
  ].filter(([, value]) => value);
  // The redrive command reads the body from a file of this name.
  const saveBody = () => context.save({ kind: 'body', number }, 'body.bin', 'application/octet-stream');
  const fields = selector && messageTerms(context, screen, message).map((term) => html`<div>${termField(context, term, selector)}</div>`);
  const outcomes = message.outcomes.flatMap((value) => describeValue(value, screen, context.words));
  return html`<section class="message" aria-label=${words.title(number)}>
    <h3>${words.title(number)} <span class="note">${context.words.location(message.file, message.line)}</span></h3>
    ${outcomes.map(({ text, isOutcome }) => html`<p>${isOutcome ? html`<mark>${text}</mark>` : text}</p>`)}
    <ol class="gates" aria-label=${context.text.gates.title}>${message.gates.map((gate) => gateRow(context, gate))}</ol>
    ${message.warnings.map((warning) => html`<p class="warning">${warning}</p>`)}
    <dl>${facts.map(([label, value]) => html`<dt>${label}</dt><dd><code>${value}</code></dd>`)}</dl>
    ${message.body ? html`<pre class="body">${message.body}</pre>` : nothing}
    ${message.decoded ? fold(words.decoded, html`<pre>${message.decoded}</pre>`) : nothing}
    ${message.no_body ? html`<p class="note">${message.no_body}</p>` : html`<div><button @click=${saveBody}>${words.download}</button></div>`}
    ${message.command ? fold(words.command, html`<pre class="command">${message.command}</pre>`) : html`<p class="note">${message.no_command}</p>`}
    ${fields ? fold(words.answers, html`<div class="settings">${fields}</div>`) : nothing}
  </section>`;
}

export function groupDetails(context: Context, screen: TriageScreen, group: MessageGroup, filter: GroupFilter): unknown {
  const { expanded, causes } = screen;
  if (!expanded) return nothing;
  const { groups } = context.words;
  const { page, pages, messages, selected } = expanded;
  const show = (change: Partial<GroupFilter>) => void context.session.view({ ...filter, ...change });
  const filterByCause = (event: Event) => show({ cause: (event.target as HTMLSelectElement).value || null, page: 0 });
  const options = byCause(group.outcomes).map(
    ([cause, total]) => html`<option value=${cause} .selected=${cause === filter.cause}>${causes[cause]} (${count(total)})</option>`,
  );
  const items = messages.map(
    ([number, id, cause]) => html`<li><button aria-current=${number === selected?.number} @click=${() => show({ message: number })}>
      <code>#${number} ${id}</code><small class=${toneOf(cause)}>${causes[cause]}</small>
    </button></li>`,
  );
  const pager = html`<div class="buttons">
    ${button('‹', page > 0, () => show({ page: page - 1 }), groups.previous)}
    <span role="status">${groups.page(page + 1, pages)}</span>
    ${button('›', page + 1 < pages, () => show({ page: page + 1 }), groups.next)}
  </div>`;
  return html`<div class="group-details">
    <div class="members">
      <select aria-label=${groups.filter} @change=${filterByCause}><option value="">${groups.all}</option>${options}
        ${selected ? nothing : html`<option selected disabled>${groups.noMatches}</option>`}
      </select>
      <ol aria-label=${groups.messages}>${items}</ol>
      ${pages > 1 ? pager : nothing}
      <button @click=${() => context.copy({ kind: 'ids', filter })}>${groups.copyIds}</button>
    </div>
    ${selected ? keyed(selected.number, messageDetails(context, screen, selected)) : nothing}
  </div>`;
}
