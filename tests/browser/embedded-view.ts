// A lab in a host page's text column, and the check that its main action is within one window of what that changes.
import type { Frame, Page } from '@playwright/test';
import { expect, whole } from './lab.ts';

export const hosts = ['element', 'frame'] as const;

export type Attributes = Record<string, string>;

/** The listener of docs/reference/embedding.md. */
const RESIZE = `addEventListener('message', ({ data }) => {
  if (data?.type === 'height') document.querySelector('iframe').style.height = data.height + 'px';
})`;

function elementOf(attributes: Attributes): string {
  const pairs = Object.entries(attributes).map(([name, value]) => `${name}="${value}"`);
  return `<dlq-lab bare ${pairs.join(' ')}></dlq-lab>`;
}

/** Opens a host page, and returns the frame that has the lab. */
export async function embed(page: Page, host: (typeof hosts)[number], attributes: Attributes): Promise<Frame> {
  const { start = '', ...query } = attributes;
  const lab = {
    element: `<script type="module" src="dlq-lab.js"></script>${elementOf(attributes)}`,
    frame: `<script>${RESIZE}</script><iframe style="width: 100%; border: 0" src="embed.html?${new URLSearchParams(query)}#${start}"></iframe>`,
  }[host];
  const body = `<!doctype html><meta charset="utf-8"><body style="margin: 16px">${lab}`;
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body }), { times: 1 });
  await page.goto('./host.html');
  const frame = (host === 'frame' && page.mainFrame().childFrames()[0]) || page.mainFrame();
  await whole(frame);
  return frame;
}

/** Like `embed` for an element, but a host page that is already open only gets a new element. */
export async function embedNext(page: Page, attributes: Attributes): Promise<Frame> {
  if (!page.url().endsWith('/host.html')) return embed(page, 'element', attributes);
  await page.evaluate((html) => {
    document.body.innerHTML = html;
    scrollTo(0, 0);
  }, elementOf(attributes));
  await whole(page);
  return page.mainFrame();
}

/** Runs in the page. A part is measured as far as the scrolling pane around it lets it be seen. */
async function distantParts(lab: Element, limit: number): Promise<string[]> {
  await document.fonts.ready;
  await new Promise(requestAnimationFrame);
  const descendants = (root: Element): Element[] =>
    [...root.children, ...(root.shadowRoot?.children ?? [])].flatMap((child) => [child, ...descendants(child)]);
  const all = descendants(lab);
  const find = (selector: string) => all.filter((it) => it.matches(selector) && it.checkVisibility());
  const parentOf = (it: Element): Element | undefined => it.parentElement ?? (it.getRootNode() as ShadowRoot).host;
  const edges = (part: Element): number[] => {
    let { top, bottom } = part.getBoundingClientRect();
    for (let pane = parentOf(part); pane && pane !== lab; pane = parentOf(pane)) {
      if (getComputedStyle(pane).overflowY !== 'auto') continue;
      const box = pane.getBoundingClientRect();
      [top, bottom] = [Math.max(top, box.top), Math.min(bottom, box.bottom)];
    }
    return top <= bottom ? [top, bottom] : [];
  };
  const first = (...selectors: string[]) => selectors.map(find).find((found) => found.length > 0);
  const actions = first(
    '.question button, .which-gate button',
    '.dock .primary',
    '.dock [data-option]',
    '[data-cause]',
    '.dock .own button',
    '.dock button',
  );
  if (!actions) return ['there is no action'];
  // A trace can be longer than any window, and then marks its headline too.
  return (first('[data-in-view]:not(:has([data-in-view]))') ?? find('.card').slice(0, 1)).flatMap((part) => {
    const name = `${part.localName}.${part.getAttribute('class')}`;
    // A table's header may scroll away.
    if (edges(part).length === 0) return part.localName === 'thead' ? [] : [`${name} is scrolled away`];
    const ys = [part, ...actions].flatMap(edges);
    const height = Math.round(Math.max(...ys) - Math.min(...ys));
    return height > limit ? [`${name} and the action need ${height} px`] : [];
  });
}

export async function expectOneView(frame: Frame, moment: string): Promise<void> {
  await whole(frame);
  const faults = await frame.locator('dlq-lab').evaluate(distantParts, frame.page().viewportSize()?.height ?? 0);
  expect.soft(faults, moment).toEqual([]);
}
