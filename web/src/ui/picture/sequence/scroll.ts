// Fits a run that is longer than its picture: the picture scrolls to the row that matters now, or grows in a host page.
import { noChange } from 'lit';
import { AsyncDirective, directive, type ElementPart } from 'lit/async-directive.js';
import type { LabElement } from '../../lab.ts';
import { hostsOf } from '../../shell/stop-layout.ts';

/** In pixels, by which a row may cross an edge. */
const TOLERANCE = 3;

const bottomOf = (row: HTMLElement): number => row.offsetTop + row.offsetHeight;

/** Shows the marked row and the first payment, which is pinned to the top if it is too far away. A row on an edge is hidden. */
function fitRows(scroller: HTMLElement, rows: HTMLElement[]): void {
  const { clientHeight } = scroller;
  const marked = rows.find((row) => row.hasAttribute('data-marked'));
  const payment = rows.find((row) => row.querySelector('[data-kind=coin]:not([data-state])'));
  const last = Math.max(...[marked, payment].map((row) => (row ? bottomOf(row) + TOLERANCE : 0)));
  scroller.scrollTop = last - clientHeight;
  let top = scroller.scrollTop;
  const bottom = top + clientHeight;
  const pinned = payment && marked && payment.offsetTop < top - TOLERANCE && 3 * payment.offsetHeight < clientHeight ? payment : undefined;
  if (pinned) {
    pinned.dataset['fitted'] = 'pinned';
    pinned.style.setProperty('--pin', `${top - pinned.offsetTop}px`);
    top += pinned.offsetHeight + 2 * TOLERANCE;
  }
  for (const row of rows.filter((it) => it !== pinned && it !== marked))
    if (row.offsetTop < top - TOLERANCE || bottomOf(row) > bottom + TOLERANCE) row.dataset['fitted'] = 'hidden';
}

/** How many steps of a scrolled run are out of view above it. */
export function stepsAbove(scroller: HTMLElement): number {
  const steps = [...scroller.querySelectorAll<HTMLElement>('.seq-step:not([data-fitted=pinned])')];
  const isInView = (row: HTMLElement): boolean => row.offsetTop >= scroller.scrollTop - TOLERANCE && !row.hasAttribute('data-fitted');
  return Math.max(0, steps.findIndex(isInView));
}

/** Makes the card high enough for every row, so that a swipe on it scrolls the host page. */
function growCard(scroller: HTMLElement, grows: boolean): void {
  const style = scroller.closest<HTMLElement>('.sequence-card')?.style;
  style?.removeProperty('--overflow');
  if (grows) style?.setProperty('--overflow', `${scroller.scrollHeight - scroller.clientHeight}px`);
}

class ScrollToMarked extends AsyncDirective {
  #scroller!: HTMLElement;
  #grows = false;
  #position: string | undefined;
  #scrollTop = 0;
  /** It reports a new observation too, once the layout is known. */
  readonly #observer = new ResizeObserver(() => this.#scroll());

  render(_position: string, _isWhole: boolean): typeof noChange {
    return noChange;
  }

  override update({ element, options }: ElementPart, [position, isWhole]: [string, boolean]): typeof noChange {
    this.#scroller = element as HTMLElement;
    if (position === this.#position) return noChange;
    const lab = hostsOf(options?.host).at(-1) as LabElement | undefined;
    const grew = this.#grows;
    this.#grows = isWhole && !lab?.layout && lab?.kind !== 'exercises';
    if (this.#grows || grew) queueMicrotask(this.#grow);
    this.reconnected();
    this.#position = position;
    return noChange;
  }

  protected override disconnected(): void {
    this.#observer.disconnect();
  }

  protected override reconnected(): void {
    this.#observer.disconnect();
    this.#observer.observe(this.#scroller);
  }

  readonly #grow = (): void => growCard(this.#scroller, this.#grows);

  /** Undoes the fitting of the rows. */
  #showAll(): void {
    for (const row of this.#scroller.querySelectorAll('[data-fitted]')) row.removeAttribute('data-fitted');
  }

  #scroll(): void {
    const scroller = this.#scroller;
    // A size that changes in an observer's callback is reported as an error.
    if (this.#grows) requestAnimationFrame(this.#grow);
    // Only what scrolls needs the keyboard's focus.
    if (scroller.scrollHeight > scroller.clientHeight + 1) scroller.tabIndex = 0;
    else scroller.removeAttribute('tabindex');
    const rows = [...scroller.querySelectorAll<HTMLElement>('.seq-step:not([data-pending]), .seq-attempt')];
    this.#showAll();
    fitRows(scroller, rows);
    this.#scrollTop = scroller.scrollTop;
    scroller.addEventListener('scroll', this.#onScroll);
  }

  readonly #onScroll = (): void => {
    if (this.#scroller.scrollTop !== this.#scrollTop) this.#showAll();
  };
}

/**
 * Shows the row with `data-marked` whenever `position` or the element's size changes. Only a run that `isWhole` can grow, and not in an
 * exercise: one that gains a row with each press would move its buttons.
 */
export const scrollToMarked = directive(ScrollToMarked);
