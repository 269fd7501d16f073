// The selected operations' rows in our database.
import { html, type TemplateResult } from 'lit';
import { withoutCode } from '../meaning.ts';
import { block, nothingSelected, offer, openGroup, type PanelContext, pager, rowTable } from './parts.ts';

export function databasePanel(context: PanelContext): TemplateResult {
  const { words, screen, language } = context;
  const { selection } = screen;
  if (!screen.has_database) return offer(context, words.database, 'database');
  if (!selection?.database_rows) return nothingSelected(context);
  const type = screen.types[openGroup(context)?.kind ?? -1] ?? '';
  const status = (code: string): unknown => withoutCode(code, language, type);
  return html`${pager(context, selection)}
    ${block(words.tabs.database, rowTable(selection.database_rows, status, context))}
    <p class="soft">${words.database.rows(selection.database_rows.length, selection.operations)}</p>`;
}
