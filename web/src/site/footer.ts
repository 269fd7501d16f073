// What follows a page's content: Previous and Next within the course, and the catalog below the main lab.
import { html, nothing, type TemplateResult } from 'lit';
import { navigationTexts } from '../text/navigation.ts';
import { catalog } from './catalog.ts';
import type { SiteContext } from './context.ts';
import { chaptersOf, stepHref, stepName } from './course.ts';

function pager(site: SiteContext): TemplateResult | typeof nothing {
  const words = navigationTexts[site.language];
  const course = chaptersOf(site).flatMap((chapter) => chapter.steps.map((step) => ({ chapter, step })));
  const index = course.findIndex(({ step }) => step === site.current);
  const [previous, current, next] = [course[index - 1], course[index], course[index + 1]];
  if (!current) return nothing;
  const { chapter, step } = current;
  const link = (rel: 'prev' | 'next', href: string, name: string) =>
    html`<a rel=${rel} href=${href}><small>${words[rel]}</small> <span>${name}</span></a>`;
  return html`<nav class="pager" aria-label=${words.course}>
    <a class="position" href="${site.href('learn')}#${chapter.id}">
      <small>${words.position(chapter.number, chapter.steps.indexOf(step) + 1, chapter.steps.length)}</small> <span>${chapter.title}</span>
    </a>
    ${previous ? link('prev', stepHref(site, previous.step), stepName(site, previous.step)) : nothing}
    ${next ? link('next', stepHref(site, next.step), stepName(site, next.step)) : link('next', `${site.href('learn')}#end`, words.end)}
  </nav>`;
}

export const footer = (site: SiteContext): TemplateResult => html`${pager(site)}${site.current === 'lifecycle' ? catalog(site) : nothing}`;
