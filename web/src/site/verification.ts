// Verifies a list with one completion code per line, in the small single file, which has no gradebook.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { isRefused } from '../core/refused.ts';
import type { Row } from '../core/types/exercises.ts';
import { takeLongPaste } from '../teach/long-paste.ts';
import { download } from '../ui/download.ts';
import { codeCells, codeHeadings, codesCsv, type Titled } from '../ui/shell/csv.ts';
import { type LevelsText, levelsTexts } from '../ui/text/levels.ts';
import { codeTitles } from './code-titles.ts';
import { verifyCodes } from './completion.ts';
import type { SiteContext } from './context.ts';
import { exerciseSetsOf } from './course.ts';
import { overviewTexts } from './text/overview.ts';

/** Laying out more rows would freeze the page. The count and the CSV have them all. */
const MAX_TABLE_ROWS = 3000;

/** A list's rows, or the limits that it exceeds. */
type Outcome = { rows: Row[] } | { maxBytes: number; maxLines: number };

/** The teacher's list, and its outcome once it is verified. */
export interface Verification {
  list: string;
  /** Whether the list is kept out of its field. */
  isLongPaste: boolean;
  outcome?: Outcome;
}

interface VerificationActions {
  change(verification: Verification): void;
  verify(): void;
}

export async function verifyList(site: SiteContext, list: string): Promise<Outcome> {
  try {
    return { rows: await verifyCodes(exerciseSetsOf(site), list) };
  } catch (error) {
    if (!isRefused(error) || error.detail.reason !== 'list_too_large') throw error;
    return { maxBytes: error.detail.max_bytes ?? 0, maxLines: error.detail.max_lines ?? 0 };
  }
}

function field({ list, isLongPaste }: Verification, { change }: VerificationActions, words: LevelsText): TemplateResult {
  const type = ({ target }: Event) => change({ list: (target as HTMLTextAreaElement).value, isLongPaste: false });
  const paste = (event: ClipboardEvent) => {
    const text = takeLongPaste(event);
    if (text !== undefined) change({ list: text, isLongPaste: true });
  };
  return html`<label class="field">
      <span>${words.teacherList}</span>
      <textarea rows="5" autocomplete="off" spellcheck="false" dir="auto" .value=${live(isLongPaste ? '' : list)} @input=${type} @paste=${paste}></textarea>
    </label>
    <div aria-live="polite">${isLongPaste ? html`<p>${words.longPaste}</p>` : nothing}</div>`;
}

function table(rows: Row[], titled: Titled, words: LevelsText): TemplateResult {
  const tableRow = (row: Row) =>
    html`<tr class=${row.verdict}>${codeCells(row, titled, words).map((cell) => html`<td dir="auto">${cell}</td>`)}</tr>`;
  return html`${rows.length > MAX_TABLE_ROWS ? html`<p>${words.firstRows(MAX_TABLE_ROWS)}</p>` : nothing}
    <div class="wide" tabindex="0" role="region" aria-label=${words.teacher}>
      <table>
        <thead><tr>${codeHeadings(words).map((title) => html`<th scope="col">${title}</th>`)}</tr></thead>
        <tbody>${rows.slice(0, MAX_TABLE_ROWS).map(tableRow)}</tbody>
      </table>
    </div>`;
}

export function verificationCard(site: SiteContext, verification: Verification, actions: VerificationActions): TemplateResult {
  const [words, titled] = [levelsTexts[site.language], codeTitles(site)];
  const { outcome } = verification;
  const rows = outcome && 'rows' in outcome ? outcome.rows : undefined;
  const right = rows?.filter(({ verdict }) => verdict === 'right').length ?? 0;
  return html`<section class="site-card" id="codes">
    <h2>${overviewTexts[site.language].verify}</h2>
    <p class="note">${words.teacherLead}</p>
    ${field(verification, actions, words)}
    <div class="buttons">
      <button @click=${actions.verify}>${words.check}</button>
      ${rows ? html`<button @click=${() => download('dlq-lab-codes.csv', 'text/csv', codesCsv(rows, titled, words))}>${words.csv}</button>` : nothing}
      <span role="status">${rows ? words.counted(right, rows.length) : ''}</span>
    </div>
    ${outcome && 'maxLines' in outcome ? html`<p class="refusal" role="alert">${words.listTooLarge(outcome.maxBytes, outcome.maxLines)}</p>` : nothing}
    ${rows?.length ? table(rows, titled, words) : nothing}
  </section>`;
}
