// A glossary term in a sentence. It is inline text that opens its definition, and is marked only once on each screen.

/** A lab calls this after its first screen, so that opening a definition later needs no request. */
export const loadDefinitions = (): Promise<typeof import('./definition.ts')> => import('./definition.ts');

const MARK = 'text-decoration: underline dotted 1px; text-underline-offset: 0.3em; cursor: help';

const terms = new Set<TermElement>();

/** A stop's picture and panel are one screen, and so is each lab in a host page. */
function screenOf(element: Element): Element {
  const { host } = element.getRootNode() as Partial<ShadowRoot>;
  return host ? screenOf(host) : (element.closest('main:has(> dlq-panel)') ?? element);
}

function markFirstOfEach(): void {
  const shown = [...terms].filter((term) => term.checkVisibility());
  shown.sort((one, other) => one.getBoundingClientRect().top - other.getBoundingClientRect().top);
  for (const term of shown) term.mark(term === shown.find((it) => it.name === term.name && screenOf(it) === screenOf(term)));
}

/** It reports a term that is added, shown or hidden, once the layout is known. */
const observer = new IntersectionObserver(markFirstOfEach);

class TermElement extends HTMLElement {
  static readonly observedAttributes = ['name'];

  constructor() {
    super();
    this.addEventListener('click', this.#open);
    this.addEventListener('keydown', (event) => (event.key === 'Enter' || event.key === ' ') && this.#open(event));
  }

  get name(): string {
    return this.getAttribute('name') ?? '';
  }

  connectedCallback(): void {
    terms.add(this);
    this.mark(true);
    observer.observe(this);
  }

  /** Another term may now be the first of its name. */
  disconnectedCallback(): void {
    terms.delete(this);
    this.attributeChangedCallback();
  }

  attributeChangedCallback(): void {
    observer.disconnect();
    for (const term of terms) observer.observe(term);
  }

  mark(isMarked: boolean): void {
    if (isMarked === Boolean(this.role)) return;
    // Orca leaves a button's text out of a sentence that it announces, but not that of this kind of link.
    this.role = isMarked ? 'doc-glossref' : null;
    this.style.cssText = isMarked ? MARK : '';
    if (isMarked) this.tabIndex = 0;
    else this.removeAttribute('tabindex');
  }

  readonly #open = (event: Event): void => {
    if (!this.role) return;
    event.preventDefault();
    event.stopPropagation();
    void loadDefinitions().then(({ toggleDefinition }) => toggleDefinition(this, this.name));
  };
}

// A page can have two scripts of the lab.
if (!customElements.get('dlq-term')) customElements.define('dlq-term', TermElement);
