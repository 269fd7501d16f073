// The windows that learners have, and what must hold in each after every press.
import { expect, type Page } from '@playwright/test';

export const windows = {
  phone: { width: 390, height: 664 },
  sideways: { width: 844, height: 340 },
  laptop: { width: 1366, height: 657 },
};

/** Runs in the page. With `needsChange`, the picture must mark what changed, and show all of it. */
function layoutFaults(needsChange: boolean): string[] {
  const [bar, picture, panel] = ['.stop-bar', '.stop > .picture', 'dlq-panel'].map((selector) => document.querySelector(selector));
  if (!bar || !picture || !panel?.shadowRoot) return ['a part of the layout is missing'];
  const faults: string[] = [];
  const box = (element: Element) => element.getBoundingClientRect();
  const name = (element: Element) => `${element.localName}.${element.getAttribute('class')} "${element.textContent?.trim().slice(0, 30)}"`;
  const isWithin = (inner: DOMRect, outer: DOMRect) =>
    inner.top >= outer.top - 1 && inner.bottom <= outer.bottom + 1 && inner.left >= outer.left - 1 && inner.right <= outer.right + 1;
  const overlap = (a: DOMRect, b: DOMRect) => a.top < b.bottom - 1 && b.top < a.bottom - 1 && a.left < b.right - 1 && b.left < a.right - 1;
  const find = (root: Element, selector: string): Element[] =>
    [...root.querySelectorAll('*'), ...(root.shadowRoot?.querySelectorAll('*') ?? [])].flatMap((element) => [
      ...(element.matches(selector) && element.checkVisibility() ? [element] : []),
      ...(element.shadowRoot ? find(element, selector) : []),
    ]);

  const parts = [bar, picture, panel];
  for (const part of parts) {
    if (!isWithin(box(part), new DOMRect(0, 0, innerWidth, innerHeight))) faults.push(`${part.localName} leaves the window`);
    if (part.scrollWidth > part.clientWidth) faults.push(`${part.localName} is too wide`);
    if (parts.some((other) => other !== part && overlap(box(part), box(other)))) faults.push(`${part.localName} overlaps another part`);
  }
  if (document.documentElement.scrollHeight > innerHeight) faults.push('the page scrolls as a whole');
  for (const text of find(panel, '.messages')) {
    if (text.scrollHeight > text.clientHeight + 1) faults.push(`the panel cuts off ${text.scrollHeight - text.clientHeight} px of text`);
    if (Number.parseFloat(getComputedStyle(text).fontSize) < 16) faults.push('the panel’s text is under 16 px');
  }
  for (const control of find(panel, 'button, a, input, select')) {
    if (!isWithin(box(control), box(panel))) faults.push(`the panel cuts off ${name(control)}`);
    if (control.matches('[data-forward][aria-disabled=true]')) faults.push(`${name(control)} is disabled`);
  }
  if (!needsChange) return faults;
  const changed = find(picture, '[data-in-view]');
  if (changed.length === 0) faults.push('the picture marks no change');
  return [...faults, ...changed.filter((it) => !isWithin(box(it), box(picture))).map((it) => `${name(it)} is out of view`)];
}

/** The picture scrolls a frame later, so this polls. Sideways it is too low to promise a whole change. */
export async function expectStopFits(page: Page, isUnchanged = false, timeout = 5_000): Promise<void> {
  const needsChange = !isUnchanged && (page.viewportSize()?.height ?? 0) >= 520;
  await expect.poll(() => page.evaluate(layoutFaults, needsChange), { intervals: [20, 50, 100], timeout }).toEqual([]);
}
