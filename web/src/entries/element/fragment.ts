// The present moment in the page's address.

let pending: ReturnType<typeof setTimeout> | undefined;

/** Browsers refuse an address that changes as fast as a held key; a moment without a link has the bare one. */
export function writeFragment(link: string): void {
  clearTimeout(pending);
  // By then, Back or Forward may have moved to another entry.
  const { hash } = location;
  pending = setTimeout(() => location.hash === hash && history.replaceState(history.state, '', link ? `#${link}` : location.pathname + location.search), 250);
}
