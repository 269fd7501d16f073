// Predict first: before something is done, where will it end? The options come from the core.
import { css, html, type TemplateResult } from 'lit';
import type { Text } from './text/en.ts';

export const questionStyles = css`
  .question {
    display: grid;
    gap: var(--space-2);
    padding: 0.9rem 1rem;
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
    background: var(--card);
  }
  .question .buttons {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 18rem), 1fr));
  }
  .question .option {
    font-weight: 400;
  }
`;

/** An answer that may be predicted. */
export interface Option {
  code: string;
  meaning: string;
  choose(): void;
}

export function questionPanel(
  ask: string,
  lead: string,
  options: Option[],
  cancel: () => void,
  { predict: words }: Text,
  cancelling = words.cancel,
): TemplateResult {
  const key = (event: KeyboardEvent) => {
    // A key still held from the press that asked would answer unread.
    if (event.key === 'Enter' && event.repeat) event.preventDefault();
    if (event.key !== 'Escape') return;
    event.preventDefault();
    cancel();
  };
  return html`<section class="question" aria-label=${ask} @keydown=${key}>
    <h3>${ask}</h3>
    <p class="note">${lead}</p>
    <div class="buttons">
      ${options.map(({ code, meaning, choose }) => html`<button class="option" @click=${choose}><code>${code}</code> ${meaning}</button>`)}
      <button @click=${cancel}>${cancelling}</button>
    </div>
  </section>`;
}
