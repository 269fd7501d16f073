// What an author must know before they paste a snippet.
import { html, nothing, type TemplateResult } from 'lit';
import type { Language } from '../text/language.ts';
import type { EmbedFormat } from './snippet.ts';
import { embedTexts } from './words.en.ts';

export const LOOPBACK = /^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])[:/]/i;

export function embedNotes(format: EmbedFormat, folder: string, language: Language): TemplateResult {
  const { formats, local, unbuilt } = embedTexts[language];
  return html`<p class="note">${formats[format]}</p>
    ${import.meta.env.DEV ? html`<p class="note"><b>${unbuilt}</b></p>` : nothing}
    ${LOOPBACK.test(folder) ? html`<p class="note"><b>${local}</b></p>` : nothing}`;
}
