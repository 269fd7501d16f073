// Converts between screen pixels and an element's own, which differ on a slide that is scaled to the window.

/** Screen pixels per CSS pixel of the element. Pointer coordinates and bounding boxes are in the first, styles in the second. */
export const scaleOf = (element: HTMLElement): number => element.getBoundingClientRect().width / element.offsetWidth || 1;
