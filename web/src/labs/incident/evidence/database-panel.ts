// The selected operations' rows in our database.
import { html, type TemplateResult } from 'lit';
import { block, nothingSelected, offer, type PanelContext, pager, rowTable } from './parts.ts';

export function databasePanel(context: PanelContext): TemplateResult {
  const { words, screen } = context;
  const { selection } = screen;
  if (!screen.has_database) return offer(context, words.database, 'database');
  if (!selection?.database_rows) return nothingSelected(context);
  return html`${pager(context, selection)}
    ${block(words.tabs.database, rowTable(selection.database_rows, context))}
    <p class="soft">${words.database.rows(selection.database_rows.length, selection.operations)}</p>`;
}
