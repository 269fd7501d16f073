// The Practice page: every exercise by chapter, whether it is solved, and where to continue.
import { html, nothing, type TemplateResult } from 'lit';
import { icon } from '../ui/icon.ts';
import { type Completion, countSolved, exercisesOf } from './completion.ts';
import type { SiteContext } from './context.ts';
import { exerciseSetsOf, type Part, partsOf } from './course.ts';
import { icons } from './icons.ts';
import { namesIn } from './lab-names.ts';
import { allTasksOf, type PracticeSet, practiceSetsOf, statusBadge, type Task, tasksOf } from './progress.ts';
import { ungraded } from './structure.ts';
import { overviewTexts } from './text/overview.ts';

/** How many of all graded exercises are solved. */
function progressMeter(site: SiteContext, completion: Completion | undefined): TemplateResult | typeof nothing {
  if (!completion) return nothing;
  const exercises = exercisesOf(site, completion);
  const solved = countSolved(exercises);
  return html`<label>${overviewTexts[site.language].solvedOf(solved, exercises.length)}<progress max=${exercises.length} value=${solved}></progress></label>`;
}

/** The first open exercise in the order of the sets; the further triage cases come last. */
function nextExercise(site: SiteContext, completion: Completion): Task | undefined {
  const ids = exerciseSetsOf(site);
  const tasks = [tasksOf, allTasksOf].flatMap((list) => ids.flatMap((id) => list(site, id, completion)));
  return tasks.find(({ isDone }) => !isDone);
}

export function practicePage(site: SiteContext, completion: Completion | undefined, transfer: unknown): TemplateResult {
  const words = overviewTexts[site.language];
  const next = completion && nextExercise(site, completion);
  const itemsOf = (tasks: Task[]) =>
    tasks.map(({ href, title, isDone, isSolved, pass }, index) => {
      const state = isSolved || pass === 'own' ? 'done' : isDone ? 'reviewed' : '';
      const note = pass ? words.codePasses[pass] : state === 'reviewed' && words.reviewed;
      return html`<li><a class=${state} aria-current=${href === next?.href ? 'step' : nothing} href=${href}>
        ${state === 'done' ? html`<b role="img" aria-label=${words.solved}>${icon(icons.check)}</b>` : html`<b aria-hidden="true">${index + 1}</b>`}
        <span>${title} ${note ? html`<small>${note}</small>` : nothing}</span>
      </a></li>`;
    });
  const drills = html`<section class="site-card" id="drills">
    <div class="card-title"><h2>${namesIn(site.language)['incident-v2']}</h2>${statusBadge(site, 'incident-v2', completion)}</div>
    <p class="note">${words.drills.lead}</p>
    <ol class="exercises">${itemsOf(tasksOf(site, 'incident-v2', completion))}</ol>
  </section>`;
  const card = ({ id, name, description }: PracticeSet) => {
    const tasks = tasksOf(site, id, completion);
    const items = itemsOf(allTasksOf(site, id, completion));
    const further = items.splice(tasks.length);
    return html`<section class="site-card" id=${id}>
      <div class="card-title"><h3>${name}</h3>${statusBadge(site, id, completion)}</div>
      <p class="note">${description}</p>
      <ol class="exercises">${items}</ol>
      ${further.length > 0 ? html`<details><summary>${words.moreCases(further.length)}</summary><ol class="exercises">${further}</ol></details>` : nothing}
    </section>`;
  };
  const chapter = ({ id, label, title }: Part) =>
    id === 'project' ? nothing : html`<h2>${label}: ${title}</h2>${practiceSetsOf(site, id).map(card)}`;
  const verb = completion && countSolved(exercisesOf(site, completion)) > 0 ? words.continue : words.start;
  const finished = exercisesOf(site, completion).every(({ isSolved }) => isSolved) ? words.allSolved : words.allAnswered;
  const summary = next ? html`<a class="button primary" href=${next.href}>${verb}: ${next.title}</a>` : html`<b>${finished}</b>`;
  return html`<div class="summary">${completion ? summary : nothing}${progressMeter(site, completion)}</div>
    ${ungraded.some((lab) => site.labs.includes(lab)) ? html`<p class="note">${words.ungraded}</p>` : nothing}
    ${site.labs.includes('incident-v2') ? drills : nothing}
    ${partsOf(site).map(chapter)}
    ${transfer}`;
}
