// Keeps the heading that the page's address names in view while the labs above it change their height.
//
// A page may have been scrolled before this script ran, by the reader or by a browser that restored its position. So the heading's
// own position decides: it is brought back only if it would be at the top of the window but for the labs.
import type { LitElement } from 'lit';

/** The part of the window's height, from its top, in which a link leaves a heading below the page's sticky bars. */
const TOP_PART = 1 / 3;
/** In pixels, for rounding. */
const TOLERANCE = 1;
const MAX_STICKY_BARS = 3;

/** The events with which a reader scrolls, or uses a lab. */
const READER_EVENTS = ['wheel', 'touchmove', 'pointerdown', 'keydown'];

/** A router measures a new page either before a lab's first update, or after it. Later on, the two heights are the same. */
const STAGES = ['connected', 'updated'] as const;
type Stage = (typeof STAGES)[number];

/** Each connected lab's height when the heading was last known to be in its place. */
const knownHeights = new Map<Element, Record<Stage, number>>();
/** The page's address at the reader's latest input. A link that they follow changes it. */
let addressAtInput: string | undefined;
/** The linked heading, if it was in its place at the latest scroll event or resize. */
let placedHeading: Element | null = null;
let resizes: ResizeObserver | undefined;

const heightOf = (lab: Element): number => lab.getBoundingClientRect().height;

const scrollsSmoothly = (): boolean => getComputedStyle(document.documentElement).scrollBehavior === 'smooth';

function linkedHeading(): Element | null {
  const name = location.hash.slice(1);
  if (!name) return null;
  try {
    return document.getElementById(name) ?? document.getElementById(decodeURIComponent(name));
  } catch {
    // The fragment is not percent-encoded text, so it names no element.
    return null;
  }
}

/** How much the labs above and below the heading have grown. It is negative if they have shrunk. */
function growthAround(heading: Element, stage: Stage): { above: number; below: number } {
  const growth = { above: 0, below: 0 };
  for (const [lab, known] of knownHeights) {
    const isAbove = Boolean(lab.compareDocumentPosition(heading) & Node.DOCUMENT_POSITION_FOLLOWING);
    growth[isAbove ? 'above' : 'below'] += heightOf(lab) - known[stage];
  }
  return growth;
}

/** Whether a link could have left its heading at `top`, with this much of the page left to scroll. */
function isPlaceOfLink(top: number, restOfPage: number): boolean {
  const isInWindow = top >= -TOLERANCE && top < innerHeight;
  // A heading near the end of a page cannot reach the top.
  const isPageAtEnd = restOfPage <= TOLERANCE;
  return isInWindow && (top < innerHeight * TOP_PART || isPageAtEnd);
}

/** How many pixels of the heading a sticky bar covers. */
function coveredPart(heading: Element): number {
  const { left, top } = heading.getBoundingClientRect();
  const stack = document.elementsFromPoint(left + TOLERANCE, top + TOLERANCE);
  const others = stack.filter((it) => !it.contains(heading) && !heading.contains(it));
  const bottoms = others.map((it) => it.getBoundingClientRect().bottom).filter((bottom) => bottom < innerHeight * TOP_PART);
  return Math.max(0, ...bottoms.map((bottom) => bottom - top));
}

function scrollBackTo(heading: Element): void {
  heading.scrollIntoView({ behavior: 'instant' });
  // Some sites, such as VitePress, leave room for their bars in a script and not with `scroll-margin`.
  for (let bar = 0; bar < MAX_STICKY_BARS && coveredPart(heading) > 0; bar++) scrollBy({ top: -coveredPart(heading), behavior: 'instant' });
}

function acceptHeight(lab: Element): void {
  const height = heightOf(lab);
  knownHeights.set(lab, { connected: height, updated: height });
}

function acceptHeights(): void {
  for (const lab of knownHeights.keys()) acceptHeight(lab);
}

function headingToKeep(): Element | null {
  const hasReaderActed = addressAtInput === location.href;
  return hasReaderActed ? null : linkedHeading();
}

/** Whether the heading is where a link leaves it, or would be but for the labs' growth. */
function isInPlaceButForLabs(heading: Element): boolean {
  const growths = STAGES.map((stage) => growthAround(heading, stage));
  const { top } = heading.getBoundingClientRect();
  const restOfPage = document.documentElement.scrollHeight - scrollY - innerHeight;
  // A browser with scroll anchoring may already have made up for the labs above.
  const wasAnchored = growths.some(({ below }) => isPlaceOfLink(top, restOfPage - below));
  const wasPushed = growths.some(({ above, below }) => isPlaceOfLink(top - above, restOfPage - above - below));
  return wasAnchored || wasPushed;
}

function isShownAtTop(heading: Element): boolean {
  const { top } = heading.getBoundingClientRect();
  return top >= -TOLERANCE && top < innerHeight * TOP_PART && coveredPart(heading) === 0;
}

function keepHeading(): void {
  const heading = headingToKeep();
  const growths = heading ? STAGES.map((stage) => growthAround(heading, stage)) : [];
  if (!heading || growths.every(({ above, below }) => above === 0 && below === 0)) {
    acceptHeights();
    return;
  }
  // A smooth scroll may still be on its way to the heading, so the growth counts again when it arrives.
  if (!isInPlaceButForLabs(heading)) return;
  // Such a scroll can also be passing the heading, toward where that was before.
  if (!isShownAtTop(heading) || scrollsSmoothly()) scrollBackTo(heading);
  acceptHeights();
}

function notePlace(): void {
  const heading = headingToKeep();
  placedHeading = heading && isInPlaceButForLabs(heading) ? heading : null;
}

/** A smooth scroll is corrected as it arrives. By its end, scroll anchoring may have made up for some labs and not for others. */
function onScroll(): void {
  notePlace();
  if (placedHeading && scrollsSmoothly()) keepHeading();
}

/**
 * A router can measure the heading while the labs load, and scroll to that stale position in the next frame.
 * That scroll comes after the frame's scroll events and before this call, whereas a reader's has been noted by now.
 */
function onResize(): void {
  const heading = headingToKeep();
  if (heading && heading === placedHeading && !isShownAtTop(heading)) scrollBackTo(heading);
  keepHeading();
  notePlace();
}

function listenToPage(): ResizeObserver {
  const noteInput = (): void => {
    addressAtInput = location.href;
  };
  for (const type of READER_EVENTS) addEventListener(type, noteInput, { capture: true, passive: true });
  // Capturing also hears a page whose text scrolls in a container.
  addEventListener('scroll', onScroll, { capture: true, passive: true });
  addEventListener('scrollend', () => {
    keepHeading();
    acceptHeights();
  });
  return new ResizeObserver(onResize);
}

/** Follows this lab's height, starting from the present one, until `signal` aborts. */
export function keepLinkedHeadingInView(lab: LitElement, signal: AbortSignal): void {
  resizes ??= listenToPage();
  acceptHeight(lab);
  notePlace();
  void lab.updateComplete.then(() => {
    const known = knownHeights.get(lab);
    if (known) known.updated = heightOf(lab);
  });
  resizes.observe(lab);
  signal.addEventListener('abort', () => {
    knownHeights.delete(lab);
    resizes?.unobserve(lab);
  });
}
