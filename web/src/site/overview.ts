// Runs an overview page (Learn, Practice, Tools or Teach): holds its state, loads its verifiers and renders it.
import { html, nothing, render } from 'lit';
import { track } from '../core/pending-work.ts';
import { neverRestart, restartForNextStudent } from '../ui/next-student.ts';
import { readCompletion } from './completion.ts';
import type { SiteContext } from './context.ts';
import { exerciseSetsOf } from './course.ts';
import { migratePosition } from './earlier-position.ts';
import { HandInScreen, isHandIn } from './hand-in/hand-in-screen.ts';
import { LearnPage } from './learn.ts';
import { practicePage } from './practice.ts';
import { plainScreen, type Screen } from './screen.ts';
import type { Completion } from './status.ts';
import type { Position } from './stop-bar.ts';
import { stopWindow } from './stop-window.ts';
import { isOverview, type Overview, order } from './structure.ts';
import { usesEarlierDrills } from './teach/earlier-drills.ts';
import { loadTeachCards, type TeachActions, type TeachState, teachPage, teachViewAt, withTeachViews } from './teach.ts';
import { headerTexts } from './text/header.ts';
import { overviewTexts } from './text/overview.ts';
import { toolsPage } from './toolbox.ts';
import { verifyList } from './verification.ts';

type OnStop = (position: Position | undefined) => void;

const showTarget = (): void => document.getElementById(location.hash.slice(1))?.scrollIntoView();

class OverviewPage implements TeachActions {
  readonly #main: HTMLElement;
  readonly #page: Overview;
  readonly #onStop: OnStop;
  readonly #teach: TeachState = {
    verification: { list: '', isLongPaste: false },
    drill: 'payments-v2',
    variant: '',
    offersEarlierDrills: usesEarlierDrills(),
  };
  readonly #learn = new LearnPage(() => this.show());
  readonly #handIn = new HandInScreen({
    redraw: () => this.show(),
    refresh: () => this.#refresh(),
  });
  #site: SiteContext;
  #completion: Completion | undefined;
  #error = '';

  constructor(main: HTMLElement, page: Overview, site: SiteContext, onStop: OnStop) {
    this.#onStop = onStop;
    this.#main = main;
    this.#page = page;
    this.#site = site;
    if (page === 'teach') neverRestart();
    else if (page !== 'tools') restartForNextStudent();
    main.replaceChildren();
    this.#learn.enter(this.#site, location.hash.slice(1));
    this.show(site);
    showTarget();
    if (page === 'teach') {
      this.#openTeachView();
      addEventListener('hashchange', this.#openTeachView);
      void this.#run(() => loadTeachCards(site)).then(showTarget);
    }
    if (page === 'practice') this.#handIn.transfer.watchAddress();
    if (page === 'learn' || page === 'practice') {
      this.#refresh();
      addEventListener('hashchange', this.#navigate);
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
    const { verification } = this.#teach;
    void this.#run(async () => {
      // A list that is edited meanwhile is another object, so it does not get this outcome.
      verification.outcome = await verifyList(this.#site, verification.list);
    });
  };

  readonly #openTeachView = (event?: Event): void => {
    const view = teachViewAt(location.hash.slice(1));
    if (view === this.#teach.view) return;
    this.update({ view, hasOpenedGallery: this.#teach.hasOpenedGallery || view === 'embed' });
    scrollTo(0, 0);
    showTarget();
    // The gallery renders in a microtask of its own.
    if (event) queueMicrotask(() => this.#main.querySelector<HTMLElement>('h1:not([hidden] *)')?.focus({ preventScroll: true }));
  };

  readonly #navigate = (): void => {
    this.#learn.enter(this.#site, location.hash.slice(1));
    this.show();
    const chapter = document.getElementById(location.hash.slice(1));
    (chapter ?? this.#main).querySelector<HTMLElement>('h1, h2')?.focus({ preventScroll: true });
    if (chapter) chapter.scrollIntoView();
    else stopWindow.showStart();
  };

  readonly #refresh = (): void => {
    migratePosition(this.#site);
    void this.#run(async () => {
      this.#completion = await readCompletion(exerciseSetsOf(this.#site));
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

  #screen(site: SiteContext): Screen {
    const [page, completion, fragment] = [this.#page, this.#completion, location.hash.slice(1)];
    const words = overviewTexts[site.language];
    // A browser remembers a failed import until the page is loaded again. A teacher would lose what they have pasted.
    const retry = page === 'teach' ? nothing : html`<button @click=${() => location.reload()}>${words.retry}</button>`;
    const error = this.#error
      ? html`<p class="site-card" role="alert">${words.verifierFailed} <code>${this.#error}</code> ${retry}</p>`
      : nothing;
    if (page === 'learn') return this.#learn.render(site, fragment, completion, error);
    if (page === 'practice' && isHandIn(fragment)) return this.#handIn.render(site, completion, error);
    const content = {
      practice: () => practicePage(site, completion),
      tools: () => toolsPage(site),
      teach: () => teachPage(site, this.#teach, this),
    };
    const lead = site.labs.length < order.length ? words.singleFile : words.leads[page];
    const screen = plainScreen({ title: headerTexts[site.language].sections[page], lead }, [error, content[page]()]);
    return page === 'teach' ? withTeachViews(screen, site, this.#teach) : screen;
  }

  show(site = this.#site): void {
    this.#site = site;
    const { layout, content, position } = this.#screen(site);
    this.#main.className = layout;
    render(content, this.#main);
    if (this.#page === 'learn') this.#onStop(position);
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
