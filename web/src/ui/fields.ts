// The controls with a text of their own: a line and a text, each with what was refused of it.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Refused } from '../core/refused.ts';
import type { ToolsText } from './text/tools.ts';

/** What the controls with a text of their own work with: what was typed, what was refused of it, and how it is used. */
export interface Drafts<Draft extends string> {
  /** What stands in a control: what was typed, else what is stored. */
  draft(name: Draft, stored: string): string;
  isTyped(name: Draft): boolean;
  refusal(name: Draft): Refused | undefined;
  type(name: Draft, text: string): void;
  use(name: Draft, stored: string): void;
}

/** One line that is used when it is left or Enter is pressed. */
export function field<Draft extends string>(
  name: Draft,
  label: string,
  stored: string,
  drafts: Drafts<Draft>,
  { errors }: ToolsText,
  kind: 'text' | 'number' = 'text',
): TemplateResult {
  const refusal = drafts.refusal(name);
  const numeric = kind === 'number';
  return html`<label class="field line-field">
      <span>${label}</span>
      <input
        type="text"
        inputmode=${numeric ? 'numeric' : 'text'}
        autocomplete="off"
        spellcheck="false"
        dir="auto"
        aria-invalid=${refusal ? 'true' : 'false'}
        aria-describedby=${refusal ? `${name}-error` : nothing}
        .value=${live(drafts.draft(name, stored))}
        @input=${(event: Event) => drafts.type(name, (event.target as HTMLInputElement).value)}
        @change=${() => drafts.use(name, stored)}
      />
    </label>
    ${problem(name, refusal, errors)}`;
}

/** A text with its buttons; it is used when one of them says so. */
export function textField<Draft extends string>(
  name: Draft,
  label: string,
  stored: string,
  drafts: Drafts<Draft>,
  { errors, controls }: ToolsText,
  buttons: [label: string, press: () => void][],
): TemplateResult {
  const refusal = drafts.refusal(name);
  return html`<label class="field">
      <span>${label}</span>
      <textarea
        rows="2"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        dir="auto"
        aria-invalid=${refusal ? 'true' : 'false'}
        aria-describedby=${refusal ? `${name}-error` : nothing}
        .value=${live(drafts.draft(name, stored))}
        @input=${(event: Event) => drafts.type(name, (event.target as HTMLTextAreaElement).value)}
      ></textarea>
    </label>
    ${problem(name, refusal, errors)}
    <div class="buttons">
      ${buttons.map(([label, press]) => html`<button @click=${press}>${label}</button>`)}
      ${drafts.isTyped(name) && !refusal ? html`<span class="note">${controls.notApplied}</span>` : nothing}
    </div>`;
}

/** What the core refused of a draft: code, place, and what to do. */
function problem(name: string, refusal: Refused | undefined, errors: ToolsText['errors']): TemplateResult | typeof nothing {
  if (!refusal) return nothing;
  const { code, detail } = refusal;
  const place = detail.line ? errors.place(detail.line, detail.column ?? 0) : '';
  return html`<p class="problem" id=${`${name}-error`} role="alert">
    ${errors.of[code](detail)} ${place} ${errors.kept}
  </p>`;
}
