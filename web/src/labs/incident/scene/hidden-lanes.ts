// Counts the lanes that are scrolled out of view, because a phone shows no scrollbar.
import type { LitElement, ReactiveController } from 'lit';

/** A lane that has lost only its border is in view. */
const TOLERANCE_PIXELS = 4;

export class HiddenLanes implements ReactiveController {
  above = 0;
  below = 0;

  readonly #host: LitElement;
  readonly #observer = new ResizeObserver(() => this.#count());

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  /** Observing the list again counts after the next layout, without forcing one. */
  hostUpdated(): void {
    this.#observer.disconnect();
    const list = this.#list();
    if (!list) return;
    this.#observer.observe(list);
    list.addEventListener('scroll', this.#count);
  }

  #list(): Element | null {
    return this.#host.renderRoot.querySelector('.narrow .workspace .groups');
  }

  readonly #count = (): void => {
    const list = this.#list();
    if (!list) return;
    const lanes = [...list.querySelectorAll<HTMLElement>('.group')];
    const room = list.clientHeight - (list.querySelector(':scope > .selection-decisions')?.clientHeight ?? 0);
    const above = lanes.filter((lane) => lane.offsetTop < list.scrollTop - TOLERANCE_PIXELS).length;
    const below = lanes.filter((lane) => lane.offsetTop + lane.offsetHeight > list.scrollTop + room + TOLERANCE_PIXELS).length;
    if (above === this.above && below === this.below) return;
    [this.above, this.below] = [above, below];
    // An update observes the list again, which must not happen while sizes are being reported.
    requestAnimationFrame(() => this.#host.requestUpdate());
  };
}
