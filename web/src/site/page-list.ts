// The lists of Learn and the recaps: a part's stops, and what a chapter offers beside them.
import { html, nothing, type TemplateResult } from 'lit';
import { icon } from '../ui/icon.ts';
import type { Completion } from './completion.ts';
import type { SiteContext } from './context.ts';
import { type CourseStop, coursePath, type Link, linked } from './course.ts';
import { type IconName, icons } from './icons.ts';
import { namesIn } from './lab-names.ts';
import { furtherTopics, path, type Stop } from './path.ts';
import { isStopDone, practiceSetsOf, statusBadge } from './progress.ts';
import { isExerciseSet, isPractice } from './registry.ts';
import { type ChapterId, chapters, type LabName, type Tool } from './structure.ts';
import { navigationTexts } from './text/navigation.ts';
import { overviewTexts } from './text/overview.ts';

/** The tool that applies a chapter to the learner's own system. */
const chapterTools: Record<ChapterId, Tool> = { dlq: 'bench', idempotency: 'settings', streams: 'crontab' };

function iconOf({ page }: Stop): IconName {
  if (page === 'lesson' || page === 'code') return page;
  if (page === 'incident') return 'cases';
  if (page === 'learn') return 'recap';
  return isExerciseSet(page) ? 'exercises' : 'lab';
}

/** `current` is the stop that Continue opens. */
export function stopList(site: SiteContext, stops: CourseStop[], completion: Completion | undefined, current?: Stop): TemplateResult {
  const words = overviewTexts[site.language];
  const ids = coursePath(site).map(({ id }) => id);
  const tile = (stop: CourseStop) => {
    const isDone = isStopDone(site, stop, completion);
    return html`<li class="entry tile ${isDone ? 'done' : ''}" aria-current=${stop.id === current?.id ? 'step' : nothing}>
      ${isDone ? html`<span role="img" aria-label=${words.completed}>${icon(icons.check)}</span>` : icon(icons[iconOf(stop)])}
      <a href=${stop.href} data-number=${ids.indexOf(stop.id) + 1}>${stop.name}</a> <small>${words.minutes(stop.minutes)}</small>
    </li>`;
  };
  return html`<ol class="path">${stops.map(tile)}</ol>`;
}

export function optionalLists(site: SiteContext, chapter: ChapterId, completion: Completion | undefined): TemplateResult {
  const words = navigationTexts[site.language];
  const item = ({ name, href }: Link, badge: unknown = nothing) => html`<li><a href=${href}>${name}</a> ${badge}</li>`;
  const list = (title: string, items: TemplateResult[]) =>
    items.length > 0 ? html`<div class="optional"><h3>${title}</h3><ul>${items}</ul></div>` : nothing;
  const isOptional = (lab: LabName) => site.labs.includes(lab) && !isPractice(lab) && !path[chapter].some(({ page }) => page === lab);
  const labs = [...chapters[chapter], chapterTools[chapter]]
    .filter(isOptional)
    .map((lab) => ({ name: namesIn(site.language)[lab], href: site.href(lab) }));
  const practice = practiceSetsOf(site, chapter).map((set) => item(set, statusBadge(site, set.id, completion)));
  const deeper = [...linked(site, furtherTopics[chapter]), ...labs].map((link) => item(link));
  return html`${list(words.morePractice, practice)}${list(words.deeper, deeper)}`;
}
