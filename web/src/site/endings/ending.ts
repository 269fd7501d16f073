// A chapter's ending, or the finish of the course: what is done, the shop with its rules, and the way on.
import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { AGENT } from '../../labs/lifecycle/navigation/menu.ts';
import { cast } from '../../ui/picture/cast.ts';
import { assigned, courseExercises } from '../assigned.ts';
import { exercisesOf } from '../completion.ts';
import type { SiteContext } from '../context.ts';
import { coursePath, handInOf, type Link, type Part, partsOf } from '../course.ts';
import { mapTexts } from '../map/words.en.ts';
import { endingPosition } from '../pager.ts';
import { lessonExercises, minutesOf } from '../path.ts';
import { firstOpenOf, resumable } from '../resume.ts';
import { misses, score } from '../review/answers.ts';
import { questions } from '../review/questions.ts';
import { courseScore, hasEveryMark } from '../score.ts';
import { type Screen, splitScreen, textLink } from '../screen.ts';
import { type Completion, gradedAt, openStops, type Status, unverifiedCompletion } from '../status.ts';
import { type ChapterId, chapters, tools } from '../structure.ts';
import { navigationTexts } from '../text/navigation.ts';
import { overviewTexts } from '../text/overview.ts';
import type { BreakNote } from './break.ts';
import type { EndingId } from './pins.ts';
import { pinnedShop } from './shop.ts';
import { endingsTexts } from './words.en.ts';

/** A longer list of what remains is folded. */
const MAX_SHOWN_LINKS = 3;

type Ways = Record<'actions' | 'later', unknown>;

function bonusLink(site: SiteContext, completion: Completion | undefined): TemplateResult | typeof nothing {
  const bonus = partsOf(site).find(({ id }) => id === 'bonus');
  const open = bonus && completion ? openStops(bonus.stops, completion) : [];
  if (!bonus || !open[0]) return nothing;
  return html`<a class="bonus" href=${open[0].href}>
      ${cast('agent', 26)}<b>${bonus.label}: ${bonus.title}</b><small>${overviewTexts[site.language].minutes(minutesOf(open))}</small>
    </a>`;
}

/** The agent's mode, and the rubric's exercises that the lesson does not have. */
function firstChapterLinks(site: SiteContext): Link[] {
  const words = endingsTexts[site.language];
  const exercises = exercisesOf(site, undefined).filter(({ name }) => assigned.rubric.includes(name) && !lessonExercises.includes(name));
  return [
    { name: words.agent, href: `${site.href('lifecycle')}#${AGENT}` },
    ...exercises.map(({ title, href }) => ({ name: `${words.exercise}: ${title}`, href })),
  ];
}

function chapterWays(site: SiteContext, id: ChapterId, completion: Completion | undefined, breakNote: BreakNote): Ways {
  const { language } = site;
  const words = endingsTexts[language];
  const parts = partsOf(site);
  // The final project follows every chapter, in every build.
  const { title, stops } = parts[parts.findIndex((part) => part.id === id) + 1] as Part;
  const next = firstOpenOf(site, completion ?? unverifiedCompletion(), stops);
  const name = next?.id === stops[0]?.id ? `${title} · ${overviewTexts[language].minutes(minutesOf(stops))}` : next?.name;
  const bonus = parts
    .filter((it) => it.id === 'bonus' && id === 'idempotency')
    .map((it) => ({ name: it.label, href: `${site.href('learn')}#${it.id}` }));
  const links = [
    ...(id === 'dlq' ? firstChapterLinks(site) : []),
    { name: words.practice, href: `${site.href('practice')}#${id}` },
    handInOf(site),
  ];
  return {
    actions: html`${hasEveryMark(site) ? html`<p class="so-far">${completion && courseScore(site, completion, words.soFar)}</p>` : nothing}
      <p>${words.onward[id]}</p>
      <div class="buttons"><a class="button primary" data-forward data-action="next-page" href=${next?.href}>${navigationTexts[language].next}: ${name}</a></div>
      ${breakNote.render(site, completion, [...bonus, handInOf(site)].map(textLink))}`,
    later: [id === 'idempotency' ? bonusLink(site, completion) : nothing, links.map(textLink)],
  };
}

function finishWays(site: SiteContext, completion: Completion | undefined): Ways {
  const words = endingsTexts[site.language];
  const missed = misses().length;
  const hasTools = tools.some((tool) => site.labs.includes(tool));
  return {
    actions: html`<p class="total">${completion && courseScore(site, completion, mapTexts[site.language].marks)}</p>
      <p class="review-score">${words.score(score(), questions.length)} ${missed > 0 ? textLink({ name: words.missed(missed), href: `${site.href('learn')}#missed` }) : nothing}</p>
      <div class="buttons">
        <a class="button primary" data-forward data-action="next-page" href="${site.href('learn')}#checklist">${words.checklist}</a>
        <a class="button" href=${handInOf(site).href}>${words.handIn}</a>
      </div>`,
    later: [bonusLink(site, completion), hasTools ? textLink({ name: words.tools, href: site.href('tools') }) : nothing],
  };
}

/** A chapter lists its drills that were passed only on a replay, and the finish every mark that is missing. */
function unmarkedLinks(site: SiteContext, { id, stops }: Part, completion: Completion): Link[] {
  const graded = id === 'project' ? courseExercises : stops.flatMap(gradedAt);
  const isListed = (status: Status) => status === 'done' || (status === 'open' && id === 'project');
  return exercisesOf(site, completion)
    .filter(({ name, status }) => graded.includes(name) && isListed(status))
    .map(({ title, href }) => ({ name: title, href }));
}

function remaining(label: string, links: Link[], counted: (count: number) => string): TemplateResult | typeof nothing {
  if (links.length === 0) return nothing;
  if (links.length <= MAX_SHOWN_LINKS) return html`<p class="remaining"><b class="no-mark">${label}:</b> ${links.map(textLink)}</p>`;
  return html`<details class="remaining">
    <summary class="no-mark">${label}: ${counted(links.length)}</summary><p>${links.map(textLink)}</p>
  </details>`;
}

export function endingScreen(
  site: SiteContext,
  part: Part,
  completion: Completion | undefined,
  error: unknown,
  breakNote: BreakNote,
): Screen {
  const { language } = site;
  const [words, id] = [endingsTexts[language], part.id as EndingId];
  // Verification can only add to what remains, so the list need not wait for it, and push the button away later.
  const atBest = completion ?? unverifiedCompletion();
  const open = openStops(id === 'project' ? coursePath(site) : part.stops, atBest);
  // The finish has the graded ones in its list of missing marks.
  const listed = open.filter((stop) => id !== 'project' || gradedAt(stop).length === 0);
  const links = listed.map((stop) => ({ ...resumable(stop), name: gradedAt(stop).length > 0 ? words.graded(stop.name) : stop.name }));
  const isDone = completion && open.length === 0;
  const done = `✓ ${id === 'project' ? mapTexts[language].finished : words.done(part.label, Object.keys(chapters).length)}`;
  const heading = html`${open.length > 0 ? nothing : html`<p class="done solved">${isDone ? done : nothing}</p>`}
    <h2 tabindex="-1">${open.length > 0 && id !== 'project' ? part.title : words.titles[id]}</h2>
    ${remaining(words.open, links, words.stops)}${remaining(overviewTexts[language].noMark, unmarkedLinks(site, part, atBest), words.exercises)}`;
  const ways = id === 'project' ? finishWays(site, completion) : chapterWays(site, id, completion, breakNote);
  return {
    layout: `overview split ending ${isDone ? 'complete' : ''}`,
    // A new drawing for each ending, so that its pins appear again.
    content: keyed(id, splitScreen({ heading, stage: [error, pinnedShop(site, id)], ...ways })),
    position: endingPosition(site, part, isDone ? done : navigationTexts[language].ending(part.label), completion),
  };
}
