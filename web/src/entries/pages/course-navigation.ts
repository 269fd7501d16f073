// Connects a page to the course after its first screen: renders the footer, gives the lab its Next, and records the visit.
import { render } from 'lit';
import type { SiteContext } from '../../site/context.ts';
import { chapterOf, positionIn, projectPosition } from '../../site/course.ts';
import footerStyles from '../../site/footer.css?inline';
import { footer, pagerLinks } from '../../site/footer.ts';
import { type Destination, isProjectStep, type PageName } from '../../site/structure.ts';
import { recordAnsweredCase, recordVisit } from '../../site/visits.ts';
import type { Step } from '../../ui/lab.ts';
import type { DlqLab } from '../element/dlq-lab.ts';

/** A link to a lab's state starts with its format version. */
const isStateLink = (link: string): boolean => /^\d/.test(link);

const isAssignmentLink = (link: string): boolean => /^$|^([12]\.code\.)?state-machine(\.|$)/.test(link);

/** A drill's link is `DRILL` or `DRILL-VARIANT`, alone or as the last field of a run. */
const drillOf = (link: string): string => link.replace(/^.*\.|-\d+$/g, '');

export class CourseNavigation {
  readonly #bottom: HTMLElement;
  readonly #page: PageName;
  readonly #lab: DlqLab | null;
  /** A page opened at a state, as from the glossary, is a look-up and does not move the learner's position. */
  readonly #isLookup: boolean;
  #link = location.hash.slice(1);
  #shown: Destination | undefined;

  constructor(bottom: HTMLElement, page: PageName, lab: DlqLab | null, openingLink: string, redraw: () => void) {
    this.#bottom = bottom;
    this.#page = page;
    this.#lab = lab;
    // Reloading a drill opens it at its own run.
    this.#isLookup = page !== 'incident' && isStateLink(openingLink);
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(footerStyles);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    bottom.replaceChildren();
    if (page === 'code' || page === 'incident') {
      lab?.addEventListener('dlq-lab-link', (event) => {
        const { link } = (event as CustomEvent<{ link: string }>).detail;
        // A run that is too long for a link is still the same drill.
        if (!link && page === 'incident') return;
        const before = this.current;
        this.#link = link;
        if (page === 'code' || this.current !== before) redraw();
      });
    }
    if (page === 'cases') lab?.addEventListener('dlq-lab-step', (event) => recordAnsweredCase((event as CustomEvent<Step>).detail.link));
  }

  /** The main lab's page also has the tour, the code editor has a step in each of two chapters, and each drill is a step. */
  get current(): Destination {
    if (this.#lab?.isTouring) return 'tour';
    const drill = drillOf(this.#link);
    if (this.#page === 'incident' && isProjectStep(drill)) return drill;
    return this.#page === 'code' && !isAssignmentLink(this.#link) ? 'handlers' : this.#page;
  }

  /** The header's line about the chapter. The main lab keeps the site's tagline. */
  caption(site: SiteContext): string | undefined {
    const { current } = site;
    if (isProjectStep(current)) return projectPosition(site, current);
    const chapter = chapterOf(site, current);
    if (!chapter || this.#page === 'lifecycle') return undefined;
    return `${positionIn(site, chapter, current)} · ${chapter.title}`;
  }

  show(site: SiteContext): void {
    const { current } = site;
    const links = pagerLinks(site, current);
    render(footer(site), this.#bottom);
    if (links && current !== this.#shown) {
      // Every visit to the site can start at the main lab, so it says nothing about where the learner is.
      recordVisit(current, links.isOnPath && current !== 'lifecycle' && (current === 'tour' || !this.#isLookup));
    }
    if (this.#page === 'lifecycle' && current !== (this.#shown ?? this.#page)) scrollTo(0, 0);
    // Previous and Next between two drills stay on this page.
    if (this.#page === 'incident' && current !== (this.#shown ?? current)) scrollTo(0, 0);
    this.#shown = current;
    const next = links?.primary;
    if (this.#lab && next?.page)
      this.#lab.nextPage = { label: `${next.caption}: ${next.page.name}`, href: next.page.href, isOnPath: false };
  }
}
