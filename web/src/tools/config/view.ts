// What every panel of the checker renders from.
import { html, type TemplateResult } from 'lit';
import type { ConfigMessages, Location } from '../../core/types/config.ts';
import type { Formatter } from './format.ts';
import type { Session } from './session.ts';
import type { SettingsText } from './words.en.ts';

export interface View {
  session: Session;
  words: SettingsText;
  format: Formatter;
  /** The core's sentences for the latest result. */
  messages: ConfigMessages | undefined;
  compact: boolean;
  /** Moves the focus to a line in the editor. */
  goTo(location: Pick<Location, 'file' | 'line'>): void;
  /** A button with a status that says whether the browser allowed the copy. */
  copyButton(label: string, text: () => string | Promise<string | undefined>): TemplateResult;
}

export const ruleTitle = ({ messages }: View, id: string): string => messages?.rules.find((rule) => rule.id === id)?.title ?? id;

export const locationButton = ({ format, goTo }: View, location: Pick<Location, 'file' | 'line'>): TemplateResult =>
  html`<button class="location" @click=${() => goTo(location)}>${format.position(location)}</button>`;
