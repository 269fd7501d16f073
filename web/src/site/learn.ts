// The Learn page: the path or, by its fragment, a chapter's recap, the checklist or the glossary.
import { html, nothing, type TemplateResult } from 'lit';
import type { LabAction } from '../ui/control-bar.ts';
import { checklist, downloadAction } from './checklist.ts';
import type { Completion } from './completion.ts';
import type { SiteContext } from './context.ts';
import { coursePath, type Part, partOf, partsOf, stopAt } from './course.ts';
import { termList } from './glossary.ts';
import { optionalLists, stopList } from './page-list.ts';
import type { Stop } from './path.ts';
import { isStopDone, resumeStop } from './progress.ts';
import { recap, revealAction } from './recap.ts';
import { storyboard } from './storyboard.ts';
import { tools } from './structure.ts';
import { courseTexts } from './text/course.ts';
import { navigationTexts } from './text/navigation.ts';
import { overviewTexts } from './text/overview.ts';

interface LearnView {
  title: string;
  lead: string;
  content: TemplateResult;
  /** What the forward button does before it leads on. It is read once the content is rendered. */
  action?(site: SiteContext, redraw: () => void): LabAction | undefined;
}

const minutesOf = (stops: Stop[]): number => stops.reduce((sum, { minutes }) => sum + minutes, 0);

function pathMeter(site: SiteContext, completion: Completion | undefined): TemplateResult | typeof nothing {
  if (!completion) return nothing;
  const stops = coursePath(site);
  const open = stops.filter((stop) => !isStopDone(site, stop, completion));
  const done = stops.length - open.length;
  return html`<label>${courseTexts[site.language].progress(done, stops.length, minutesOf(open))}<progress max=${stops.length} value=${done}></progress></label>`;
}

export function learnPage(site: SiteContext, completion: Completion | undefined): TemplateResult {
  const words = courseTexts[site.language];
  const resume = resumeStop(site, completion);
  const target = resume ?? coursePath(site)[0];
  const card = ({ id, label, title, summary, stops }: Part) => html`<section class="site-card chapter" id=${id}>
    <div class="opening">
      <hgroup><p>${label} · ${overviewTexts[site.language].minutes(minutesOf(stops))}</p><h2 tabindex="-1">${title}</h2><p>${summary}</p></hgroup>
      ${id === 'project' ? nothing : storyboard(site, id, 'failure')}
    </div>
    ${stopList(site, stops, completion, target)}
    ${id === 'project' ? nothing : optionalLists(site, id, completion)}
  </section>`;
  return html`<div class="summary">
      <a class="button primary" href=${target?.href ?? nothing}>${resume ? `${navigationTexts[site.language].continue}: ${resume.name}` : words.start}</a>
      <a class="button" href="${site.href('learn')}#glossary">${words.glossary.title}</a>
      ${pathMeter(site, completion)}
    </div>
    ${partsOf(site).map(card)}`;
}

function glossary(site: SiteContext): LearnView {
  const words = courseTexts[site.language];
  const card = ({ id, title }: Part) =>
    id === 'project' ? nothing : html`<section class="site-card"><h2>${title}</h2>${termList(site, id)}</section>`;
  return { ...words.glossary, content: html`${partsOf(site).map(card)}<a class="button" href=${site.href('learn')}>${words.contents}</a>` };
}

/** The view that a fragment names. A chapter's own fragment names its card in the contents, and has none. */
export function learnView(
  site: SiteContext,
  fragment: string,
  completion: Completion | undefined,
  redraw: () => void,
): LearnView | undefined {
  if (fragment === 'glossary') return glossary(site);
  const { language, labs, href } = site;
  const stop = stopAt(site, fragment);
  const part = stop && partOf(site, stop);
  if (!part) return undefined;
  if (part.id !== 'project') {
    const content = recap(site, part.id, completion, redraw);
    return { title: stop.name, lead: part.title, content, action: revealAction };
  }
  const content = html`${checklist(site, redraw)}
    <div class="summary">
      ${tools.some((tool) => labs.includes(tool)) ? html`<a class="button" href=${href('tools')}>${overviewTexts[language].apply}</a>` : nothing}
      ${pathMeter(site, completion)}
    </div>`;
  return { title: stop.name, lead: courseTexts[language].checklist.lead, content, action: downloadAction };
}
