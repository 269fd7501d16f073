// Reports how many ledger entries matched the export, and which lines are unreadable.
import { html, nothing, type TemplateResult } from 'lit';
import type { Sorted } from '../../engine/types/intake.ts';
import type { BenchText } from './texts.ts';

const MAX_REPORTED_LINES = 5;

export function ledgerStatus(sorted: Sorted | undefined, words: BenchText): TemplateResult | typeof nothing {
  if (!sorted?.ledger) return nothing;
  const { matched, entries } = sorted.ledger;
  const unreadable = sorted.bad_lines.slice(0, MAX_REPORTED_LINES);
  return html`<p class="note" role="status">${words.ledgerMatches(matched, entries)}</p>
    ${unreadable.map(({ line }) => html`<p class="problem" role="alert">${words.badLine(line)}</p>`)}`;
}
