// The name and student ID of a hand-in. They are remembered, and always shown, because computers are shared.
//
// Format version 1 is a query string with `name` and `id`.
import { html, type TemplateResult } from 'lit';
import { storageKeys } from '../../core/storage.ts';
import { keepTexts, keptTexts } from '../../ui/kept-texts.ts';
import type { TransferText } from './words.en.ts';

const STORAGE_KEY = storageKeys.handIn;

export type Student = Record<'name' | 'id', string>;

/** The core's limits, in characters. */
const MAX_LENGTH: Record<keyof Student, number> = { name: 60, id: 24 };

/** `submit` gets what the fields show. */
export function handInForm(submit: (student: Student) => void, words: TransferText): TemplateResult {
  const kept = keptTexts(STORAGE_KEY);
  const field = (key: keyof Student) => html`<label class="field">${words.student[key]}
    <input type="text" name=${key} maxlength=${MAX_LENGTH[key]} autocomplete="off" dir="auto" value=${kept.get(key) ?? ''} />
  </label>`;
  const send = (form: HTMLElement) => {
    const [name = '', id = ''] = [...form.querySelectorAll('input')].map(({ value }) => value.trim());
    keepTexts(STORAGE_KEY, { name: [name], id: [id] });
    submit({ name, id });
  };
  // Not a form element, which a sandboxed frame would refuse to submit.
  const press = (event: Event) => send((event.target as HTMLElement).closest('.hand-in') as HTMLElement);
  const enter = (event: KeyboardEvent) =>
    event.key === 'Enter' && !event.isComposing && event.target instanceof HTMLInputElement && press(event);
  return html`<div class="buttons hand-in" role="group" aria-label=${words.handIn} @keydown=${enter}>
      ${field('name')}${field('id')}<button class="primary" @click=${press}>${words.handIn}</button>
    </div>`;
}
