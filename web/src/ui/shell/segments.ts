// A segmented control: radio buttons or checkboxes that look like one row of buttons.
import { css, html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';

export const segmentStyles = css`
  .segments {
    display: inline-flex;
    flex-wrap: wrap;
    font-size: var(--text-sm);
    color: var(--ink-soft);
    background: color-mix(in srgb, var(--line) 55%, var(--page));
    border-radius: var(--radius-control);
  }
  /* The transparent border insets the selected segment, and keeps the whole height as its target. */
  .segments :is(label, button) {
    position: relative;
    display: flex;
    flex: auto;
    gap: var(--space-1);
    align-items: center;
    justify-content: center;
    box-sizing: border-box;
    min-width: 44px;
    min-height: 44px;
    padding-inline: var(--space-2);
    white-space: nowrap;
    background: none;
    border: 3px solid transparent;
    border-radius: inherit;
    cursor: pointer;
  }
  .segments :is(label, button):hover {
    color: var(--hand);
    border-color: transparent;
  }
  .segments input {
    margin: 0;
    accent-color: var(--hand);
    cursor: inherit;
  }
  .segments [type='radio'] {
    position: absolute;
    inset: -3px;
    width: calc(100% + 6px);
    height: calc(100% + 6px);
    appearance: none;
    border-radius: inherit;
  }
  .segments :is(.selected, [aria-pressed='true']) {
    font-weight: 600;
    color: var(--hand);
    background: padding-box var(--card);
  }
  .segments :is(.selected, [aria-pressed='true']):where(:not(:focus-visible)) {
    outline: 1px solid color-mix(in srgb, var(--hand) 45%, transparent);
    outline-offset: -4px;
  }
`;

export interface Segment {
  label: string;
  isOn: boolean;
  select(isOn: boolean): void;
}

/** `group` names the control and must be unique within the lab. */
export const segments = (type: 'radio' | 'checkbox', group: string, all: Segment[]): TemplateResult =>
  html`<span class="segments" role=${type === 'radio' ? 'radiogroup' : 'group'} aria-label=${group}>${all.map(
    ({ label, isOn, select }) =>
      html`<label class=${isOn ? 'selected' : ''}><input
        type=${type}
        name=${group}
        .checked=${live(isOn)}
        @change=${(event: Event) => select((event.target as HTMLInputElement).checked)}
      />${label}</label>`,
  )}</span>`;
