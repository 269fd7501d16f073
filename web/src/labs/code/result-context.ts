// What the two result panels receive from the lab, and the list with which both select a run.
import { html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { CodeLanguage } from '../../core/code-language.ts';
import type { Language } from '../../ui/text/language.ts';
import type { CodeWords } from './words.en.ts';

export interface ResultContext {
  language: Language;
  codeLanguage: CodeLanguage;
  words: CodeWords;
  /** The index of the run that is shown. */
  selected: number;
  select(index: number): void;
  /** Whether the site's window scrolls to that run. */
  isInView: boolean;
  /** The address of the main lab, where the page has one. */
  labAddress: string | undefined;
}

export const dropdown = (label: string, options: string[], selected: number, select: (index: number) => void): TemplateResult =>
  html`<select aria-label=${label} @change=${(event: Event) => select((event.target as HTMLSelectElement).selectedIndex)}>
    ${options.map((option, index) => html`<option .selected=${live(index === selected)}>${option}</option>`)}
  </select>`;
