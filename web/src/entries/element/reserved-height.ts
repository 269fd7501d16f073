// Keeps the height that a snippet reserved while the lab loads. The element's own content stops taking room once the script has run.

/** Holds the height of the empty `svg` in `element` until the lab is ready or has failed. */
export function holdReservedHeight(element: HTMLElement, root: ShadowRoot): void {
  const height = Number(element.querySelector('svg:empty')?.getAttribute('height'));
  if (!height) return;
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`:host { min-height: ${height}px }`);
  root.adoptedStyleSheets.push(sheet);
  for (const type of ['dlq-lab-ready', 'dlq-lab-error'])
    element.addEventListener(type, () => sheet.replaceSync(''), { once: true, capture: true });
}
