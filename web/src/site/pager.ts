// Plain links to the stops around this one, or the way back to the path.
import { html, nothing, type TemplateResult } from 'lit';
import type { SiteContext } from './context.ts';
import { coursePath, type Link, neighborsOf, partsOf } from './course.ts';
import type { Stop } from './path.ts';
import type { Position } from './stop-bar.ts';
import { navigationTexts } from './text/navigation.ts';

export function pager(site: SiteContext, stop: Stop | undefined): TemplateResult {
  const words = navigationTexts[site.language];
  const { previous, next } = neighborsOf(site, stop);
  const link = (rel: string, caption: string, target: Link | undefined) =>
    target ? html`<a rel=${rel} href=${target.href}><small>${caption}</small> <span>${target.name}</span></a>` : nothing;
  return html`<nav class="pager" aria-label=${words.course}>
    ${link('prev', words.prev, previous)}${link('next', stop ? words.skip : words.backToCourse, next)}
  </nav>`;
}

export function positionOf(site: SiteContext, stop: Stop | undefined): Position {
  const stops = coursePath(site);
  const index = stops.findIndex(({ id }) => id === stop?.id);
  const title = stops[index]?.name;
  const opened = partsOf(site).find((part) => part.stops[0]?.id === stop?.id);
  // The home page has its sentence before the course has loaded.
  const intro = site.current === 'lifecycle' ? undefined : opened?.intro;
  const links = html`${pager(site, stop)}<a class="glossary" href="${site.href('learn')}#glossary">${navigationTexts[site.language].glossary}</a>`;
  return { stop: title ? { title, number: index + 1, total: stops.length } : undefined, intro, links };
}
