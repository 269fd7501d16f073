// What an author must know before they paste a snippet.
import { inlineLabs } from 'virtual:forms';
import { html, nothing, type TemplateResult } from 'lit';
import type { LabId } from '../../core/manifest.ts';
import { isDevelopmentServer } from '../shell/published.ts';
import type { Language } from '../text/language.ts';
import type { Embed, EmbedFormat } from './snippet.ts';
import { embedTexts } from './words.en.ts';

export const LOOPBACK = /^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])[:/]/i;

/** The delivery lab's messaging patterns are in a lab file. */
const quickestBuild = (lab: LabId): 'embed' | 'full' => (inlineLabs.includes(lab) && lab !== 'delivery' ? 'embed' : 'full');

export function hostingNotes(
  format: EmbedFormat,
  { lab, selfStudy }: Pick<Embed, 'lab' | 'selfStudy'>,
  language: Language,
): TemplateResult {
  const { formats, handInFirst, python } = embedTexts[language];
  return html`<p class="note">${formats[format]} ${format === 'frame' && !selfStudy ? handInFirst : nothing}</p>
    ${lab === 'code' ? html`<p class="note">${python}</p>` : nothing}`;
}

/** Why the snippet will not work as it is. */
export function embedWarnings(lab: LabId, folder: string, language: Language): TemplateResult {
  const { local, unbuilt } = embedTexts[language];
  return html`${isDevelopmentServer ? html`<p class="note"><b>${unbuilt.lead} ${unbuilt[quickestBuild(lab)]}</b></p>` : nothing}
    ${LOOPBACK.test(folder) ? html`<p class="note"><b>${local}</b></p>` : nothing}`;
}
