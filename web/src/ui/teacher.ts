// Verifies a list with one completion code per line, in the small single file, which has no gradebook.
import { html, nothing, type TemplateResult } from 'lit';
import type { Row } from '../core/types/exercises.ts';
import type { LevelsText } from './text/levels.ts';
import { codeCells, codeHeadings, codesCsv, type Titled } from './shell/csv.ts';
import { download } from './download.ts';

export function verificationForm(
  list: string,
  rows: Row[] | undefined,
  doing: { type(list: string): void; check(): void },
  titled: Titled,
  words: LevelsText,
): TemplateResult {
  const right = rows?.filter(({ verdict }) => verdict === 'right').length ?? 0;
  return html`<p class="note">${words.teacherLead}</p>
    <label class="field">
      <span>${words.teacherList}</span>
      <textarea
        rows="5"
        autocomplete="off"
        spellcheck="false"
        maxlength="1000000"
        dir="auto"
        .value=${list}
        @input=${(event: Event) => doing.type((event.target as HTMLTextAreaElement).value)}
      ></textarea>
    </label>
    <div class="buttons">
      <button @click=${() => doing.check()}>${words.check}</button>
      ${rows ? html`<button @click=${() => download('dlq-lab-codes.csv', 'text/csv', codesCsv(rows, titled, words))}>${words.csv}</button>` : nothing}
      <span role="status">${rows ? words.counted(right, rows.length) : ''}</span>
    </div>
    ${rows && rows.length > 0
      ? html`<div class="wide" tabindex="0" role="region" aria-label=${words.teacher}>
          <table>
            <thead>
              <tr>${codeHeadings(words).map((title) => html`<th scope="col">${title}</th>`)}</tr>
            </thead>
            <tbody>
              ${rows.map(
                (row) => html`<tr class=${row.verdict}>
                  ${codeCells(row, titled, words).map((cell) => html`<td dir="auto">${cell}</td>`)}
                </tr>`,
              )}
            </tbody>
          </table>
        </div>`
      : nothing}`;
}
