// Scrolls a run that is longer than its picture to the row that matters now.
import { noChange } from 'lit';
import { AsyncDirective, directive, type ElementPart } from 'lit/async-directive.js';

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

class ScrollToMarked extends AsyncDirective {
  #scroller: HTMLElement | undefined;
  #position: string | undefined;
  #scrollTop = 0;
  /** Undoes the fitting, once the learner scrolls. */
  #showAll = (): void => {};
  /** It reports a new observation too, once the layout is known. */
  readonly #observer = new ResizeObserver(() => this.#scroll());

  render(_position: string): typeof noChange {
    return noChange;
  }

  override update({ element }: ElementPart, [position]: [string]): typeof noChange {
    this.#scroller = element as HTMLElement;
    if (position !== this.#position) this.reconnected();
    this.#position = position;
    return noChange;
  }

  protected override disconnected(): void {
    this.#observer.disconnect();
  }

  protected override reconnected(): void {
    this.#observer.disconnect();
    if (this.#scroller) this.#observer.observe(this.#scroller);
  }

  #scroll(): void {
    const scroller = this.#scroller as HTMLElement;
    // Only what scrolls needs the keyboard's focus.
    if (scroller.scrollHeight > scroller.clientHeight + 1) scroller.tabIndex = 0;
    else scroller.removeAttribute('tabindex');
    const rows = [...scroller.querySelectorAll<HTMLElement>('.seq-step:not([data-pending]), .seq-attempt')];
    this.#showAll = () => {
      for (const row of rows) row.removeAttribute('data-fitted');
    };
    this.#showAll();
    fitRows(scroller, rows);
    this.#scrollTop = scroller.scrollTop;
    scroller.addEventListener('scroll', this.#onScroll);
  }

  readonly #onScroll = (): void => {
    if (this.#scroller?.scrollTop !== this.#scrollTop) this.#showAll();
  };
}

/** Shows the row with `data-marked` whenever `position` or the element's size changes. */
export const scrollToMarked = directive(ScrollToMarked);
