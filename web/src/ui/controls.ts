// The kinds of control without a text: a button, a mark, a choice of several; and how controls look.
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { selectStyles } from './base.ts';
import { optionStyles } from './exercise/option-styles.ts';

export const controlStyles = css`
  ${selectStyles}
  button,
  summary.button {
    min-height: 44px;
    min-width: 44px;
    box-sizing: border-box;
    padding: 0.35rem 0.9rem;
    font: inherit;
    color: inherit;
    overflow-wrap: normal;
    background: var(--card);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-control);
    cursor: pointer;
  }
  button code {
    color: var(--ink-soft);
  }
  button[aria-disabled='true'] {
    background: none;
    color: var(--ink-soft);
    border-style: dashed;
    cursor: default;
  }
  /* On a touch screen, whichever button comes under the last tap would look recommended. */
  @media (hover: hover) {
    :is(button, summary.button):hover {
      border-color: var(--ink);
    }
  }
  ${optionStyles}
  :is(button, select, input, textarea, summary):focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    align-items: center;
  }
  .check {
    display: inline-flex;
    align-items: center;
    gap: 0.6rem;
    min-height: 44px;
    min-width: 44px;
    cursor: pointer;
  }
  .check input {
    width: 1.35rem;
    height: 1.35rem;
    margin: 0;
    accent-color: var(--strong);
    flex: none;
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    align-items: center;
    border: 0;
    margin: 0;
    padding: 0;
    min-width: 0;
  }
  .choices legend {
    float: inline-start;
    padding: 0;
    margin-inline-end: 1rem;
  }
  .field {
    display: grid;
    gap: 0.15rem;
    min-width: 0;
  }
  .field :is(input, textarea) {
    font: inherit;
    font-family: var(--mono);
    font-size: var(--text-md);
    color: inherit;
    background: var(--page);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-control);
    padding: 0.45rem 0.6rem;
    min-height: 44px;
    width: 100%;
    box-sizing: border-box;
  }
  .field select {
    width: 100%;
  }
  .field textarea {
    resize: vertical;
    overflow-wrap: anywhere;
  }
  [aria-invalid='true'] {
    border-color: var(--held) !important;
  }
`;

/** A button that may have nothing to do here: it says so, and keeps the focus of who has just pressed it. */
export const button = (label: string, can: boolean, press: () => void, name?: string): TemplateResult =>
  html`<button aria-label=${name ?? nothing} aria-disabled=${can ? 'false' : 'true'} @click=${() => can && press()}>${label}</button>`;

/** A mark; `code` is the name that the code has for it. */
export function checkbox(label: string, checked: boolean, turn: (checked: boolean) => void, code?: string): TemplateResult {
  return html`<label class="check">
    <input type="checkbox" .checked=${live(checked)} @change=${(event: Event) => turn((event.target as HTMLInputElement).checked)} />
    <span>${label}${code ? html` <code>${code}</code>` : nothing}</span>
  </label>`;
}

/** Any of several numbers; a chosen one is among them even where it was not offered. */
export function choices(label: string, offered: number[], chosen: number[], turn: (chosen: number[]) => void): TemplateResult {
  const all = [...new Set([...offered, ...chosen])].sort((a, b) => a - b);
  return html`<fieldset class="choices">
    <legend>${label}</legend>
    ${all.map((one) =>
      checkbox(String(one), chosen.includes(one), (checked) => turn(checked ? [...chosen, one] : chosen.filter((other) => other !== one))),
    )}
  </fieldset>`;
}
