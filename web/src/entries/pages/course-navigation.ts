// Connects a teaching page to the course after its first screen: finds its stop, sets where it leads, and records the visit.

import { FIRST_CASE } from '../../labs/lifecycle/navigation/menu.ts';
import { COURSE } from '../../labs/lifecycle/scenario/link.ts';
import { arriveAt } from '../../site/arrival.ts';
import type { SiteContext } from '../../site/context.ts';
import { type Link, stopAt } from '../../site/course.ts';
import { migratePosition } from '../../site/earlier-position.ts';
import { onForward, setNextPage } from '../../site/forward-bar.ts';
import { nextPageOf, positionOf } from '../../site/pager.ts';
import type { Stop } from '../../site/path.ts';
import { isExerciseSet } from '../../site/registry.ts';
import { resumeStop } from '../../site/resume.ts';
import { isStarted, unverifiedCompletion } from '../../site/status.ts';
import type { Position } from '../../site/stop-bar.ts';
import { stopWindow } from '../../site/stop-window.ts';
import { navigationTexts } from '../../site/text/navigation.ts';
import { recordVisit } from '../../site/visits.ts';
import { restartForNextStudent } from '../../ui/next-student.ts';
import type { DlqLab } from '../element/dlq-lab.ts';

export class CourseNavigation {
  readonly #lab: DlqLab | null;
  readonly #openingLink: string;
  /** The lab's last entry. A run that the learner has changed may have none, and is still at the same stop. */
  #entry: string | undefined;
  #stop: Stop | undefined;
  /** A page that was opened off the path, or as a whole exercise set, keeps its own order even through an entry that is a stop. */
  #isBrowsing: boolean | undefined;

  constructor(lab: DlqLab | null, openingLink: string, redraw: () => void) {
    restartForNextStudent();
    this.#lab = lab;
    this.#openingLink = openingLink;
    onForward('next-page', () => this.#stop && !this.#stop.decisions && recordVisit(this.#stop.id));
    if (!lab) return;
    lab.onEntry = redraw;
    onForward('next-entry', () => stopWindow.showStart());
    const rejoinPath = (): void => {
      this.#isBrowsing = false;
      stopWindow.showStart();
      redraw();
    };
    addEventListener('hashchange', rejoinPath);
    // Browsing can end at the learner's own stop, where the address does not change.
    onForward('next-page', () => lab.nextPage && new URL(lab.nextPage.href, location.href).href === location.href && rejoinPath());
  }

  show(site: SiteContext): Position {
    const stop = this.#locate(site);
    migratePosition(site);
    const next = nextPageOf(site, stop, this.#entry);
    if (this.#lab) this.#lab.nextPage = next;
    else setNextPage(next);
    if (site.current === 'lifecycle') stopWindow.setResume(this.#resumeLink(site));
    return positionOf(site, stop);
  }

  /** The home page's offer to a returning learner, while it shows the first case. */
  #resumeLink(site: SiteContext): Link | undefined {
    // The first screen writes its link into the address, so a bookmark or a restored tab has it.
    const isHome = ['', COURSE].includes(this.#openingLink) && this.#lab?.entry === FIRST_CASE;
    const completion = unverifiedCompletion();
    const stop = isHome ? resumeStop(site, completion) : undefined;
    if (!stop) return undefined;
    const isHere = stop.id === 'lifecycle' && !isStarted(stop, completion);
    return isHere ? undefined : { href: stop.href, name: `${navigationTexts[site.language].continue}: ${stop.name}` };
  }

  #locate(site: SiteContext): Stop | undefined {
    this.#entry = this.#lab?.entry ?? this.#entry;
    const found = stopAt(site, this.#entry);
    if (this.#entry) this.#isBrowsing ??= !found || (isExerciseSet(site.current) && !this.#openingLink);
    const stop = this.#isBrowsing ? undefined : found;
    // Neither the home page nor a link to a state, which starts with its format version, says where the learner is.
    const isLookup = stop?.id === 'lifecycle' || (!this.#stop && /^\d/.test(this.#openingLink));
    if (stop && stop.id !== this.#stop?.id && !isLookup) arriveAt(stop.id);
    this.#stop = stop;
    return stop;
  }
}
