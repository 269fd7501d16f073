// A chapter's recap: its failure and fix, and the optional material.
import { html, type TemplateResult } from 'lit';
import type { Completion } from './completion.ts';
import type { SiteContext } from './context.ts';
import { optionalLists } from './page-list.ts';
import { storyboard } from './storyboard.ts';
import type { ChapterId } from './structure.ts';
import { courseTexts } from './text/course.ts';
import { navigationTexts } from './text/navigation.ts';

export function recap(site: SiteContext, id: ChapterId, completion: Completion | undefined): TemplateResult {
  const words = courseTexts[site.language];
  return html`<div class="site-card comparison">${storyboard(site, id, 'failure')}${storyboard(site, id, 'fix')}</div>
    <section class="site-card">
      <h2>${words.optional}</h2>
      ${optionalLists(site, id, completion)}
      <a class="button" href="${site.href('learn')}#end">${navigationTexts[site.language].stops.end}</a>
      <a class="button" href="${site.href('learn')}#glossary">${words.glossary.title}</a>
      <a class="button" href="${site.href('learn')}#${id}">${words.contents}</a>
    </section>`;
}
