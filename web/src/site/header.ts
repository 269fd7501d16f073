// The header of every page that is not a stop: the site's name, its sections, and the language and theme controls.
import { html, type TemplateResult } from 'lit';
import { cast } from '../ui/picture/cast.ts';
import type { SiteContext } from './context.ts';
import { sectionOf } from './registry.ts';
import { isOverview, overviews, type Section, tools } from './structure.ts';
import { headerTexts } from './text/header.ts';

/** The controls for both. */
export interface Preferences {
  language: unknown;
  theme?: unknown;
}

export const brand = html`${cast('message', 24)}DLQ Lab`;

export function sectionLinks({ current, language, labs, href }: SiteContext, marked: Section = sectionOf(current)): TemplateResult {
  const words = headerTexts[language];
  const hasTools = tools.some((tool) => labs.includes(tool));
  const sections: Section[] = ['lifecycle', ...overviews.filter((it) => it !== 'tools' || hasTools)];
  const link = (section: Section) =>
    html`<a href=${href(section)} aria-current=${section === current ? 'page' : String(section === marked)}>${words.sections[section]}</a>`;
  return html`<nav class="sections" aria-label=${words.navigation}>${sections.map(link)}</nav>`;
}

export function header(site: SiteContext, { language, theme }: Preferences): TemplateResult {
  const home = html`<a href=${site.href('lifecycle')}>${brand}</a>`;
  // A lab's title is an h2, because labs are also embedded in other pages.
  const hasOwnTitle = site.current === 'lesson' || isOverview(site.current);
  return html`${hasOwnTitle ? html`<div class="brand">${home}</div>` : html`<h1 class="brand">${home}</h1>`}
    ${sectionLinks(site)}
    <p class="tagline">${headerTexts[site.language].tagline}</p>
    <div class="choices">${language}${theme}</div>`;
}
