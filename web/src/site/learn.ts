// The Learn page: the chapters in reading order, and the end of the course.
import { html, nothing, type TemplateResult } from 'lit';
import { outline } from '../../build/outline.ts';
import { isComplete } from '../story/progress.ts';
import { navigationTexts } from '../text/navigation.ts';
import { overviewTexts } from '../text/overview.ts';
import { entry } from './catalog.ts';
import type { Completion } from './completion.ts';
import type { SiteContext } from './context.ts';
import { chaptersOf, stepHref, stepName } from './course.ts';
import { progressSummary, setBadge } from './practice.ts';
import { type CourseStep, chapters, isExerciseSet, tools } from './structure.ts';

export function learnPage(site: SiteContext, completion: Completion | undefined): TemplateResult {
  const { language, labs, href } = site;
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
  return html`<div class="summary"><a class="button primary" href=${stepHref(site, chapters[0].steps[0])}>${words.startCourse}</a></div>
    ${chaptersOf(site).map(
      ({ id, number, title, summary, steps }) => html`<section class="site-card chapter" id=${id}>
        <hgroup><p>${words.chapter(number)}</p><h2>${title}</h2><p>${summary}</p></hgroup>
        <ol>${steps.map(item)}</ol>
      </section>`,
    )}
    <section class="site-card" id="end">
      <h2>${navigationTexts[language].end}</h2>
      <ul class="takeaways">${chaptersOf(site).map(({ id }) => html`<li>${words.takeaways[id]}</li>`)}</ul>
      ${progressSummary(site, completion)}
      ${tools.some((tool) => labs.includes(tool)) ? html`<a class="button" href=${href('tools')}>${words.apply}</a>` : nothing}
    </section>`;
}
