// Measures a sequence diagram as it is painted: whether its text is whole and clear of everything else, and what it has drawn.
import type { Page } from '@playwright/test';
import { expect, whole } from './lab.ts';

/** Runs in the page, on a `.sequence`. */
function faultsOf(sequence: Element): string[] {
  type Box = { left: number; right: number; top: number; bottom: number };
  const faults = new Set<string>();
  const isSeen = (it: Element) => it.checkVisibility({ visibilityProperty: true }) && !it.closest('.unseen');
  const all = (selector: string) => [...sequence.querySelectorAll(selector)].filter(isSeen);
  const box = (it: Element): Box => it.getBoundingClientRect();
  const meet = (a: Box, b: Box) => a.left < b.right - 0.5 && b.left < a.right - 0.5 && a.top < b.bottom - 0.5 && b.top < a.bottom - 0.5;
  const scroller = sequence.querySelector('.seq-scroll') as Element;
  const top = box(scroller).top - scroller.scrollTop;

  const texts: { owner: Element; name: string; box: Box }[] = [];
  const walker = document.createTreeWalker(sequence, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode as Text;
    const parent = node.parentElement as Element;
    if (!node.data.trim() || !isSeen(parent)) continue;
    const range = document.createRange();
    const name = `“${node.data.trim()}”`;
    // A font's own box is far taller than its letters.
    const half = Number.parseFloat(getComputedStyle(parent).fontSize) / 2;
    const owner = parent.closest('.seq-label, .seq-thing, .seq-actor, .seq-control') ?? parent;
    range.selectNodeContents(node);
    for (const { left, right, y, height, width } of range.getClientRects())
      if (width > 0) texts.push({ owner, name, box: { left, right, top: y + height / 2 - half, bottom: y + height / 2 + half } });
    // Code has no spaces to wrap at.
    for (const { 0: word, index } of parent.closest('code') ? [] : node.data.matchAll(/[\w฿]+/g)) {
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      if (new Set([...range.getClientRects()].filter(({ width }) => width > 0).map(({ bottom }) => Math.round(bottom / 8))).size > 1)
        faults.add(`${name} breaks inside “${word}”`);
    }
  }

  const edges = ({ left, right, top, bottom }: Box): Box[] => [
    { left, right, top, bottom: top + 2 },
    { left, right, top: bottom - 2, bottom },
    { left, right: left + 2, top, bottom },
    { left: right - 2, right, top, bottom },
  ];
  // A figure's own box has a blank margin, which a crash enlarges with it.
  const drawn = (it: Element): Box => {
    if (!it.matches('svg.cast')) return box(it);
    const sides = (side: keyof Box) => [...it.children].map((shape) => box(shape)[side]);
    return {
      left: Math.min(...sides('left')),
      right: Math.max(...sides('right')),
      top: Math.min(...sides('top')),
      bottom: Math.max(...sides('bottom')),
    };
  };
  const things = all('.seq-thing, .seq-things > .cast, .seq-control .seq-things > *').map((it) => ({ it, box: drawn(it) }));
  const lines = [
    ...all('.seq-arrow').map((it) => ({ name: 'an arrow', box: edges(box(it))[1] as Box })),
    ...all('.seq-transaction > i').flatMap((it) => edges(box(it)).map((edge) => ({ name: 'a frame', box: edge }))),
  ];
  const bars = all('.seq-bar, .seq-frozen, .seq-lease').map((it) => ({ name: 'a bar', box: box(it) }));
  const isClipped = (it: Element, { left, right, top: y, bottom }: Box) =>
    left < box(sequence).left - 1 ||
    right > box(sequence).right + 1 ||
    (scroller.contains(it) && (y < top - 1 || bottom > top + scroller.scrollHeight + 1));

  for (const { owner, name, box: own } of texts) {
    if (isClipped(owner, own)) faults.add(`${name} is clipped`);
    // Rows scroll under the actors, who then hide them.
    const others = texts.filter((it) => it.owner !== owner && scroller.contains(it.owner) === scroller.contains(owner));
    for (const other of others) if (meet(own, other.box)) faults.add(`${name} overlaps ${other.name}`);
    if (!scroller.contains(owner)) continue;
    if (things.some((thing) => !thing.it.contains(owner) && !owner.contains(thing.it) && meet(own, thing.box)))
      faults.add(`${name} overlaps a thing`);
    // What lands on a lifeline is drawn in front of its bar.
    for (const line of owner.matches('.seq-thing, .seq-control') ? lines : [...lines, ...bars])
      if (meet(own, line.box)) faults.add(`${name} crosses ${line.name}`);
  }
  for (const { it, box: own } of things) {
    if (isClipped(it, own)) faults.add(`${it.outerHTML.slice(0, 60)} is clipped`);
    if (things.some((other) => other.it !== it && meet(own, other.box))) faults.add(`“${it.textContent.trim()}” overlaps another thing`);
  }
  return [...faults];
}

export async function expectLegible(page: Page, moment: string): Promise<void> {
  await whole(page);
  await page.evaluate(() => document.fonts.ready);
  // A pinned row lies over rows that are hidden. Each is judged in its own place, as it is once the learner scrolls.
  await page.locator('[data-fitted]').evaluateAll((rows) => {
    for (const row of rows) row.removeAttribute('data-fitted');
  });
  expect.soft(await page.locator('.sequence').evaluate(faultsOf), moment).toEqual([]);
}

/** How many of these are drawn as having happened, on this actor's lifeline if one is named. */
export const drawnCount = (page: Page, kind: 'coin' | 'parcel' | 'message', actor?: string): Promise<number> =>
  page.locator('.sequence').evaluate(
    (sequence, { kind, actor }) => {
      const { left, right } = (sequence.querySelector(`[data-actor="${actor}"]`) ?? sequence).getBoundingClientRect();
      const things = [...sequence.querySelectorAll(`[data-kind=${kind}]:not([data-state])`)];
      return things.filter(
        (it) =>
          it.checkVisibility({ visibilityProperty: true }) && it.getBoundingClientRect().x >= left && it.getBoundingClientRect().x < right,
      ).length;
    },
    { kind, actor },
  );
