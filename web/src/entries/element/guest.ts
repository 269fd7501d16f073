// The element in somebody else's page: it has its own size, takes that page's colours, and leads its address if it may.
import { type CSSResult, LitElement, type ReactiveController } from 'lit';
import type { DlqLab } from './dlq-lab.ts';
import { site } from 'virtual:forms';
import { pageFile } from '../../core/manifest.ts';
import { writeFragment } from './fragment.ts';
import { fragment, inThisPage, resolveAddressesWith } from '../../ui/address.ts';
import { containKeys } from './host-keys.ts';
import { keepLinkedHeadingInView } from './linked-heading.ts';
import { keepWidthInPrint } from './print-width.ts';
import { ReservedHeight } from './reserved-height.ts';
import { fitToSlide, isOnSlide } from './slide-fit.ts';
import { guestStyles, marginStyles } from './styles.ts';

/** The elements that lead the address of this page: in practice one. */
const leading = new Set<DlqLab>();

// This page's address where it names the lab's state, else the lab's own site, if the build knows it.
resolveAddressesWith((link, lab) => {
  return [...leading].some((element) => element.lab === lab) ? inThisPage(link) : site && `${site}${pageFile(lab)}${fragment(link)}`;
});

class Guest implements ReactiveController {
  readonly #lab: DlqLab;
  readonly #resizes = new ResizeObserver(([entry]) => this.#reportHeight(entry?.borderBoxSize[0]?.blockSize ?? 0));
  readonly #reservedHeight: ReservedHeight;
  #connection = new AbortController();
  #isFitting = false;
  #height = 0;

  constructor(lab: DlqLab) {
    this.#lab = lab;
    this.#reservedHeight = new ReservedHeight(lab);
    lab.addController(this);
    lab.addEventListener('dlq-lab-link', ({ detail }: CustomEventInit<{ link: string }>) => {
      if (leading.has(lab)) writeFragment(detail?.link ?? '');
    });
  }

  hostConnected(): void {
    this.#takeSize();
    this.#resizes.observe(this.#lab);
    const root = this.#lab.renderRoot as ShadowRoot;
    this.#useStyles(guestStyles, true);
    this.#connection = new AbortController();
    containKeys(root, this.#connection.signal);
    // A router scrolls to a heading right after it has inserted the page, before the first update.
    this.#reservedHeight.hold(root);
    keepLinkedHeadingInView(this.#lab, this.#connection.signal);
    this.#lab.isOnSlide = isOnSlide(this.#lab);
    this.#isFitting = false;
    if (!this.#lab.addressed) return;
    leading.add(this.#lab);
    addEventListener('hashchange', this.#open);
    if (location.hash) this.#open();
  }

  /** Some frameworks add the element's content after they have connected it. */
  hostUpdate(): void {
    if (!this.#lab.hasUpdated) this.#reservedHeight.hold(this.#lab.renderRoot as ShadowRoot);
    this.#useStyles(marginStyles, !this.#lab.isOnSlide && !this.#lab.isPackaged);
  }

  /** The element updates after every connection, and has content only then. */
  hostUpdated(): void {
    const content = this.#lab.renderRoot.querySelector('div');
    if (this.#isFitting || !content || !this.#lab.isConnected) return;
    this.#isFitting = true;
    const { signal } = this.#connection;
    fitToSlide(this.#lab, content, signal);
    keepWidthInPrint(content, { signal });
  }

  hostDisconnected(): void {
    this.#connection.abort();
    this.#resizes.disconnect();
    leading.delete(this.#lab);
    removeEventListener('hashchange', this.#open);
  }

  #useStyles({ styleSheet }: CSSResult, isUsed: boolean): void {
    const sheets = (this.#lab.renderRoot as ShadowRoot).adoptedStyleSheets;
    if (!styleSheet || sheets.includes(styleSheet) === isUsed) return;
    if (isUsed) sheets.push(styleSheet);
    else sheets.splice(sheets.indexOf(styleSheet), 1);
  }

  #reportHeight(exact: number): void {
    const height = Math.ceil(exact);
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
