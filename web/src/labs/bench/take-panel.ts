// The decision note of one message, and the buttons that save reports. The core writes all of them.
import { html, type TemplateResult } from 'lit';
import { type Copied, toldCopied } from '../../parts/clipboard.ts';
import { checkbox } from '../../parts/controls.ts';
import type { BenchText } from './texts.ts';

interface Taken {
  note: string;
  copied: Copied;
  isMasked: boolean;
}

interface Actions {
  copy(note: string): void;
  mask(isMasked: boolean): void;
  save(format: 'markdown' | 'json'): void;
  saveAll(): void;
}

export function takePanel(taken: Taken, doing: Actions, words: BenchText): TemplateResult {
  const { note } = taken;
  return html`<section class="card take" aria-label=${words.take}>
    <h2>${words.take}</h2>
    <p class="note">${words.takeLead}</p>
    ${checkbox(words.mask, taken.isMasked, doing.mask)}
    <textarea rows="10" readonly aria-label=${words.take} .value=${note}></textarea>
    <div class="buttons">
      <button @click=${() => doing.copy(note)}>${words.copy}</button>
      <button @click=${() => doing.save('markdown')}>${words.markdown}</button>
      <button @click=${() => doing.save('json')}>${words.json}</button>
      <button @click=${doing.saveAll}>${words.csv}</button>
      <span role="status">${toldCopied(taken.copied, words.copied, words.notCopied)}</span>
    </div>
  </section>`;
}
