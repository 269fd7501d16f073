// The page that says where the labs differ from the course's text. In English it is the manual's page.
import { html, type TemplateResult } from 'lit';
import en from '../../../../../docs/reference/differences.md?raw';
import { withCode } from '../../../labs/code/texts.ts';
import type { Language } from '../../../ui/text/language.ts';
import th from '../../text/differences.th.md?raw';
import { galleryTexts } from './words.en.ts';

/** The page has only headings, paragraphs, lists and inline code. */
function block(markdown: string): TemplateResult {
  const [, level, heading] = /^(#+) (.*)/.exec(markdown) ?? [];
  if (heading) return level === '#' ? html`<h1 tabindex="-1">${heading}</h1>` : html`<h2>${heading}</h2>`;
  const [paragraph = '', ...items] = markdown.split(/^- /m);
  return items.length > 0 ? html`<ul>${items.map((item) => html`<li>${withCode(item)}</li>`)}</ul>` : html`<p>${withCode(paragraph)}</p>`;
}

export const differencesPage = (language: Language): TemplateResult =>
  html`<article class="differences">
    ${{ en, th }[language]
      .trim()
      .split(/(?:\r?\n){2,}/)
      .map(block)}
    <a class="text-link" href="#embed">${galleryTexts[language].back}</a>
  </article>`;
