// What follows a page's content: Previous and Next within the course, and the catalog below the main lab.
import { html, nothing, type TemplateResult } from 'lit';
import { navigationTexts } from '../text/navigation.ts';
import { catalog } from './catalog.ts';
import type { SiteContext } from './context.ts';
import { coursePath } from './course.ts';

export function pager(site: SiteContext, id: string = site.current): TemplateResult | typeof nothing {
  const words = navigationTexts[site.language];
  const path = coursePath(site);
  const current = path.find((page) => page.id === id);
  if (!current) return nothing;
  const { chapter } = current;
  const pages = path.filter((page) => page.chapter === chapter);
  const link = (rel: 'prev' | 'next', offset: number) => {
    const page = path[path.indexOf(current) + offset];
    return page ? html`<a rel=${rel} href=${page.href}><small>${words[rel]}</small> <span>${page.name}</span></a>` : nothing;
  };
  const position = chapter
    ? html`<a class="position" href="${site.href('learn')}#${chapter.id}">
      <small>${words.position(chapter.number, pages.indexOf(current) + 1, pages.length)}</small> <span>${chapter.title}</span>
    </a>`
    : nothing;
  return html`<nav class="pager" aria-label=${words.course}>${position}${link('prev', -1)}${link('next', 1)}</nav>`;
}

export const footer = (site: SiteContext): TemplateResult => html`${pager(site)}${site.current === 'lifecycle' ? catalog(site) : nothing}`;
