// The Practice page: every exercise, whether it is solved, and where to continue.
import { html, nothing, type TemplateResult } from 'lit';
import { outline } from '../../build/outline.ts';
import { namesIn } from '../labs/names.ts';
import { navigationTexts } from '../text/navigation.ts';
import { overviewTexts } from '../text/overview.ts';
import { type Completion, countSolved, type Exercise, exercisesOf } from './completion.ts';
import type { SiteContext } from './context.ts';
import { exerciseSetsOf, stepName } from './course.ts';
import { type ExerciseSet, type Ungraded, ungraded } from './structure.ts';

/** How much of a set is solved; only its size while that is unknown. */
export function setBadge(site: SiteContext, set: ExerciseSet, completion: Completion | undefined): TemplateResult {
  const exercises = exercisesOf(site, completion).filter((it) => it.set === set);
  const [solved, total] = [countSolved(exercises), exercises.length];
  const label = completion ? overviewTexts[site.language].solvedOf(solved, total) : navigationTexts[site.language].exercises(total);
  return html`<span class="badge ${solved === total ? 'solved' : ''}">${label}</span>`;
}

/** Total progress, and a link to the first unsolved exercise. */
export function progressSummary(site: SiteContext, completion: Completion | undefined): TemplateResult {
  if (!completion) return html`<div class="summary"></div>`;
  const words = overviewTexts[site.language];
  const exercises = exercisesOf(site, completion);
  const solved = countSolved(exercises);
  const next = exercises.find(({ isSolved }) => !isSolved);
  return html`<div class="summary">
    ${next ? html`<a class="button primary" href=${next.href}>${solved > 0 ? words.continue : words.start}: ${next.title}</a>` : html`<b>${words.allSolved}</b>`}
    <label>${words.solvedOf(solved, exercises.length)}<progress max=${exercises.length} value=${solved}></progress></label>
  </div>`;
}

function ungradedCard({ language, labs, href }: SiteContext, lab: Ungraded): TemplateResult | typeof nothing {
  const contents = outline[language][lab];
  if (!contents || !labs.includes(lab)) return nothing;
  return html`<section class="site-card" id=${lab}>
    <div class="card-title"><h2>${namesIn(language)[lab]}</h2><span class="badge">${overviewTexts[language].notCounted}</span></div>
    <p>${contents.description}</p>
    <ol class="exercises">${contents.exercises.map(({ name, title }) => html`<li><a href="${href(lab)}#${name}"><span>${title}</span></a></li>`)}</ol>
  </section>`;
}

export function practicePage(site: SiteContext, completion: Completion | undefined): TemplateResult {
  const exercises = exercisesOf(site, completion);
  const mark = html`<span class="badge solved">✓ ${overviewTexts[site.language].solved}</span>`;
  const item = ({ href, title, isSolved }: Exercise) =>
    html`<li><a href=${href}><span>${title}</span> ${isSolved ? mark : nothing}</a></li>`;
  return html`${progressSummary(site, completion)}
    ${exerciseSetsOf(site).map(
      (set) => html`<section class="site-card" id=${set}>
        <div class="card-title"><h2>${stepName(site, set)}</h2>${setBadge(site, set, completion)}</div>
        <ol class="exercises">${exercises.filter((it) => it.set === set).map(item)}</ol>
      </section>`,
    )}
    ${ungraded.map((lab) => ungradedCard(site, lab))}`;
}
