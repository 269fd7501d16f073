// Where a link leaves the heading that the page's address names, and how to scroll there.

/** The part of the window's height, from its top, in which a link leaves a heading below the page's sticky bars. */
const TOP_PART = 1 / 3;
/** In pixels, for rounding. */
export const TOLERANCE = 1;
const MAX_STICKY_BARS = 3;

export const topOf = (heading: Element): number => heading.getBoundingClientRect().top;

export const maxScrollY = (): number => document.documentElement.scrollHeight - innerHeight;

export function linkedHeading(): Element | null {
  const name = location.hash.slice(1);
  if (!name) return null;
  try {
    return document.getElementById(name) ?? document.getElementById(decodeURIComponent(name));
  } catch {
    // The fragment is not percent-encoded text, so it names no element.
    return null;
  }
}

/** Whether a link to the heading could have scrolled the page to `offset`, if it missed by up to `error` pixels. */
export function isPlaceOfLink(heading: Element, offset: number, error: number): boolean {
  const margin = error + TOLERANCE;
  const top = topOf(heading) + scrollY - offset;
  // A heading near the end of a page cannot reach the top.
  const isPageAtEnd = offset >= maxScrollY() - margin;
  const lowestTop = isPageAtEnd ? innerHeight : innerHeight * TOP_PART;
  return top >= -margin && top < lowestTop + margin;
}

/** How many pixels of the heading a sticky bar covers. */
function coveredPart(heading: Element): number {
  const { left, top } = heading.getBoundingClientRect();
  const stack = document.elementsFromPoint(left + TOLERANCE, top + TOLERANCE);
  const others = stack.filter((it) => !it.contains(heading) && !heading.contains(it));
  const bottoms = others.map((it) => it.getBoundingClientRect().bottom).filter((bottom) => bottom < innerHeight * TOP_PART);
  return Math.max(0, ...bottoms.map((bottom) => bottom - top));
}

export function isShownAtTop(heading: Element): boolean {
  const top = topOf(heading);
  const isInTopPart = top >= -TOLERANCE && top < innerHeight * TOP_PART;
  return isInTopPart && coveredPart(heading) === 0;
}

export function scrollBackTo(heading: Element): void {
  heading.scrollIntoView({ behavior: 'instant' });
  // Some sites, such as VitePress, leave room for their bars in a script and not with `scroll-margin`.
  for (let bar = 0; bar < MAX_STICKY_BARS && coveredPart(heading) > 0; bar++) scrollBy({ top: -coveredPart(heading), behavior: 'instant' });
}
