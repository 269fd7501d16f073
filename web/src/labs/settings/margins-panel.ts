// How much it takes until harm is done, also where nothing was found; and the bounds, which can be moved.
import { css, html, type TemplateResult } from 'lit';
import type { Margins } from '../../engine/types/settings.ts';
import type { Limits } from './settings-worker.ts';
import type { Format } from './format.ts';
import type { SettingsText } from './texts.ts';

export const marginsStyles = css`
  .margins th {
    font-weight: 400;
    text-align: start;
  }
  .margins :is(td, th) {
    padding: 0.25rem 0.75rem 0.25rem 0;
    border-block-end: 1px solid var(--line);
  }
  .margins td {
    text-align: end;
    font-weight: 650;
    white-space: nowrap;
  }
  .bounds {
    display: grid;
    gap: 0.6rem;
  }
`;

export function marginsPanel(margins: Margins, limits: Limits, set: (change: Partial<Limits>) => void, words: SettingsText, say: Format): TemplateResult {
  const rows = (Object.keys(words.margin) as (keyof Margins)[]).filter((name) => margins[name] !== null);
  return html`<section class="card margins" aria-label=${words.margins}>
    <h2>${words.margins}</h2>
    <p class="note">${words.marginsLead}</p>
    <table>
      ${rows.map(
        (name) => html`<tr>
          <th scope="row">${words.margin[name]}</th>
          <td>${say.time(margins[name] ?? 0)}</td>
        </tr>`,
      )}
    </table>
    <details>
      <summary>${words.bounds}</summary>
      <div class="bounds">
        <p class="note">${words.boundsLead}</p>
        ${(Object.keys(words.bound) as (keyof Limits)[]).map(
          (name) => html`<label class="field">
            <span>${words.bound[name]}</span>
            <input type="number" inputmode="numeric" min="0" max="672" step="1" .value=${limits[name]} @change=${(event: Event) => set({ [name]: (event.target as HTMLInputElement).value })} />
          </label>`,
        )}
      </div>
    </details>
  </section>`;
}
