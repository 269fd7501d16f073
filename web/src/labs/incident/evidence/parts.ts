// The parts that several sheets of evidence share: action buttons, the message pager and blocks of text.
import { html, nothing, type TemplateResult } from 'lit';
import type { Action, Selection } from '../../../core/types/incident.ts';
import { close } from '../../../ui/dialog.ts';
import { icon } from '../../../ui/shell/icon.ts';
import type { ConsoleContext } from '../console/context.ts';
import { evidenceTexts } from './words.en.ts';

interface ActionButton {
  label: string;
  minutes: number;
  action: Action;
  isEnabled?: boolean;
  /** The ID of the element that says what it applies to, or why it is disabled. */
  describedBy?: string;
}

/** A button with its duration. It stays focusable while disabled. It closes its sheet, because the picture shows its result. */
export function actionButton({ words, act }: ConsoleContext, button: ActionButton): TemplateResult {
  const { label, minutes, action, isEnabled = true, describedBy } = button;
  const run = (event: Event): void => {
    if (!isEnabled) return;
    close(event);
    act(action);
  };
  return html`<button data-action=${action.type} aria-disabled=${!isEnabled} aria-describedby=${describedBy ?? nothing} @click=${run}>${label} <span class="duration">(${words.minutes(minutes)})</span></button>`;
}

/** Steps through the open group's messages. */
export function pager({ position, messages, message }: Selection, { screen, language, look }: ConsoleContext): TemplateResult {
  const words = evidenceTexts[language];
  const step = (label: string, path: string, target: number) => {
    const isEnabled = target >= 0 && target < messages;
    return html`<button aria-label=${label} aria-disabled=${!isEnabled} @click=${() => isEnabled && look({ position: target })}>${icon(path)}</button>`;
  };
  return html`<div class="pager">
    <p aria-live=${screen.progress?.is_running ? 'off' : 'polite'} aria-atomic="true">
      <b class="mono">${message.operation_id}</b> <span class="soft">${words.position(position + 1, messages)}</span>
    </p>
    ${step(words.previous, 'M15 5l-7 7 7 7', position - 1)}${step(words.next, 'M9 5l7 7-7 7', position + 1)}
  </div>`;
}

/** A block of evidence. It can scroll, so the keyboard can reach it. */
export const block = (label: string, content: unknown, kind = ''): TemplateResult =>
  html`<div class="block ${kind}" role="group" tabindex="0" aria-label=${label}>${content}</div>`;
