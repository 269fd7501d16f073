// One harmed message: its log beside the provider's records.
import { html, nothing, type TemplateResult } from 'lit';
import type { HarmExample } from '../../../core/types/drill.ts';
import type { LogLine, Row } from '../../../core/types/incident.ts';
import { formatMoney } from '../money.ts';
import type { DebriefText } from './words.en.ts';

/** Without its stack trace. */
const logLine = ({ time, text }: LogLine): TemplateResult => html`<li><time>${time}</time> ${text.split('\n')[0]}</li>`;

const providerRow = ({ time, operation_id, status, amount }: Row): TemplateResult =>
  html`<li><time>${time}</time> ${operation_id} <b>${status}</b> ${formatMoney(amount)}</li>`;

export function harmExample(example: HarmExample, { example: words }: DebriefText): TemplateResult {
  const { harm, effect, operation_id, customer, log, provider_rows, database_status } = example;
  const lastAttempt = log.filter(({ level }) => level !== 'WARN');
  return html`<section class="card example">
    <h3>${words.title(operation_id, customer)}</h3>
    <dl>
      <dt class="label">${words.log}</dt>
      <dd><ul lang="en">${lastAttempt.map(logLine)}</ul></dd>
      ${harm === 'ran_superseded' ? html`<dt class="label">${words.database}</dt><dd lang="en">${operation_id} <b>${database_status}</b></dd>` : nothing}
      <dt class="label">${words.provider(effect)}</dt>
      <dd class="harm">${provider_rows.length > 0 ? html`<ul lang="en">${provider_rows.map(providerRow)}</ul>` : words.neverExecuted}</dd>
    </dl>
  </section>`;
}
