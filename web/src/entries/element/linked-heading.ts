// Keeps the heading that the page's address names in view while the labs change their height.
//
// A browser answers such a change in several ways: it anchors some text, or lets the text move, or stops at the page's new end.
// None of them moves the page further than the labs have changed. So only a longer move is a scroll, and only a scroll decides
// whether the heading is kept. That also respects a reader who scrolled without an input event, or before this script ran.
import { isPlaceOfLink, isShownAtTop, linkedHeading, maxScrollY, scrollBackTo, TOLERANCE, topOf } from './heading-place.ts';

/** The events with which a reader scrolls, or uses a lab. */
const READER_EVENTS = ['wheel', 'touchmove', 'pointerdown', 'keydown'];
/** In pixels. A picture can gain or lose a line after its lab is ready. */
const SETTLING = 30;
/** In pixels: how far from the window's top a link leaves a heading, at most, for a page's sticky bars. */
const MAX_SCROLL_MARGIN = 150;

interface Position {
  /** The linked heading, unless the reader has acted since they followed the link. */
  heading: Element | null;
  /** Of the heading, in the window. */
  top: number;
  scrollY: number;
}

/** Each connected lab's height at the latest resize. */
const knownHeights = new Map<HTMLElement, number>();
const loadingLabs = new Set<HTMLElement>();
/** Where the latest scroll ended, as the page was then. */
let latestScroll = { offset: 0, isAtEnd: false };
/** Undefined on a router's new page, which has yet to be scrolled to its heading. */
let knownPosition: Position | undefined;
/** The linked heading, if the latest scroll ended at it. */
let keptHeading: Element | null = null;
/** How far from the heading a smooth scroll may end, because the labs have changed since it started. */
let smoothScrollError = 0;
/** The page's address at the reader's latest input. A link that they follow changes it. */
let addressAtInput: string | undefined;
let resizes: ResizeObserver | undefined;

const scrollsSmoothly = (): boolean => getComputedStyle(document.documentElement).scrollBehavior === 'smooth';

function currentPosition(): Position {
  const hasReaderActed = addressAtInput === location.href;
  const heading = hasReaderActed ? null : linkedHeading();
  return { heading, top: heading ? topOf(heading) : 0, scrollY };
}

/** How far the labs can have moved the page since the latest resize, in either direction. */
function heightChange(): number {
  let change = 0;
  for (const [lab, known] of knownHeights) {
    // Both the height and the scroll position are rounded.
    if (lab.offsetHeight !== known) change += Math.abs(lab.offsetHeight - known) + 2 * TOLERANCE;
  }
  return change;
}

function wasScrolled(before: Position, now: Position, change: number): boolean {
  const pageMove = Math.abs(now.scrollY - before.scrollY);
  // Only the heading moves if the text scrolls in a container.
  const headingMove = now.heading === before.heading ? Math.abs(now.top - before.top) : 0;
  // The last step of a smooth scroll can be short. It leads down to where the heading was.
  const hasMovedDown = now.scrollY > before.scrollY && headingMove > TOLERANCE;
  const isAtFormerPlace = Math.abs(before.top - pageMove) < MAX_SCROLL_MARGIN;
  const isLastSmoothStep = hasMovedDown && isAtFormerPlace && scrollsSmoothly();
  return isLastSmoothStep || Math.max(pageMove, headingMove) > change;
}

/** Notes a scroll, and undoes what a `change` of the labs' heights has done to a kept heading. */
function followHeading(change: number): void {
  const before = knownPosition;
  const now = currentPosition();
  const { heading, top } = now;
  // A router may have measured the heading before the change, and scrolled after it.
  const error = change + smoothScrollError;
  const isAfterScroll = !before || wasScrolled(before, now, change);
  if (isAfterScroll) {
    keptHeading = heading && isPlaceOfLink(heading, scrollY, error) ? heading : null;
    latestScroll = { offset: scrollY, isAtEnd: scrollY >= maxScrollY() - TOLERANCE };
  } else if (keptHeading !== heading) keptHeading = null;

  if (keptHeading && error > 0) {
    if (!isAfterScroll) scrollBy({ top: top - before.top, behavior: 'instant' });
    // A smooth scroll can also be passing the heading, toward where that was before.
    if (!isShownAtTop(keptHeading) || scrollsSmoothly()) scrollBackTo(keptHeading);
  }
  const mayStillArrive = heading !== null && keptHeading === null && scrollsSmoothly();
  smoothScrollError = mayStillArrive ? error : 0;
  knownPosition = currentPosition();
}

/** A reload restores an offset that was measured with loaded labs, so only now does it show whether the reader was at the heading. */
function onLabsLoaded(): void {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const { heading, top } = currentPosition();
  const isHeadingLost = heading !== null && heading !== keptHeading;
  if (navigation?.type !== 'reload' || !isHeadingLost) return;
  const { offset, isAtEnd } = latestScroll;
  // The page was too short for that offset, which may have been any greater one.
  const wasCutShort = isAtEnd && top + scrollY > offset;
  if (!wasCutShort && !isPlaceOfLink(heading, offset, SETTLING)) return;
  scrollBackTo(heading);
  keptHeading = heading;
  knownPosition = currentPosition();
}

function onScroll(): void {
  // A resize comes later in the same frame, after the animation callback in which some routers scroll.
  const isResizeDue = heightChange() > 0;
  if (knownHeights.size > 0 && !isResizeDue) followHeading(0);
}

function onResize(): void {
  const change = heightChange();
  for (const lab of knownHeights.keys()) knownHeights.set(lab, lab.offsetHeight);
  followHeading(change);
}

function listenToPage(): ResizeObserver {
  const noteInput = (): void => {
    addressAtInput = location.href;
  };
  for (const type of READER_EVENTS) addEventListener(type, noteInput, { capture: true, passive: true });
  // Capturing also hears a page whose text scrolls in a container.
  addEventListener('scroll', onScroll, { capture: true, passive: true });
  addEventListener('scrollend', () => {
    smoothScrollError = 0;
  });
  return new ResizeObserver(onResize);
}

/** Follows this lab's height, starting from the present one, until `signal` aborts. */
export function keepLinkedHeadingInView(lab: HTMLElement, signal: AbortSignal): void {
  knownHeights.set(lab, lab.offsetHeight);
  if (!resizes) {
    resizes = listenToPage();
    // The page may have been scrolled before this script ran.
    followHeading(0);
  }
  // An element's margins can change when it is defined, which is no scroll either.
  knownPosition &&= currentPosition();
  resizes.observe(lab);
  loadingLabs.add(lab);
  const noteLoaded = (): void => {
    if (loadingLabs.delete(lab) && loadingLabs.size === 0) onLabsLoaded();
  };
  for (const type of ['dlq-lab-ready', 'dlq-lab-error']) lab.addEventListener(type, noteLoaded, { signal });
  signal.addEventListener('abort', () => {
    knownHeights.delete(lab);
    loadingLabs.delete(lab);
    knownPosition = undefined;
    resizes?.unobserve(lab);
  });
}
