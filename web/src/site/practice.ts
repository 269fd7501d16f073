// The Practice page: every exercise by chapter, whether it is solved, and where to continue.
import { html, nothing, type TemplateResult } from 'lit';
import { icon } from '../ui/shell/icon.ts';
import { assigned, courseExercises } from './assigned.ts';
import { exercisesOf } from './completion.ts';
import type { SiteContext } from './context.ts';
import { exerciseSetsOf, handInOf, type Part, partsOf } from './course.ts';
import { namesIn } from './lab-names.ts';
import { isChapter } from './path.ts';
import { allTasksOf, isOffered, type PracticeSet, practiceSetsOf, statusBadge, type Task, tasksOf } from './progress.ts';
import { textLink } from './screen.ts';
import type { Completion } from './status.ts';
import { type LabName, ungraded } from './structure.ts';
import { overviewTexts } from './text/overview.ts';

const TICK = 'M5 12.5l5 5L19 7';

const offeredSets = (site: SiteContext): LabName[] => exerciseSetsOf(site).filter(isOffered);

/** Whether the exercise earns a mark. */
function markOf({ name, isSolved, lacksMark }: Task, words: (typeof overviewTexts)['en']): unknown {
  const kind = courseExercises.includes(name) ? 'course' : assigned.bonus.includes(name) ? 'bonus' : undefined;
  if (!kind) return nothing;
  if (lacksMark) return html`<small class="no-mark">${words.noMark}</small>`;
  return html`<small class="mark">${words.marks[kind][isSolved ? 'earned' : 'open']}</small>`;
}

/** The first open exercise in the order of the sets; what is behind a fold comes last. */
function nextExercise(site: SiteContext, completion: Completion): Task | undefined {
  const ids = offeredSets(site);
  const shown = ids.filter((id) => id !== 'incident').flatMap((id) => tasksOf(site, id, completion));
  const tasks = [...shown, ...ids.flatMap((id) => allTasksOf(site, id, completion))];
  return tasks.find(({ isDone }) => !isDone);
}

export function practicePage(site: SiteContext, completion: Completion | undefined): TemplateResult {
  const words = overviewTexts[site.language];
  const next = completion && nextExercise(site, completion);
  const itemsOf = (tasks: Task[]) =>
    tasks.map((task, index) => {
      const { href, title, isDone, isSolved, pass } = task;
      const state = isSolved || pass === 'own' ? 'done' : isDone ? 'reviewed' : '';
      const note = pass ? words.codePasses[pass] : state === 'reviewed' && words.reviewed;
      return html`<li><a class=${state} aria-current=${href === next?.href ? 'step' : nothing} href=${href}>
        ${state === 'done' ? html`<b role="img" aria-label=${words.solved}>${icon(TICK)}</b>` : html`<b aria-hidden="true">${index + 1}</b>`}
        <span>${title} ${note ? html`<small>${note}</small>` : nothing}${markOf(task, words)}</span>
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
    const [badge, list] = [statusBadge(site, id, completion), html`<p class="note">${description}</p><ol class="exercises">${items}</ol>`];
    if (id === 'incident')
      return html`<details class="site-card" id=${id} ?open=${location.hash === `#${id}`}><summary><b>${name}</b> ${badge}</summary>${list}</details>`;
    return html`<section class="site-card" id=${id}>
      <div class="card-title"><h3>${name}</h3>${badge}</div>
      ${list}
      ${further.length > 0 ? html`<details><summary>${words.moreCases(further.length)}</summary><ol class="exercises">${further}</ol></details>` : nothing}
    </section>`;
  };
  const chapter = ({ id, label, title }: Part) =>
    isChapter(id) ? html`<h2 id=${id}>${label}: ${title}</h2>${practiceSetsOf(site, id).map(card)}` : nothing;
  const credited = exercisesOf(site, completion)
    .filter(({ set }) => isOffered(set))
    .map(({ status }) => status === 'credited');
  const verb = credited.includes(true) ? words.continue : words.start;
  const finished = credited.includes(false) ? words.allAnswered : words.allSolved;
  const summary = next ? html`<a class="button primary" href=${next.href}>${verb}: ${next.title}</a>` : html`<b>${finished}</b>`;
  return html`<div class="summary">${completion ? summary : nothing}${textLink(handInOf(site))}</div>
    ${ungraded.some((lab) => site.labs.includes(lab)) ? html`<p class="note">${words.ungraded}</p>` : nothing}
    ${site.labs.includes('incident-v2') ? drills : nothing}
    ${partsOf(site).map(chapter)}`;
}
