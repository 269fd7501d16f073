// The Learn page: the contents or, by its fragment, a chapter's introduction or recap, the checklist or the glossary.
import { html, nothing, type TemplateResult } from 'lit';
import { outline } from '../../build/outline.ts';
import { namesIn } from '../labs/names.ts';
import { isComplete } from '../story/progress.ts';
import { courseTexts } from '../text/course.ts';
import { navigationTexts } from '../text/navigation.ts';
import { overviewTexts } from '../text/overview.ts';
import { entry } from './catalog.ts';
import { checklist } from './checklist.ts';
import type { Completion } from './completion.ts';
import type { SiteContext } from './context.ts';
import { type Chapter, chaptersOf, stepHref, stepName } from './course.ts';
import { pager } from './footer.ts';
import { termList } from './glossary.ts';
import { progressSummary, setBadge } from './practice.ts';
import { type CourseStep, chapters, isExerciseSet, tools } from './structure.ts';

interface LearnView {
  title: string;
  lead: string;
  content: TemplateResult;
}

function stepEntries(site: SiteContext, steps: CourseStep[], completion: Completion | undefined): TemplateResult[] {
  const { language } = site;
  const words = overviewTexts[language];
  const badge = (step: CourseStep) => {
    if (isExerciseSet(step)) return setBadge(site, step, completion);
    return step === 'tour' && isComplete() ? html`<span class="badge solved">✓ ${words.completed}</span>` : nothing;
  };
  const item = (step: CourseStep) => {
    const description =
      step === 'tour' || step === 'lesson' || step === 'lifecycle' ? words.steps[step] : outline[language][step]?.description;
    return entry(stepHref(site, step), stepName(site, step), description ?? '', badge(step));
  };
  return steps.map(item);
}

/** The handler exercises practice the idempotent-consumer chapter. */
function codeEntry({ language, labs, href }: SiteContext, chapter: Chapter['id']): TemplateResult | typeof nothing {
  if (chapter !== 'idempotency' || !labs.includes('code')) return nothing;
  return entry(`${href('code')}#ack-order`, namesIn(language).code, outline[language].code?.description ?? '');
}

export function learnPage(site: SiteContext, completion: Completion | undefined): TemplateResult {
  const words = courseTexts[site.language];
  const navigation = navigationTexts[site.language];
  const to = (id: string) => `${site.href('learn')}#${id}`;
  const card = ({ id, number, title, summary, steps }: Chapter) => html`<section class="site-card chapter">
    <hgroup><p>${overviewTexts[site.language].chapter(number)}</p><h2>${title}</h2><p>${summary}</p></hgroup>
    <ol>
      ${entry(to(id), navigation.intro(number), words.introSummary)}
      ${stepEntries(site, steps, completion)}${codeEntry(site, id)}
      ${entry(to(`${id}-recap`), navigation.recap(number), words.recapSummary)}
    </ol>
  </section>`;
  return html`<div class="summary">
      <a class="button primary" href=${to(chapters[0].id)}>${words.start(1)}</a>
      <a class="button" href=${to('glossary')}>${words.glossary.title}</a>
    </div>
    ${chaptersOf(site).map(card)}
    <section class="site-card"><ul>${entry(to('end'), navigation.end, words.checklist.summary)}</ul></section>`;
}

const section = (title: string, content: TemplateResult): TemplateResult =>
  html`<section class="site-card"><h2>${title}</h2>${content}</section>`;

function introduction(site: SiteContext, { id, number, title, steps }: Chapter, completion: Completion | undefined): LearnView {
  const words = courseTexts[site.language];
  return {
    title: `${overviewTexts[site.language].chapter(number)}: ${title}`,
    lead: words.chapters[id].intro,
    content: html`${steps[0] ? html`<a class="button primary" href=${stepHref(site, steps[0])}>${words.open(stepName(site, steps[0]))}</a>` : nothing}
      ${section(words.inChapter, html`<ol>${stepEntries(site, steps, completion)}${codeEntry(site, id)}</ol>`)}`,
  };
}

function recap(site: SiteContext, { id, number, title, steps }: Chapter, completion: Completion | undefined): LearnView {
  const words = courseTexts[site.language];
  return {
    title: navigationTexts[site.language].recap(number),
    lead: title,
    content: html`${section(words.keyPoints, html`<ul class="takeaways">${words.chapters[id].recap.map((point) => html`<li>${point}</li>`)}</ul>`)}
      ${section(words.exercises, html`<ul>${stepEntries(site, steps.filter(isExerciseSet), completion)}${codeEntry(site, id)}</ul>`)}
      ${section(words.keyTerms, termList(site, id))}`,
  };
}

function ending(site: SiteContext, completion: Completion | undefined, redraw: () => void): LearnView {
  const { language, labs, href } = site;
  return {
    title: navigationTexts[language].end,
    lead: courseTexts[language].checklist.lead,
    content: html`${checklist(site, redraw)}
      ${progressSummary(site, completion)}
      ${tools.some((tool) => labs.includes(tool)) ? html`<a class="button" href=${href('tools')}>${overviewTexts[language].apply}</a>` : nothing}`,
  };
}

/** The view that a fragment names, if any. */
export function learnView(
  site: SiteContext,
  fragment: string,
  completion: Completion | undefined,
  redraw: () => void,
): LearnView | undefined {
  const words = courseTexts[site.language];
  const available = chaptersOf(site);
  const withLinks = (view: LearnView): LearnView => ({
    ...view,
    content: html`${view.content}${pager(site, fragment)}
      <div class="buttons">
        <a class="button" href=${site.href('learn')}>${words.contents}</a>
        ${fragment === 'glossary' ? nothing : html`<a class="button" href="${site.href('learn')}#glossary">${words.glossary.title}</a>`}
      </div>`,
  });
  if (fragment === 'end') return withLinks(ending(site, completion, redraw));
  if (fragment === 'glossary') {
    return withLinks({ ...words.glossary, content: html`${available.map(({ id, title }) => section(title, termList(site, id)))}` });
  }
  const chapter = available.find(({ id }) => fragment === id || fragment === `${id}-recap`);
  return chapter && withLinks((fragment === chapter.id ? introduction : recap)(site, chapter, completion));
}
