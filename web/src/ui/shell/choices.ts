// The language and theme controls of the embedded element. The site shares the second.
import { html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { type Language, languages, texts } from '../text/language.ts';

export type Theme = 'auto' | 'light' | 'dark';

export const themes: Theme[] = ['auto', 'light', 'dark'];

const selected = (event: Event): string => (event.target as HTMLSelectElement).value;

export function themeChoice(language: Language, theme: Theme, setTheme: (to: Theme) => void): TemplateResult {
  const { chrome } = texts[language];
  return html`<span class="theme">
    <select aria-label=${chrome.theme} @change=${(event: Event) => setTheme(selected(event) as Theme)}>
      ${themes.map((it) => html`<option value=${it} .selected=${live(it === theme)}>${chrome.themes[it]}</option>`)}
    </select>
  </span>`;
}

export function choices(
  language: Language,
  theme: Theme,
  setLanguage: (to: Language) => void,
  setTheme: (to: Theme) => void,
): TemplateResult {
  const { chrome } = texts[language];
  return html`<div class="choices">
    <span class="language">
      <select aria-label=${chrome.languages} @change=${(event: Event) => setLanguage(selected(event) as Language)}>
        ${languages.map((it) => html`<option value=${it} lang=${it} .selected=${live(it === language)}>${texts[it].language}</option>`)}
      </select>
    </span>
    ${themeChoice(language, theme, setTheme)}
  </div>`;
}
