// Connects a teaching page to the course after its first screen: finds its stop, sets where it leads, and records the visit.
import { render } from 'lit';
import type { SiteContext } from '../../site/context.ts';
import { nextPageOf, partOf, positionIn, stopAt } from '../../site/course.ts';
import footerStyles from '../../site/footer.css?inline';
import { footer } from '../../site/footer.ts';
import { onForward, setNextPage } from '../../site/forward-bar.ts';
import type { Stop } from '../../site/path.ts';
import { isExerciseSet } from '../../site/registry.ts';
import { recordPosition, recordVisit } from '../../site/visits.ts';
import type { DlqLab } from '../element/dlq-lab.ts';

export class CourseNavigation {
  readonly #bottom: HTMLElement;
  readonly #lab: DlqLab | null;
  readonly #openingLink: string;
  /** The lab's last entry. A run that the learner has changed may have none, and is still at the same stop. */
  #entry: string | undefined;
  #stop: Stop | undefined;
  /** A page that was opened off the path, or as a whole exercise set, keeps its own order even through an entry that is a stop. */
  #isBrowsing: boolean | undefined;

  constructor(bottom: HTMLElement, lab: DlqLab | null, openingLink: string, redraw: () => void) {
    this.#bottom = bottom;
    this.#lab = lab;
    this.#openingLink = openingLink;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(footerStyles);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    bottom.replaceChildren();
    onForward('next-page', () => this.#stop && recordVisit(this.#stop.id));
    if (!lab) return;
    lab.onEntry = redraw;
    onForward('next-entry', () => scrollTo(0, 0));
    const rejoinPath = (): void => {
      this.#isBrowsing = false;
      scrollTo(0, 0);
      redraw();
    };
    addEventListener('hashchange', rejoinPath);
    // Browsing can end at the learner's own stop, where the address does not change.
    onForward('next-page', () => lab.nextPage && new URL(lab.nextPage.href, location.href).href === location.href && rejoinPath());
  }

  /** Returns the header's line about the position. The main lab keeps the site's tagline. */
  show(site: SiteContext): string | undefined {
    const stop = this.#locate(site);
    const next = nextPageOf(site, stop, this.#entry);
    if (this.#lab) this.#lab.nextPage = next;
    else setNextPage(next);
    render(footer(site, stop), this.#bottom);
    const part = stop && partOf(site, stop);
    return part && stop.id !== 'lifecycle' ? `${positionIn(site, part, stop)} · ${part.title}` : undefined;
  }

  #locate(site: SiteContext): Stop | undefined {
    this.#entry = this.#lab?.entry ?? this.#entry;
    const found = stopAt(site, this.#entry);
    if (this.#entry) this.#isBrowsing ??= !found || (isExerciseSet(site.current) && !this.#openingLink);
    const stop = this.#isBrowsing ? undefined : found;
    // Neither the home page nor a link to a state, which starts with its format version, says where the learner is.
    const isLookup = stop?.id === 'lifecycle' || (!this.#stop && /^\d/.test(this.#openingLink));
    if (stop && stop.id !== this.#stop?.id && !isLookup) recordPosition(stop.id);
    this.#stop = stop;
    return stop;
  }
}
