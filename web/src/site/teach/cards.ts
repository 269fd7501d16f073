// The top of the Teach page: links to each stage of a teacher's work, and the card on creating a scenario.
import { html, type TemplateResult } from 'lit';
import type { Language } from '../../ui/text/language.ts';
import type { SiteContext } from '../context.ts';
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

export function materialCard({ language, href }: SiteContext): TemplateResult {
  const words = teachWords[language];
  return html`<section class="site-card" id="material">
    <h2>${words.title}</h2>
    <p>${words.scenario}</p>
    <p><a class="button primary" href="${href('lifecycle')}#scenario">${words.createScenario}</a></p>
  </section>`;
}
