// The Learn page: the map or, by its fragment, a chapter's ending, the review and the finish, the checklist or the glossary.
import { html, nothing } from 'lit';
import { arriveAt } from './arrival.ts';
import { checklist } from './checklist.ts';
import type { SiteContext } from './context.ts';
import { type Part, partsOf, stopAt } from './course.ts';
import { BreakNote } from './endings/break.ts';
import { endingScreen } from './endings/ending.ts';
import { setPanel } from './forward-bar.ts';
import { termList } from './glossary.ts';
import { CourseMap } from './map/map.ts';
import { positionOf } from './pager.ts';
import { isChapter } from './path.ts';
import { ReviewRound } from './review/round.ts';
import { plainScreen, type Screen } from './screen.ts';
import type { Completion } from './status.ts';
import { courseTexts } from './text/course.ts';

function glossary(site: SiteContext): Screen {
  const words = courseTexts[site.language];
  const card = ({ id, title }: Part) =>
    isChapter(id) ? html`<section class="site-card"><h2>${title}</h2>${termList(site, id)}</section>` : nothing;
  return plainScreen(words.glossary, html`${partsOf(site).map(card)}<a class="button" href=${site.href('learn')}>${words.contents}</a>`);
}

export class LearnPage {
  readonly #redraw: () => void;
  readonly #map: CourseMap;
  #review: ReviewRound | undefined;
  #breakNote: BreakNote;

  constructor(redraw: () => void) {
    this.#redraw = redraw;
    this.#map = new CourseMap(redraw);
    this.#breakNote = new BreakNote(redraw);
  }

  /** Call it when the fragment has changed. The review is a stop of the course. */
  enter(site: SiteContext, fragment: string): void {
    const stop = stopAt(site, fragment);
    this.#review = stop && new ReviewRound(fragment === 'missed', this.#redraw);
    arriveAt(stop?.id);
    this.#breakNote = new BreakNote(this.#redraw);
  }

  /** Undefined unless the review has a question to show. */
  #question(site: SiteContext, fragment: string): Screen | undefined {
    const card = this.#review?.card(site);
    if (!card) return undefined;
    const dock = this.#review?.dock(site);
    setPanel(dock, { isAsking: Boolean(dock?.controls?.due) });
    const content = html`<div class="picture" translate="no"><div class="overview">${card}</div></div><dlq-panel></dlq-panel>`;
    return { layout: 'stop', content, position: positionOf(site, stopAt(site, fragment)) };
  }

  render(site: SiteContext, fragment: string, completion: Completion | undefined, error: unknown): Screen {
    if (fragment === 'glossary') return glossary(site);
    if (fragment === 'checklist')
      return plainScreen(courseTexts[site.language].checklist, html`<div class="site-card">${checklist(site, this.#redraw)}</div>`);
    const ended = partsOf(site).find(({ id }) => (this.#review ? id === 'project' : isChapter(id) && fragment === `${id}-recap`));
    if (ended) return this.#question(site, fragment) ?? endingScreen(site, ended, completion, error, this.#breakNote);
    return { layout: 'overview map', content: this.#map.render(site, completion, error) };
  }
}
