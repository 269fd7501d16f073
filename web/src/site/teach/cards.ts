// The Teach page's own small parts: links to its cards, the course's link, and the card on creating a scenario.
import { html, nothing, type TemplateResult } from 'lit';
import { LOOPBACK } from '../../ui/embed/notes.ts';
import { isDevelopmentServer } from '../../ui/shell/published.ts';
import type { Language } from '../../ui/text/language.ts';
import type { SiteContext } from '../context.ts';
import './link-field.ts';
import { words as en } from './words.en.ts';
import { words as th } from './words.th.ts';

export type TeachWords = typeof en;

export const teachWords: Record<Language, TeachWords> = { en, th };

/** `cards` are the IDs of the cards on the page. */
export function jumpLinks({ language }: SiteContext, cards: (keyof TeachWords['cards'])[]): TemplateResult {
  const words = teachWords[language];
  return html`<nav class="buttons" aria-label=${words.onThisPage}>
    ${cards.map((card) => html`<a class="button" href="#${card}">${words.cards[card]}</a>`)}
  </nav>`;
}

/** A button that downloads a file of the release build. The development server has none, so it names the command instead. */
export const releaseDownload = (file: string, label: string, language: Language): TemplateResult =>
  isDevelopmentServer
    ? html`<p class="note"><b>${teachWords[language].unbuilt(`dist/site/${file}`)}</b></p>`
    : html`<a class="button" download href="./${file}">${label}</a>`;

export function courseCard({ language, href }: SiteContext): TemplateResult {
  const { send, link: linkWords } = teachWords[language];
  // The teacher's own theme and language are not the students'.
  const link = Object.assign(new URL(href('lifecycle'), location.href), { search: '' }).href;
  return html`<section class="site-card" id="send">
    <h2>${send.title}</h2>
    <dlq-link-field .words=${linkWords} .label=${send.label} .link=${link}></dlq-link-field>
    ${LOOPBACK.test(link) ? html`<p class="note"><b>${send.local}</b></p>` : nothing}
  </section>`;
}

export function materialCard({ language, href }: SiteContext): TemplateResult {
  const words = teachWords[language];
  return html`<section class="site-card" id="material">
    <h2>${words.title}</h2>
    <p>${words.scenario}</p>
    <p><a class="button primary" href="${href('lifecycle')}#scenario">${words.createScenario}</a></p>
  </section>`;
}
