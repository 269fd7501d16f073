// Scrolls a fold into view when the learner opens it. One that a link or a script opens gets no click, and so stays where it is.

/** How long to follow a fold that loads or computes its content once it is open. */
const FOLLOW_MS = 1000;

let stopFollowing: (() => void) | undefined;

export function scrollToFold(fold: HTMLDetailsElement): void {
  stopFollowing?.();
  const listeners = new AbortController();
  const observer = new ResizeObserver(() => {
    if (fold.open) fold.scrollIntoView({ block: 'nearest' });
    setTimeout(stop, FOLLOW_MS);
  });
  const stop = (): void => {
    observer.disconnect();
    listeners.abort();
  };
  stopFollowing = stop;
  observer.observe(fold);
  for (const type of ['pointerdown', 'keydown', 'wheel', 'focusin']) {
    addEventListener(type, stop, { capture: true, passive: true, signal: listeners.signal });
  }
}

/** A click listener. Unlike `toggle`, a click leaves its shadow tree, and Enter and Space send one too. */
export function scrollToOpenedFold(event: Event): void {
  const summary = event.composedPath().find((it): it is Element => it instanceof Element && it.localName === 'summary');
  const fold = summary?.parentElement;
  if (fold instanceof HTMLDetailsElement && !fold.open) scrollToFold(fold);
}
