// What the learner has finished of the path: one meter for Learn, and a count per part for the end of the course.
import { html, nothing, type TemplateResult } from 'lit';
import type { Completion } from './completion.ts';
import type { SiteContext } from './context.ts';
import { coursePath, type Part, partsOf } from './course.ts';
import type { Stop } from './path.ts';
import { isStopDone } from './progress.ts';
import { courseTexts } from './text/course.ts';

export const minutesOf = (stops: Stop[]): number => stops.reduce((sum, { minutes }) => sum + minutes, 0);

export const isCourseDone = (site: SiteContext, completion: Completion | undefined): boolean =>
  coursePath(site).every((stop) => isStopDone(site, stop, completion));

export function pathMeter(site: SiteContext, completion: Completion | undefined): TemplateResult | typeof nothing {
  if (!completion) return nothing;
  const stops = coursePath(site);
  const open = stops.filter((stop) => !isStopDone(site, stop, completion));
  const done = stops.length - open.length;
  return html`<label>${courseTexts[site.language].progress(done, stops.length, minutesOf(open))}<progress max=${stops.length} value=${done}></progress></label>`;
}

export function finishedParts(site: SiteContext, completion: Completion | undefined, isFirst: boolean): TemplateResult | typeof nothing {
  if (!completion) return nothing;
  const words = courseTexts[site.language].finished;
  const item = ({ id, label, stops }: Part) => {
    const done = stops.filter((stop) => isStopDone(site, stop, completion)).length;
    return html`<li><a href="${site.href('learn')}#${id}">${label}</a> <span class="badge ${done === stops.length ? 'solved' : ''}">${words.count(done, stops.length)}</span></li>`;
  };
  return html`<section class="site-card optional finished"><h2 tabindex="-1" ?data-in-view=${isFirst}>${isCourseDone(site, completion) ? words.all : words.title}</h2><ul>${partsOf(site).map(item)}</ul></section>`;
}
