// The questions that a learner can put into the hold note, as checkboxes in the panel.
import { css, html, type TemplateResult } from 'lit';
import { checkbox } from '../../../ui/controls.ts';
import { decisionStyles } from '../../../ui/decision/styles.ts';
import { withoutMarks } from '../../../ui/picture/cast.ts';
import { NOTE_REASONS, type NoteReason } from './decisions.ts';
import type { ScenesText } from './words.en.ts';

export const noteDockStyles = css`
  ${decisionStyles}
  .note-items {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--option-gap, var(--space-1)) var(--space-2);
  }
  .note-items .check {
    box-sizing: border-box;
    gap: var(--space-2);
    padding: 0 var(--space-2);
    font-size: 0.875rem;
    font-weight: 600;
    line-height: 1.3;
    color: var(--hand);
    border: 1.5px solid color-mix(in srgb, var(--hand) 45%, transparent);
    border-radius: var(--radius-control);
  }
  .note-items .check:has(:checked) {
    background: var(--hand-soft);
    border-color: var(--hand);
  }
  .note-items .check input {
    width: 1.125rem;
    height: 1.125rem;
    accent-color: var(--hand);
  }
  :host([column]) .note-items {
    grid-template-columns: 1fr;
  }
  :host([column]) .note-items .check {
    padding-inline: var(--space-3);
    font-size: var(--text-md);
  }
  /* The verdict is below the checkboxes, so that they do not move. */
  :host([column]) .dock .messages:has(.note-items) > .banner {
    order: 1;
  }
`;

export function noteItems(asked: NoteReason[], onChange: (asked: NoteReason[]) => void, words: ScenesText['note']): TemplateResult {
  const item = (reason: NoteReason): TemplateResult => {
    const toggle = (isOn: boolean): void => onChange(NOTE_REASONS.filter((it) => (it === reason ? isOn : asked.includes(it))));
    return checkbox(words.items[reason], asked.includes(reason), toggle);
  };
  return html`<div class="note-items" role="group" aria-label=${withoutMarks(words.ask)}>${NOTE_REASONS.map(item)}</div>`;
}
