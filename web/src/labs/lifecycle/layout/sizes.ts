// The size of the diagram, and the place of the gates' controls, for a placement.
import { COLUMN_SIZES, column } from '../../../ui/diagram/column.ts';
import { type Geometry, narrow, wide } from '../../../ui/diagram/geometry.ts';
import { isOnSite, type Placement } from '../../../ui/shell/placement.ts';

export interface Space {
  placement: Placement;
  /** In pixels. */
  width: number;
  /** The author asked for the main part alone. */
  isCompact: boolean;
}

export interface Sizes {
  geometry: Geometry;
  /** Each control is under its gate in the picture, in a list in the page's flow, or in a list beside the picture. */
  gates: 'in-picture' | 'listed' | 'beside';
}

export type Room = Omit<Space, 'width'> & Sizes;

/** The widths in pixels from which the wide diagram fits, a side panel fits beside the narrow one, and beside the wide one. */
const WIDTHS = { wide: 800, compactSide: 600, side: 730, wideSide: 1320 };

/** The border and padding around the diagram in a text column, in pixels. */
const COLUMN_FRAME = 32;

const NARROW: Sizes = { geometry: narrow, gates: 'listed' };

const besideDiagram = (width: number): Sizes => ({ geometry: width >= WIDTHS.wideSide ? wide : narrow, gates: 'beside' });

function stacked({ placement, width }: Space, height: keyof typeof COLUMN_SIZES): Sizes {
  if (isOnSite(placement)) return width >= WIDTHS.wide ? { geometry: wide, gates: 'in-picture' } : NARROW;
  if (placement === 'narrow-column') return NARROW;
  // A finger needs larger controls than fit under the gates, and a pinned dock would cover them.
  return { geometry: column(width - COLUMN_FRAME, COLUMN_SIZES[height]), gates: placement === 'text-column' ? 'in-picture' : 'listed' };
}

const isCompactTouch = ({ placement, isCompact }: Space): boolean => isCompact && placement === 'touch-column';

export const guidedSizes = (space: Space): Sizes => stacked(space, isCompactTouch(space) ? 'low' : 'usual');

/** A compact exercise has its story above it, and so no height for a finger's controls below the picture. */
export function exerciseSizes(space: Space, hasGates: boolean): Sizes {
  if (hasGates && isCompactTouch(space) && space.width >= WIDTHS.compactSide) return besideDiagram(space.width);
  return stacked(space, space.isCompact ? 'low' : 'usual');
}

export const replaySizes = ({ width, isCompact }: Space): Sizes =>
  width >= (isCompact ? WIDTHS.compactSide : WIDTHS.side) ? besideDiagram(width) : NARROW;

/** The wide diagram is fitted to a text column. */
export const isFitted = ({ geometry }: Sizes): boolean => geometry.scale < 1;

/** The narrow diagram has the gates' controls in rows below it. */
export const isNarrow = ({ geometry, gates }: Sizes): boolean => geometry === narrow && gates === 'listed';
