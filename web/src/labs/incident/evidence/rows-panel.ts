// The open group's rows in the provider's records, and in our database.
import { html, nothing, type TemplateResult } from 'lit';
import type { Row, Selection } from '../../../core/types/incident.ts';
import type { ConsoleContext } from '../console/context.ts';
import { withCode, withoutCode } from '../meaning.ts';
import { block, pager } from './parts.ts';
import { evidenceTexts } from './words.en.ts';

function rowTable(rows: Row[], total: number, status: (code: string) => unknown, { language }: ConsoleContext): TemplateResult {
  const { columns, showing } = evidenceTexts[language];
  const hasAmounts = rows.some((row) => row.amount);
  const line = (row: Row) =>
    html`<tr lang="en">
      <td>${row.operation_id}</td><td>${row.time}</td><td><b>${status(row.status)}</b></td>${hasAmounts ? html`<td>${row.amount}</td>` : nothing}
    </tr>`;
  const headers = [columns.operation, columns.time, columns.status, ...(hasAmounts ? [columns.amount] : [])];
  const table = html`<table>
    <thead><tr>${headers.map((header) => html`<th scope="col">${header}</th>`)}</tr></thead>
    <tbody>${rows.map(line)}</tbody>
  </table>`;
  return html`${block(showing(rows.length, total), table)}<p class="soft">${showing(rows.length, total)}</p>`;
}

export function providerRowsPanel(selection: Selection, context: ConsoleContext): TemplateResult {
  const status = (code: string): unknown => withCode(code, context.language);
  return html`${pager(selection, context)}${rowTable(selection.provider_rows, selection.with_provider_row, status, context)}`;
}

export function databasePanel(selection: Selection, context: ConsoleContext): TemplateResult {
  const status = (code: string): unknown => withoutCode(code, context.language, context.evidence.card?.message_type ?? '');
  return html`${pager(selection, context)}${rowTable(selection.database_rows ?? [], selection.operations, status, context)}`;
}
