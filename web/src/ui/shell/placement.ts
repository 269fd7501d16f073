// Where a lab is, as one named value. A view says what to show, and a layout puts that where the placement has room.

/** What is around a lab. A SCORM package is a page that keeps the dock at the bottom of its window. */
export type Host = 'site-with-column' | 'site' | 'page' | 'package';

export type Pointer = 'mouse' | 'finger';

export type Placement =
  /** On the site, right of the story column. */
  | 'site-column'
  /** On the site, above or beside the panel. */
  | 'site-panel'
  /** In a host page's text column, with a mouse. */
  | 'text-column'
  /** In a text column, with a finger, which needs larger controls. */
  | 'touch-column'
  /** In a text column, with a dock that covers the bottom of the window. */
  | 'pinned-column'
  /** In a host page on a phone. */
  | 'narrow-column';

/** In pixels: a lab's width in a frame of 600, which is the narrowest text column. */
const TEXT_COLUMN_WIDTH = 584;

export function placementOf(host: Host, width: number, pointer: Pointer): Placement {
  if (host === 'site-with-column') return 'site-column';
  if (host === 'site') return 'site-panel';
  if (width < TEXT_COLUMN_WIDTH) return 'narrow-column';
  if (pointer === 'finger') return 'touch-column';
  return host === 'package' ? 'pinned-column' : 'text-column';
}

export const isOnSite = (placement: Placement): boolean => placement === 'site-column' || placement === 'site-panel';
