// Keeps an element's height while its lab loads. The element's own content stops taking room as soon as it has a shadow tree.
import { track } from '../../core/pending-work.ts';
import type { DlqLab } from './dlq-lab.ts';

/** After the other errors, such as a broken `start`, the lab still opens. */
const FINAL_ERRORS = ['failed', 'unknown_lab'];

/** A page can be printed before its labs are ready. Paper then gets the element's own content, such as a link, and no gap. */
const PRINT_STYLES = `@media screen { slot { display: none } }
  @media print { :host > div, :host::after, ::slotted(svg:empty) { display: none !important } :host(dlq-lab) { margin-block-end: 0 } }`;

/** By `identityOf`. After Back, a router restores an offset that was measured with these heights. */
const lastSizes = new Map<string, { windowWidth: number; height: number }>();

/** What tells an element from the others when a router creates it again. */
function identityOf({ id, lab, level, start, exercise, lang, subject, compact, bare, story }: DlqLab): string {
  return [location.pathname, id, lab, level, start, exercise, lang, subject, compact, bare, story].join('\n');
}

/** A browser's scroll anchoring then keeps the page's text in place, and not this element's top edge. */
const onScreen = (declarations: string): string => `@media screen { :host { ${declarations}; overflow-anchor: none } }`;

/** Unlike `overflow: clip`, containment also keeps a higher lab, which floats, from pushing the text below it. */
const exactly = (height: number): string => onScreen(`height: ${height}px; contain: paint`);

const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);

export class ReservedHeight {
  readonly #element: DlqLab;
  readonly #sheet = new CSSStyleSheet();
  readonly #ownContent = document.createElement('slot');
  /** Of the content that the page showed before the script ran. */
  readonly #heightOfFallback: number;
  /** As the page wrote the element, before the learner changed anything. */
  #identity = '';
  /** From the page's previous visit, at this width. */
  #lastHeight: number | undefined;
  #phase: 'loading' | 'settling' | 'released' = 'loading';

  constructor(element: DlqLab) {
    this.#element = element;
    this.#heightOfFallback = element.getBoundingClientRect().height;
    element.addEventListener('dlq-lab-ready', () => this.#onLoaded());
    element.addEventListener('dlq-lab-error', ({ detail }: CustomEventInit<{ code: string }>) => {
      if (FINAL_ERRORS.includes(detail?.code ?? '')) this.#onLoaded();
    });
  }

  /** Until the lab is ready or has failed, holds its last height, or else at least that of a snippet's empty `svg` or of the fallback. */
  hold(root: ShadowRoot): void {
    if (this.#phase !== 'loading') return;
    this.#identity = identityOf(this.#element);
    const last = lastSizes.get(this.#identity);
    this.#lastHeight = last?.windowWidth === innerWidth ? last.height : undefined;
    const typicalHeight = Number(this.#element.querySelector('svg:empty')?.getAttribute('height')) || this.#heightOfFallback;
    const size = this.#lastHeight ? exactly(this.#lastHeight) : onScreen(`min-height: ${typicalHeight}px`);
    this.#sheet.replaceSync(`${size} ${PRINT_STYLES}`);
    root.append(this.#ownContent);
    if (!root.adoptedStyleSheets.includes(this.#sheet)) root.adoptedStyleSheets.push(this.#sheet);
  }

  /** Notes the loaded lab's height for the page's next visit. A hidden or removed element has none. */
  remember(height: number): void {
    if (this.#phase === 'released' && height > 0) lastSizes.set(this.#identity, { windowWidth: innerWidth, height });
  }

  #onLoaded(): void {
    if (this.#phase !== 'loading') return;
    this.#ownContent.remove();
    if (this.#lastHeight) void track(this.#settle(this.#lastHeight));
    else this.#release();
  }

  /** A lab can be ready before the router has scrolled, and before it has measured its picture. A played one restarts at another height. */
  async #settle(lastHeight: number): Promise<void> {
    this.#phase = 'settling';
    this.#sheet.replaceSync(exactly(lastHeight));
    await nextFrame();
    await nextFrame();
    const before = this.#element.getBoundingClientRect();
    this.#release();
    const isAboveReader = before.top < 0;
    if (isAboveReader) scrollBy({ top: this.#element.getBoundingClientRect().bottom - before.bottom, behavior: 'instant' });
  }

  #release(): void {
    this.#phase = 'released';
    this.#sheet.replaceSync('');
    this.remember(this.#element.offsetHeight);
  }
}
