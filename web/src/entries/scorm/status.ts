// Above the lab: whether the platform has saved the progress, and the codes to keep if it has not.

import type { ScormWords } from '../../site/scorm/texts.ts';
import { copy } from '../../ui/clipboard.ts';
import { create, setText } from './elements.ts';
import type { SaveState } from './platform.ts';

function warningOf(state: SaveState, words: ScormWords): { message: string; codes: string[] } | undefined {
  if (state.kind === 'loading' || state.kind === 'outdated') return undefined;
  if (state.kind === 'saved') return state.omitted.length > 0 ? { message: words.tooLong, codes: state.omitted } : undefined;
  const { kind, codes } = state;
  return { message: codes.length > 0 ? `${words[kind]} ${words.keepCodes}` : words[kind], codes };
}

function summaryOf(state: SaveState, words: ScormWords): string {
  if (state.kind === 'outdated') return words.score(state.score);
  if (state.kind !== 'saved') return '';
  const saved = state.omitted.length > 0 || !navigator.onLine ? '' : words.saved;
  return [saved, words.score(state.score), state.receipts > 0 ? words.receipts(state.receipts) : ''].join(' ').trim();
}

export class SaveStatus {
  readonly #summary = create('p', { tabIndex: -1 });
  readonly #warning = create('section', { className: 'warning' });
  readonly #message = create('p', { role: 'alert' });
  readonly #codes = create('textarea', { readOnly: true, rows: 3 });
  readonly #copy = create('button');
  readonly #retry = create('button');
  readonly #result = create('span', { role: 'status' });

  constructor(container: Element, retry: () => void) {
    const buttons = create('div');
    buttons.append(this.#copy, this.#retry, this.#result);
    this.#warning.append(this.#message, this.#codes, buttons);
    this.#retry.addEventListener('click', retry);
    container.append(this.#summary);
  }

  show(state: SaveState, words: ScormWords): void {
    const warning = warningOf(state, words);
    setText(this.#summary, summaryOf(state, words));
    if (!warning) {
      if (this.#warning.contains(document.activeElement)) this.#summary.focus();
      this.#warning.remove();
      return;
    }
    const codes = warning.codes.join('\n');
    const isNew = !this.#warning.isConnected || codes !== this.#codes.value;
    setText(this.#message, warning.message);
    setText(this.#copy, words.copy);
    setText(this.#retry, words.retry);
    this.#codes.setAttribute('aria-label', words.codes);
    this.#codes.hidden = this.#copy.hidden = !codes;
    this.#retry.hidden = state.kind === 'saved';
    this.#copy.onclick = async () => {
      this.#codes.select();
      this.#result.textContent = words[await copy(codes)];
    };
    if (!isNew) return;
    this.#codes.value = codes;
    this.#result.textContent = '';
    if (!this.#warning.isConnected) this.#summary.after(this.#warning);
    // The learner is usually further down, where the lab has just said Solved.
    this.#warning.scrollIntoView({ block: 'nearest' });
  }
}
