// The element in somebody else's page: it has its own size, takes that page's colours, and leads its address if it may.
import { css, LitElement, type ReactiveController } from 'lit';
import type { DlqLab } from '../dlq-lab.ts';
import { site } from 'virtual:forms';
import { labs } from '../labs.ts';
import { writeFragment } from '../pages/fragment.ts';
import { fragment, inThisPage, resolveAddressesWith } from '../parts/address.ts';

/** The elements that lead the address of this page: in practice one. */
const leading = new Set<DlqLab>();

// This page's address where it names the lab's state, else the lab's own site, if the build knows it.
resolveAddressesWith((link, lab) => {
  return [...leading].some((element) => element.lab === lab) ? inThisPage(link) : site && `${site}${labs[lab].page}${fragment(link)}`;
});

/** A host page's background may be any colour, whatever its `color-scheme` says, so the element paints its own. */
const backdrop = css`
  :host {
    background: var(--page);
    /* A margin in the same colour that takes no room from a narrow column. */
    box-shadow: 0 0 0 0.5rem var(--page);
  }
`;

class Guest implements ReactiveController {
  readonly #lab: DlqLab;
  readonly #resizes = new ResizeObserver(() => this.#reportHeight());
  #height = 0;

  constructor(lab: DlqLab) {
    this.#lab = lab;
    lab.addController(this);
    lab.addEventListener('dlq-lab-link', ({ detail }: CustomEventInit<{ link: string }>) => {
      if (leading.has(lab)) writeFragment(detail?.link ?? '');
    });
  }

  hostConnected(): void {
    this.#takeSize();
    this.#resizes.observe(this.#lab);
    const { adoptedStyleSheets } = this.#lab.renderRoot as ShadowRoot;
    if (backdrop.styleSheet && !adoptedStyleSheets.includes(backdrop.styleSheet)) adoptedStyleSheets.push(backdrop.styleSheet);
    if (!this.#lab.addressed) return;
    leading.add(this.#lab);
    addEventListener('hashchange', this.#open);
    if (location.hash) this.#open();
  }

  hostDisconnected(): void {
    this.#resizes.disconnect();
    leading.delete(this.#lab);
    removeEventListener('hashchange', this.#open);
  }

  #reportHeight(): void {
    const height = Math.ceil(this.#lab.getBoundingClientRect().height);
    if (height === this.#height) return;
    this.#height = height;
    this.#lab.dispatchEvent(new CustomEvent('dlq-lab-height', { detail: { height }, bubbles: true, composed: true }));
  }

  /** The size that a person has chosen in the browser, where the page says none: that of its root may be a trick of its own layout. */
  #takeSize(): void {
    const { style } = this.#lab;
    const computed = getComputedStyle(this.#lab);
    if (computed.getPropertyValue('--size')) return;
    const before = style.fontSize;
    style.fontSize = 'medium';
    style.setProperty('--size', computed.fontSize);
    style.fontSize = before;
  }

  readonly #open = (): void => {
    this.#lab.start = location.hash.slice(1);
  };
}

LitElement.addInitializer((element) => {
  if (element.localName === 'dlq-lab') new Guest(element as DlqLab);
});
