// The present moment in the page's address.

let pending: ReturnType<typeof setTimeout> | undefined;

/** Browsers refuse an address that changes as fast as a held key; a moment without a link has the bare one. */
export function writeFragment(link: string): void {
  clearTimeout(pending);
  // By then, Back or Forward may have moved to another entry.
  const { hash } = location;
  pending = setTimeout(() => location.hash === hash && history.replaceState(history.state, '', link ? `#${link}` : location.pathname + location.search), 250);
}

const VISITED = 'dlq-lab-visited';

export const isPushedFragment = (): boolean => history.state === VISITED;

/** Adds a history entry, so that Back returns to `left`. A frame adds none, because it shares its host's history. */
export function pushFragment(left: string, opened: string): void {
  if (parent !== window || left === opened) return;
  clearTimeout(pending);
  history.replaceState(VISITED, '', `#${left}`);
  history.pushState(VISITED, '', `#${opened}`);
}
