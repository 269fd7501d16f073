// The form of every Hand in box: the student's name and ID, the lines to paste, and "Next student".
//
// The last name and ID are stored as a query string with `name` and `id` (format version 1).
import { html, nothing, type TemplateResult } from 'lit';
import { createRef, ref } from 'lit/directives/ref.js';
import { localStore, storageKeys } from '../../core/storage.ts';
import { copy } from '../clipboard.ts';
import { Passes, passTokens } from '../exercise/code-passes.ts';
import { keepTexts, keptTexts } from '../kept-texts.ts';
import { isLearnersKey, startNextStudent } from '../next-student.ts';
import { storedCodes } from '../progress.ts';
import type { Language } from '../text/language.ts';
import { type HandInText, handInTexts } from './words.en.ts';

type Student = Record<'name' | 'id', string>;

/** The core's limits, in characters. */
const MAX_LENGTH: Record<keyof Student, number> = { name: 60, id: 24 };

export interface HandInFormView {
  language: Language;
  entries(): string[];
  /** Only on the site's hand-in screen, which has its own Next student button: the main button's label, and what to do after it. */
  screen?: { label: string; note: string; copyLink(): void };
}

/** Every completion code and coding pass in this browser. None is verified. */
export const storedEntries = (): string[] => [
  ...localStore
    .keys()
    .filter(isLearnersKey)
    .sort()
    .flatMap((key) => storedCodes(key).split('\n'))
    .filter((line) => line.startsWith('dlq1.')),
  ...passTokens(new Passes()),
];

const entriesOf = (view: HandInFormView): string[] => [...new Set(view.entries())];

const label = ({ name, id }: Student): string => `${name} ${id}`.trim();

function lastStudent(): Student {
  const kept = keptTexts(storageKeys.handIn);
  return { name: kept.get('name') ?? '', id: kept.get('id') ?? '' };
}

export class HandInForm {
  readonly #redraw: () => unknown;
  readonly #root = createRef<HTMLElement>();
  /** Pressing Hand in twice gives the same lines, while another browser or visit gives others. */
  readonly #seed = Math.floor(Math.random() * 2 ** 32);
  /** A function, so that the message follows a change of language. */
  #message: ((words: HandInText) => string) | undefined;
  #lacksId = false;
  #lines: string | undefined;
  /** The entries that `#lines` were written from. */
  #written = '';
  #question: 'whose' | 'clear' | undefined;

  /** `redraw` may return a promise of the finished update. */
  constructor(redraw: () => unknown) {
    this.#redraw = redraw;
  }

  #find<Found extends HTMLElement>(selector: string): Found | null | undefined {
    return this.#root.value?.querySelector<Found>(selector) ?? this.#root.value?.closest('main')?.querySelector<Found>(selector);
  }

  async #show(message: ((words: HandInText) => string) | undefined, focus?: string, question?: 'whose' | 'clear'): Promise<void> {
    this.#message = message;
    this.#question = question;
    await this.#redraw();
    if (focus) this.#find(focus)?.focus();
    this.#find('.hand-in-question')?.scrollIntoView({ block: 'nearest' });
  }

  async #handIn(view: HandInFormView, isOwnWork = false): Promise<void> {
    const [name = '', id = ''] = ['name', 'id'].map((key) => this.#find<HTMLInputElement>(`[name=${key}]`)?.value.trim());
    const [entries, last] = [entriesOf(view), lastStudent()];
    this.#lines = undefined;
    if (entries.length === 0) return this.#show((words) => words.empty);
    const missing = name ? !id && 'id' : 'name';
    this.#lacksId = missing === 'id';
    if (missing) return this.#show((words) => words.needs[missing], `[name=${missing}]`);
    if (last.id && last.id !== id && !isOwnWork) return this.#show(undefined, '.hand-in-question b', 'whose');
    try {
      const { writeHandIn } = await import('./client.ts');
      const lines = await writeHandIn(name, id, entries, this.#seed);
      if (!lines) return await this.#show((words) => (lines === undefined ? words.needs.name : words.empty));
      keepTexts(storageKeys.handIn, { name: [name], id: [id] });
      const isCopied = (await copy(lines)) === 'copied';
      const copied = (words: HandInText) => words.handedIn(label({ name, id }), lines.split('\n').length);
      [this.#lines, this.#written] = [lines, entries.join()];
      // The student may be saving their work before they clear the browser.
      const question = this.#question === 'clear' ? 'clear' : undefined;
      await this.#show(isCopied ? copied : (words) => words.notCopied, isCopied && !isOwnWork ? undefined : 'textarea', question);
      if (!isCopied) this.#find<HTMLTextAreaElement>('textarea')?.select();
    } catch {
      await this.#show((words) => words.failed);
    }
  }

  readonly askToClear = (): Promise<void> => this.#show(this.#message, '.hand-in-question b', 'clear');

  #whose(view: HandInFormView, words: HandInText): TemplateResult {
    return html`<div class="hand-in-question" role="group" aria-labelledby="hand-in-question">
      <p><b id="hand-in-question" tabindex="-1">${words.whose(label(lastStudent()))}</b></p>
      <div class="buttons">
        <button @click=${() => this.#handIn(view, true)}>${words.mine}</button><button @click=${this.askToClear}>${words.theirs}</button>
      </div>
    </div>`;
  }

  #clear({ screen }: HandInFormView, words: HandInText): TemplateResult {
    return html`<div class="hand-in-question" role="group" aria-labelledby="hand-in-question">
      <p><b id="hand-in-question" tabindex="-1">${words.clearTitle}</b></p>
      <p>${words.clearLead}</p>
      <div class="buttons">
        ${screen ? html`<button @click=${screen.copyLink}>${words.copyLink}</button>` : nothing}
        <button @click=${startNextStudent}>${words.clear}</button>
        <button @click=${() => this.#show(undefined, '[data-action=next-student]')}>${words.cancel}</button>
      </div>
    </div>`;
  }

  render(view: HandInFormView): TemplateResult {
    // After an import or a pass, the copied lines would lack a mark that the page shows.
    if (this.#lines && this.#written !== entriesOf(view).join()) [this.#lines, this.#message] = [undefined, undefined];
    const words = handInTexts[view.language];
    const [last, { screen }] = [lastStudent(), view];
    const field = (key: keyof Student) => html`<label class="field">${words.student[key]}
      <input type="text" name=${key} required maxlength=${MAX_LENGTH[key]} autocomplete="off" dir="auto" value=${last[key]} />
    </label>`;
    // Not a form element, which a sandboxed frame would refuse to submit.
    const enter = (event: KeyboardEvent) =>
      event.key === 'Enter' && !event.isComposing && event.target instanceof HTMLInputElement && this.#handIn(view);
    return html`<div class="hand-in-form" ${ref(this.#root)}>
      <div class="buttons student" role="group" aria-label=${words.handIn} @keydown=${enter}>
        ${field('name')}${field('id')}<button class="primary" @click=${() => this.#handIn(view)}>${screen?.label ?? words.handIn}</button>
        ${screen ? nothing : html`<button data-action="next-student" @click=${this.askToClear}>${words.nextStudent}</button>`}
      </div>
      ${screen && this.#lines ? nothing : html`<p class="note">${screen && !this.#lacksId ? screen.note : words.idNote}</p>`}
      <div aria-live="polite" class="hand-in-result">${this.#message?.(words)}</div>
      ${this.#lines ? html`<label class="field">${words.field}<textarea rows="3" readonly .value=${this.#lines}></textarea></label>` : nothing}
      ${this.#question === 'whose' ? this.#whose(view, words) : nothing}${this.#question === 'clear' ? this.#clear(view, words) : nothing}
    </div>`;
  }
}
