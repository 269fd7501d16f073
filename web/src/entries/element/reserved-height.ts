// Keeps an element's height while its lab loads. The element's own content stops taking room as soon as it has a shadow tree.

/** After the other errors, such as a broken `start`, the lab still opens. */
const FINAL_ERRORS = ['failed', 'unknown_lab'];

/** A page can be printed before its labs are ready. Paper then gets the element's own content, such as a link, and no gap. */
const PRINT_STYLES = `@media screen { slot { display: none } }
  @media print { :host > div, :host::after, ::slotted(svg:empty) { display: none !important } :host(dlq-lab) { margin-block-end: 0 } }`;

export class ReservedHeight {
  readonly #element: HTMLElement;
  readonly #sheet = new CSSStyleSheet();
  readonly #ownContent = document.createElement('slot');
  /** Of the content that the page showed before the script ran. */
  readonly #heightOfFallback: number;
  #isReleased = false;

  constructor(element: HTMLElement) {
    this.#element = element;
    this.#heightOfFallback = element.getBoundingClientRect().height;
    element.addEventListener('dlq-lab-ready', () => this.#release());
    element.addEventListener('dlq-lab-error', ({ detail }: CustomEventInit<{ code: string }>) => {
      if (FINAL_ERRORS.includes(detail?.code ?? '')) this.#release();
    });
  }

  /** Holds the height of a snippet's empty `svg`, or else of the fallback content, until the lab is ready or has failed. */
  hold(root: ShadowRoot): void {
    if (this.#isReleased) return;
    const height = Number(this.#element.querySelector('svg:empty')?.getAttribute('height')) || this.#heightOfFallback;
    // A browser's scroll anchoring then keeps the page's text in place, and not this element's top edge.
    this.#sheet.replaceSync(`@media screen { :host { min-height: ${height}px; overflow-anchor: none } } ${PRINT_STYLES}`);
    root.append(this.#ownContent);
    if (!root.adoptedStyleSheets.includes(this.#sheet)) root.adoptedStyleSheets.push(this.#sheet);
  }

  #release(): void {
    this.#isReleased = true;
    this.#sheet.replaceSync('');
    this.#ownContent.remove();
  }
}
