// What follows a teaching page: its position on the path and plain links to the stops around it, or the way back to the path.
import { html, nothing, type TemplateResult } from 'lit';
import type { SiteContext } from './context.ts';
import { type Link, neighborsOf, partOf, positionIn } from './course.ts';
import type { Stop } from './path.ts';
import { navigationTexts } from './text/navigation.ts';

function position(site: SiteContext, stop: Stop): TemplateResult | typeof nothing {
  const part = partOf(site, stop);
  if (!part) return nothing;
  const index = part.stops.findIndex(({ id }) => id === stop.id);
  const marks = part.stops.map((_, at) => html`<i class=${at <= index ? 'reached' : 'ahead'}></i>`);
  return html`<a class="position" href="${site.href('learn')}#${part.id}">
    <small>${positionIn(site, part, stop)}</small> <span>${part.title}</span><span class="marks">${marks}</span>
  </a>`;
}

export function footer(site: SiteContext, stop: Stop | undefined): TemplateResult {
  const words = navigationTexts[site.language];
  const { previous, next } = neighborsOf(site, stop);
  const link = (rel: string, caption: string, target: Link | undefined) =>
    target ? html`<a rel=${rel} href=${target.href}><small>${caption}</small> <span>${target.name}</span></a>` : nothing;
  return html`<nav class="pager" aria-label=${words.course}>
    ${stop ? position(site, stop) : nothing}${link('prev', words.prev, previous)}${link('next', stop ? words.skip : words.backToCourse, next)}
  </nav>`;
}
