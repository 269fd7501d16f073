// Lets a page's labs download one at a time, nearest to the window first, so that the reader's lab has the whole connection.

/** A script reports no progress, so after this long a download counts as stalled, and the next one starts beside it. */
const STALL_MILLISECONDS = 5000;

interface Download {
  /** The elements that wait for it. */
  elements: Element[];
  start(): void;
  done: Promise<unknown>;
}

/** By name, from the request until the download has ended. */
const downloads = new Map<string, Download>();
const waiting = new Set<Download>();
let isRunning = false;

/** How many pixels of the element are in the window. It is negative outside the window, and lowest for a hidden element. */
function nearness(element: Element): number {
  if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) return Number.NEGATIVE_INFINITY;
  const { top, right, bottom, left } = element.getBoundingClientRect();
  const vertical = Math.min(bottom, innerHeight) - Math.max(top, 0);
  const horizontal = Math.min(right, innerWidth) - Math.max(left, 0);
  return horizontal < 0 ? Math.min(vertical, horizontal) : vertical;
}

/** Of equally near ones, the first that was asked for. */
function nearestWaiting(): Download | undefined {
  let nearest: { download: Download; pixels: number } | undefined;
  for (const download of waiting) {
    const pixels = Math.max(...download.elements.map(nearness));
    if (!nearest || pixels > nearest.pixels) nearest = { download, pixels };
  }
  return nearest?.download;
}

const after = (milliseconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, milliseconds));

async function runQueue(): Promise<void> {
  isRunning = true;
  // The page's other labs ask within this task, and a router scrolls in it.
  await after(0);
  for (let next = nearestWaiting(); next; next = nearestWaiting()) {
    waiting.delete(next);
    next.start();
    await Promise.race([Promise.allSettled([next.done]), after(STALL_MILLISECONDS)]);
  }
  isRunning = false;
}

/** Calls `download` when it is the element's turn. Elements that ask for the same `name` share one call. */
export function queueDownload(name: string, element: Element, download: () => Promise<unknown>): Promise<unknown> {
  const shared = downloads.get(name);
  if (shared) {
    shared.elements.push(element);
    return shared.done;
  }
  const { promise: turn, resolve: start } = Promise.withResolvers<void>();
  const queued = { elements: [element], start, done: turn.then(download).finally(() => downloads.delete(name)) };
  downloads.set(name, queued);
  waiting.add(queued);
  if (!isRunning) void runQueue();
  return queued.done;
}
