// The element in somebody else's page: it has its own size, takes that page's colours, and leads its address if it may.
import { LitElement, type ReactiveController } from 'lit';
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
  readonly #sizeSheet = new CSSStyleSheet();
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
    this.#resizes.observe(this.#lab);
    const root = this.#lab.renderRoot as ShadowRoot;
    this.#useStyles(guestStyles.styleSheet, true);
    this.#takeSize();
    this.#lab.isOnSlide = isOnSlide(this.#lab);
    this.#useMargin();
    this.#connection = new AbortController();
    containKeys(root, this.#connection.signal);
    // A router scrolls right after it has inserted the page, before the first update.
    this.#reservedHeight.hold(root);
    keepLinkedHeadingInView(this.#lab, this.#connection.signal);
    this.#isFitting = false;
    if (!this.#lab.addressed) return;
    leading.add(this.#lab);
    addEventListener('hashchange', this.#open);
    if (location.hash) this.#open();
  }

  /** Some frameworks add the element's content after they have connected it. */
  hostUpdate(): void {
    if (!this.#lab.hasUpdated) this.#reservedHeight.hold(this.#lab.renderRoot as ShadowRoot);
    this.#useMargin();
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

  #useMargin(): void {
    this.#useStyles(marginStyles.styleSheet, !this.#lab.isOnSlide && !this.#lab.isPackaged);
  }

  #useStyles(styleSheet: CSSStyleSheet | undefined, isUsed: boolean): void {
    const sheets = (this.#lab.renderRoot as ShadowRoot).adoptedStyleSheets;
    if (!styleSheet || sheets.includes(styleSheet) === isUsed) return;
    if (isUsed) sheets.push(styleSheet);
    else sheets.splice(sheets.indexOf(styleSheet), 1);
  }

  #reportHeight(exact: number): void {
    this.#reservedHeight.remember(exact);
    const height = Math.ceil(exact);
    if (height === this.#height) return;
    this.#height = height;
    this.#lab.dispatchEvent(new CustomEvent('dlq-lab-height', { detail: { height }, bubbles: true, composed: true }));
  }

  /** Unless the page sets `--size`, the lab has the size that the reader chose in the browser. The page's root size may be a trick of its layout. */
  #takeSize(): void {
    const readerSize = getComputedStyle(this.#lab, '::after').fontSize;
    this.#sizeSheet.replaceSync(`:host { --dlq-rem: var(--size, ${readerSize || '1rem'}) }`);
    this.#useStyles(this.#sizeSheet, true);
  }

  readonly #open = (): void => {
    this.#lab.start = location.hash.slice(1);
  };
}

LitElement.addInitializer((element) => {
  if (element.localName === 'dlq-lab') new Guest(element as DlqLab);
});
