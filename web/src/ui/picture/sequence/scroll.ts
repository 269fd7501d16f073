// Scrolls a run that is longer than its picture to the row that matters now.
import { noChange } from 'lit';
import { AsyncDirective, directive, type ElementPart } from 'lit/async-directive.js';

/** In pixels: a part of the next row shows that there is more. */
const MARGIN = 8;

class ScrollToMarked extends AsyncDirective {
  #scroller: HTMLElement | undefined;
  #position: string | undefined;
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
    const marked = scroller.querySelector<HTMLElement>('[data-marked]');
    scroller.scrollTop = marked ? marked.offsetTop + marked.offsetHeight + MARGIN - scroller.clientHeight : 0;
  }
}

/** Shows the row with `data-marked` whenever `position` or the element's size changes. */
export const scrollToMarked = directive(ScrollToMarked);
