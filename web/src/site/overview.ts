// Runs an overview page (Learn, Practice, Tools or Teach): holds its state, loads its verifiers and renders it.
import { html, nothing, render, type TemplateResult } from 'lit';
import { track } from '../core/pending-work.ts';
import { type Completion, readCompletion, verifyCodes } from './completion.ts';
import type { SiteContext } from './context.ts';
import { exerciseSetsOf, nextPageOf, stopAt } from './course.ts';
import { migratePosition } from './earlier-position.ts';
import { setForward, setNextPage } from './forward-bar.ts';
import { courseEnd, learnPage, learnView } from './learn.ts';
import { positionOf } from './pager.ts';
import type { Stop } from './path.ts';
import { practicePage } from './practice.ts';
import { ReviewRound } from './review/round.ts';
import type { Position } from './stop-bar.ts';
import { stopWindow } from './stop-window.ts';
import { isOverview, type Overview, order } from './structure.ts';
import { usesEarlierDrills } from './teach/earlier-drills.ts';
import { loadGradebook, type TeachActions, type TeachState, teachPage } from './teach.ts';
import { headerTexts } from './text/header.ts';
import { overviewTexts } from './text/overview.ts';
import { toolsPage } from './toolbox.ts';
import { TransferPanel } from './transfer/panel.ts';
import { recordPosition } from './visits.ts';

type OnStop = (position: Position | undefined) => void;

const showTarget = (): void => document.getElementById(location.hash.slice(1))?.scrollIntoView();

class OverviewPage implements TeachActions {
  readonly #main: HTMLElement;
  readonly #page: Overview;
  readonly #onStop: OnStop;
  readonly #teach: TeachState = { codes: '', drill: 'payments-v2', variant: '', offersEarlierDrills: usesEarlierDrills() };
  readonly #transfer = new TransferPanel({
    redraw: () => this.show(),
    refresh: () => this.#refresh(),
  });
  #site: SiteContext;
  #completion: Completion | undefined;
  #review: ReviewRound | undefined;
  #error = '';

  constructor(main: HTMLElement, page: Overview, site: SiteContext, onStop: OnStop) {
    this.#onStop = onStop;
    this.#main = main;
    this.#page = page;
    this.#site = site;
    main.replaceChildren();
    this.#enter();
    this.show(site);
    showTarget();
    if (page === 'learn') addEventListener('hashchange', this.#navigate);
    // The gradebook moves the cards below it.
    if (page === 'teach') void this.#run(() => loadGradebook(site).then(showTarget));
    if (page === 'practice') this.#transfer.watchAddress();
    if (page === 'learn' || page === 'practice') {
      this.#refresh();
      // Exercises get solved in another tab, or before the Back button restores this page.
      addEventListener('storage', this.#refresh);
      addEventListener('pageshow', ({ persisted }) => persisted && this.#refresh());
    }
  }

  readonly update = (change: Partial<TeachState>): void => {
    Object.assign(this.#teach, change);
    this.show();
  };

  readonly verify = (): void => {
    const { codes } = this.#teach;
    void this.#run(async () => {
      const rows = await verifyCodes(exerciseSetsOf(this.#site), codes);
      if (codes === this.#teach.codes) this.#teach.rows = rows;
    });
  };

  readonly #navigate = (): void => {
    this.#enter();
    this.show();
    const chapter = document.getElementById(location.hash.slice(1));
    (chapter ?? document).querySelector<HTMLElement>('h1, h2')?.focus({ preventScroll: true });
    if (chapter) chapter.scrollIntoView();
    else stopWindow.showStart();
  };

  /** The review is a stop of the course. */
  get #stop(): Stop | undefined {
    return stopAt(this.#site, location.hash.slice(1));
  }

  #enter(): void {
    const stop = this.#stop;
    this.#review = stop && new ReviewRound(location.hash === '#missed', () => this.show());
    if (stop) recordPosition(stop.id);
  }

  readonly #refresh = (): void => {
    void this.#run(async () => {
      this.#completion = await readCompletion(exerciseSetsOf(this.#site));
      await migratePosition(this.#site, this.#completion);
    });
  };

  async #run(task: () => Promise<unknown>): Promise<void> {
    this.#main.setAttribute('aria-busy', 'true');
    try {
      await track(task());
      this.#error = '';
    } catch (error) {
      this.#error = String(error);
    }
    this.show();
    this.#main.removeAttribute('aria-busy');
  }

  show(site = this.#site): void {
    this.#site = site;
    const words = overviewTexts[site.language];
    const handIn = () => this.#transfer.render(site, this.#completion);
    const content: Record<Overview, () => TemplateResult> = {
      learn: () => learnPage(site, this.#completion),
      practice: () => practicePage(site, this.#completion, handIn()),
      tools: () => toolsPage(site),
      teach: () => teachPage(site, this.#teach, this),
    };
    const view = this.#page === 'learn' ? learnView(site, location.hash.slice(1), this.#completion, () => this.show()) : undefined;
    const retry = this.#page === 'teach' ? nothing : html`<button @click=${this.#refresh}>${words.retry}</button>`;
    const error = this.#error
      ? html`<p class="site-card" role="alert">${words.verifierFailed} <code>${this.#error}</code> ${retry}</p>`
      : nothing;
    const lead = view?.lead ?? (site.labs.length < order.length ? words.singleFile : words.leads[this.#page]);
    const body = this.#review
      ? html`${error}${courseEnd(site, this.#completion, () => this.show(), this.#review.card(site), handIn())}`
      : html`<p class="lead">${lead}</p>${error}${view?.content ?? content[this.#page]()}`;
    const stop = this.#stop;
    this.#main.className = stop ? 'stop' : 'overview';
    render(
      stop
        ? html`<div class="picture"><div class="overview">${body}</div></div><dlq-panel></dlq-panel>`
        : html`<h1 tabindex="-1">${view?.title ?? headerTexts[site.language].sections[this.#page]}</h1>${body}`,
      this.#main,
    );
    if (this.#page !== 'learn') return;
    this.#onStop(stop && positionOf(site, stop));
    setNextPage(stop && nextPageOf(site, stop));
    const dock = this.#review?.dock(site);
    setForward(dock?.controls?.forward, dock, dock?.controls?.due);
  }
}

/** Returns the function that renders the current page, if it is an overview. */
export function overviewRenderer(): (site: SiteContext, onStop: OnStop) => void {
  let page: OverviewPage | undefined;
  return (site, onStop) => {
    const main = document.querySelector('main');
    if (page) page.show(site);
    else if (main && isOverview(site.current)) page = new OverviewPage(main, site.current, site, onStop);
  };
}
