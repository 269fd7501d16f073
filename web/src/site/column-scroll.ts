// Where the story column is too low for its text, scrolls to what the last press added.

/** If they do not fit together, the last one wins. A result that changes with every frame is not followed. */
const FOLLOWED = ['.due', '.takeaway > div', '.hints li:last-child', '.banner:is(.held, .good, .partial):not([aria-live=off])'];

export class ColumnScroll {
  #texts: string[] = [];

  update(messages: Element, isNewStop: boolean, hasActed: boolean): void {
    const parts = FOLLOWED.flatMap((selector) => [...messages.querySelectorAll(selector)]);
    const added = parts.filter(({ textContent }) => hasActed && !this.#texts.includes(textContent));
    this.#texts = parts.map(({ textContent }) => textContent);
    if (!isNewStop && added.length === 0) return;
    // The next frame needs the layout anyway.
    requestAnimationFrame(() => {
      if (isNewStop) messages.scrollTo(0, 0);
      else for (const part of added) part.scrollIntoView({ block: 'nearest' });
    });
  }
}
