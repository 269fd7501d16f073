// One harmed message: its log beside the provider's records.
import { html, nothing, type TemplateResult } from 'lit';
import type { HarmExample, LogLine, Row } from '../../../core/types/incident.ts';
import type { Language } from '../../../ui/text/language.ts';
import { meaningOf, withCode, withoutCode } from '../meaning.ts';
import { formatMoney } from '../money.ts';
import { debriefTexts } from './words.en.ts';

/** Without its stack trace. */
const logLine = ({ time, text }: LogLine): TemplateResult => html`<li><time>${time}</time> ${text.split('\n')[0]}</li>`;

const providerRow = ({ time, operation_id, status, amount }: Row, language: Language): TemplateResult =>
  html`<li><time>${time}</time> ${operation_id} <b>${withCode(status, language)}</b> ${formatMoney(amount)}</li>`;

export function harmExample(example: HarmExample, language: Language): TemplateResult {
  const words = debriefTexts[language].example;
  const { harm, effect, operation_id, customer, log, provider_rows, database_status } = example;
  const lastAttempt = log.filter(({ level }) => level !== 'WARN');
  return html`<section class="card example">
    <h3>${words.title(operation_id, customer)}</h3>
    <dl>
      <dt class="label">${words.log}</dt>
      <dd><ul lang="en">${lastAttempt.map(logLine)}</ul></dd>
      ${harm === 'ran_superseded' ? html`<dt class="label">${words.database}</dt><dd lang="en">${operation_id} <b>${withoutCode(database_status, language, effect)}</b></dd>` : nothing}
      <dt class="label">${words.provider(meaningOf(effect, language))}</dt>
      <dd class="harm">${provider_rows.length > 0 ? html`<ul lang="en">${provider_rows.map((row) => providerRow(row, language))}</ul>` : words.neverExecuted}</dd>
    </dl>
  </section>`;
}
