// Scales a lab down to the height that a slide has for it, since a slide does not scroll.

/** Below this the text is too small to read, so the lab scrolls instead. */
const MIN_SCALE = 0.6;
/** On a slide that is already full, the lab overflows rather than vanishes. */
const MIN_HEIGHT = 240;

const slideOf = (element: HTMLElement): Element | null => element.closest('.reveal .slides section');

/** NaN if the page sets none. */
const fitHeightOf = (element: HTMLElement): number => Number.parseFloat(getComputedStyle(element).getPropertyValue('--fit-height'));

export const isOnSlide = (element: HTMLElement): boolean => slideOf(element) !== null || fitHeightOf(element) > 0;

/** The height that the rest of a reveal.js slide leaves for the element; NaN until the deck is initialized. */
function roomOn(slide: Element, element: HTMLElement): number {
  // reveal.js sets the first in its layout, which the PDF view skips.
  const height = slide.closest<HTMLElement>('.slides')?.style.height || getComputedStyle(slide).getPropertyValue('--slide-height');
  // While the element is the tallest thing on the slide, a column beside it does not count.
  const { paddingBottom } = element.style;
  element.style.paddingBottom = '10000px';
  const rest = slide.scrollHeight - element.offsetHeight;
  element.style.paddingBottom = paddingBottom;
  return Math.max(MIN_HEIGHT, Number.parseFloat(height) - rest);
}

/** A transform, unlike `zoom`, keeps the layout, so the height that was measured stays valid. */
function fit(content: HTMLElement, room: number): void {
  const { style } = content;
  content.classList.add('fitted');
  style.maxHeight = `${room / MIN_SCALE}px`;
  const height = content.offsetHeight;
  style.scale = height > room ? `${room / height}` : '';
  style.marginBottom = `${Math.min(0, room - height)}px`;
}

/** Keeps `content` within the element's `--fit-height`, or else its reveal.js slide, until `signal` aborts. */
export function fitToSlide(element: HTMLElement & { isOnSlide: boolean }, content: HTMLElement, signal: AbortSignal): void {
  const slide = slideOf(element);
  let frame = 0;
  let centeredHeight = 0;
  const update = () => {
    if (element.offsetWidth === 0) {
      centeredHeight = 0;
      return;
    }
    element.isOnSlide = isOnSlide(element);
    const room = fitHeightOf(element) || (slide && roomOn(slide, element));
    if (room) fit(content, room);
    else reset();
    if (!slide || slide.scrollHeight === centeredHeight) return;
    centeredHeight = slide.scrollHeight;
    // reveal.js centered the slide before the lab had its height, and does so again on this event.
    dispatchEvent(new Event('resize'));
  };
  const reset = () => {
    content.classList.remove('fitted');
    content.removeAttribute('style');
  };
  // Resizing an observed element from the observer's callback would raise an error in the host page.
  const resizes = new ResizeObserver(() => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(update);
  });
  for (const observed of [content, slide, slide?.closest('.slides')]) if (observed) resizes.observe(observed);
  signal.addEventListener('abort', () => {
    resizes.disconnect();
    cancelAnimationFrame(frame);
  });
}
