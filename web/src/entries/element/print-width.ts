// A lab's picture is laid out for its width on screen, and no script runs between a browser's layout for paper and its printing.

/** Keeps `content` from stretching on paper that is wider. */
export function keepWidthInPrint(content: HTMLElement, options?: AddEventListenerOptions): void {
  addEventListener('beforeprint', () => content.style.setProperty('max-width', `${content.offsetWidth}px`), options);
  addEventListener('afterprint', () => content.style.removeProperty('max-width'), options);
}
