// The Learn page: the path or, by its fragment, a chapter's recap, the checklist or the glossary.
import { html, nothing, type TemplateResult } from 'lit';
import { checklist } from './checklist.ts';
import type { Completion } from './completion.ts';
import type { SiteContext } from './context.ts';
import { coursePath, type Part, partsOf } from './course.ts';
import { finishedParts, isCourseDone, minutesOf, pathMeter } from './finished.ts';
import { termList } from './glossary.ts';
import { optionalLists, stopList } from './page-list.ts';
import { resumeStop } from './progress.ts';
import { recap } from './recap.ts';
import { misses } from './review/answers.ts';
import { resultCard } from './review/cards.ts';
import { reviewTexts } from './review/words.en.ts';
import { storyboard } from './storyboard.ts';
import { tools } from './structure.ts';
import { courseTexts } from './text/course.ts';
import { navigationTexts } from './text/navigation.ts';
import { overviewTexts } from './text/overview.ts';

interface LearnView {
  title: string;
  lead: string;
  content: TemplateResult;
}

const toolsLink = ({ labs, language, href }: SiteContext): TemplateResult | typeof nothing =>
  tools.some((tool) => labs.includes(tool)) ? html`<a class="button" href=${href('tools')}>${overviewTexts[language].apply}</a>` : nothing;

export function learnPage(site: SiteContext, completion: Completion | undefined): TemplateResult {
  const words = courseTexts[site.language];
  const resume = resumeStop(site, completion);
  const target = isCourseDone(site, completion) ? undefined : (resume ?? coursePath(site)[0]);
  const start = resume ? `${navigationTexts[site.language].continue}: ${resume.name}` : words.start;
  const missed = misses().length;
  const card = ({ id, label, title, summary, intro, stops }: Part) => html`<section class="site-card chapter" id=${id}>
    <div class="opening">
      <hgroup><p>${label} · ${overviewTexts[site.language].minutes(minutesOf(stops))}</p><h2 tabindex="-1">${title}</h2><p>${id === 'dlq' ? intro : summary}</p></hgroup>
      ${id === 'project' ? nothing : storyboard(site, id, 'failure')}
    </div>
    ${stopList(site, stops, completion, target)}
    ${id === 'project' ? nothing : optionalLists(site, id, completion)}
  </section>`;
  return html`<div class="summary">
      ${target ? html`<a class="button primary" href=${target.href}>${start}</a>` : html`<b class="solved">✓ ${words.finished.all}</b>${toolsLink(site)}`}
      ${missed > 0 ? html`<a class="button" href="${site.href('learn')}#missed">${reviewTexts[site.language].retry(missed)}</a>` : nothing}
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
  const { language } = site;
  const { stops } = navigationTexts[language];
  const part = partsOf(site).find(({ id }) => fragment === `${id}-recap`);
  if (part && part.id !== 'project')
    return { title: stops[`${part.id}-recap`], lead: part.intro ?? part.title, content: recap(site, part.id, completion) };
  const { title, lead } = courseTexts[language].checklist;
  return fragment === 'checklist' ? { title, lead, content: html`<div class="site-card">${checklist(site, redraw)}</div>` } : undefined;
}

/** The last stop. An open question of the review comes first, and its result follows the checklist. */
export function courseEnd(
  site: SiteContext,
  completion: Completion | undefined,
  redraw: () => void,
  question: TemplateResult | undefined,
  handIn: TemplateResult,
): TemplateResult {
  const { title, lead } = courseTexts[site.language].checklist;
  return html`${question}${finishedParts(site, completion, !question)}
    <details class="site-card checklist-fold"><summary>${title}</summary><p class="note">${lead}</p>${checklist(site, redraw)}</details>
    ${question ? nothing : resultCard(site)} ${handIn} ${toolsLink(site)}`;
}
