// Arranges the messages in their boxes, and turns them into a few SVG paths.
import type { Dots } from '../../../core/types/drill.ts';
import type { Box, Point } from '../../../ui/diagram/geometry.ts';
import { type Geometry, STATES } from './geometry.ts';
import { harmShape, TYPE_COLOURS, typeShape } from './marker.ts';

/** A message at a position. */
export interface PlacedDot {
  dot: Omit<Dots, 'ids'>;
  at: Point;
  radius: number;
}

export interface Layout {
  /** By message ID. */
  dots: Map<number, PlacedDot>;
  /** The outline of the selected messages, as path data. */
  selection: string;
}

interface Grid {
  left: number;
  top: number;
  pitch: number;
  columns: number;
}

const RADIUS_PER_PITCH = 0.36;
const HARM_RADIUS_PER_PITCH = 0.47;

/** A harmed message gets this many times the area of another in its box. */
const HARM_WEIGHT = 5;

/** The coarsest grid that fits this many messages into an area. */
function gridFor(count: number, [left, top, width, height]: Box, maxPitch: number): Grid {
  let pitch = maxPitch;
  while (Math.floor(width / pitch) * Math.floor(height / pitch) < count) pitch *= 0.97;
  return { left, top, pitch, columns: Math.floor(width / pitch) };
}

function belowTitle([x, y, width, height]: Box, { padding, titleHeight }: Geometry): Box {
  return [x + padding, y + titleHeight, width - 2 * padding, height - titleHeight - padding / 2];
}

export const countOf = (runs: Dots[]): number => runs.reduce((sum, { ids }) => sum + ids.length, 0);

/** Outlines the cells from `first` to `last`, as an editor outlines selected text. */
function outline(first: number, last: number, grid: Grid): string {
  const { left, top, pitch, columns } = grid;
  const x = (column: number) => (left + column * pitch).toFixed(1);
  const y = (row: number) => (top + row * pitch).toFixed(1);
  const [firstRow, lastRow] = [Math.floor(first / columns), Math.floor(last / columns)];
  const [start, end] = [first % columns, (last % columns) + 1];
  if (firstRow === lastRow) return `M${x(start)} ${y(firstRow)}H${x(end)}V${y(firstRow + 1)}H${x(start)}z`;
  if (last - first < columns) return outline(first, lastRow * columns - 1, grid) + outline(lastRow * columns, last, grid);
  return `M${x(start)} ${y(firstRow)}H${x(columns)}V${y(lastRow)}H${x(end)}V${y(lastRow + 1)}H${x(0)}V${y(firstRow + 1)}H${x(start)}z`;
}

function fill(layout: Layout, runs: Dots[], area: Box, maxPitch: number): void {
  const grid = gridFor(countOf(runs), area, maxPitch);
  const { left, top, pitch, columns } = grid;
  let [cell, firstSelected] = [0, 0];
  runs.forEach((dot, index) => {
    const radius = pitch * (dot.is_harmed ? HARM_RADIUS_PER_PITCH : RADIUS_PER_PITCH);
    for (const id of dot.ids) {
      layout.dots.set(id, { dot, at: [left + ((cell % columns) + 0.5) * pitch, top + (Math.floor(cell / columns) + 0.5) * pitch], radius });
      cell += 1;
    }
    if (!dot.is_selected) firstSelected = cell;
    else if (!runs[index + 1]?.is_selected) layout.selection += outline(firstSelected, cell - 1, grid);
  });
}

/** Harmed messages are on the left of their box, in a coarser grid of their own. */
export function layOut(runs: Dots[], geometry: Geometry): Layout {
  const { boxes, maxPitch } = geometry;
  const layout: Layout = { dots: new Map(), selection: '' };
  // Messages keep their size as the DLQ drains, and shrink only in a box that is too small.
  const { pitch } = gridFor(countOf(runs), belowTitle(boxes.quarantined, geometry), maxPitch);
  for (const place of [...STATES, 'archived'] as const) {
    const [x, y, width, height] = belowTitle(boxes[place], geometry);
    const inside = runs.filter((run) => run.place === place);
    const [harmed, others] = [inside.filter((run) => run.is_harmed), inside.filter((run) => !run.is_harmed)];
    const weight = HARM_WEIGHT * countOf(harmed);
    const widest = others.length > 0 ? width - maxPitch : width;
    const split = weight && Math.min(widest, Math.max(maxPitch, (width * weight) / (weight + countOf(others))));
    fill(layout, harmed, [x, y, split, height], maxPitch);
    fill(layout, others, [x + split, y, width - split, height], pitch);
  }
  return layout;
}

/** Marker paths have whole coordinates in a finer unit, because formatting fractions was most of their cost. */
export const MARKER_SCALE = 10;

/** Path data for each type's filled markers, then for each type's hollow ones (on hold), and last for all harmed messages. */
export function pathsOf(dots: PlacedDot[]): string[] {
  const paths = Array.from({ length: 2 * TYPE_COLOURS.length + 1 }, () => ({ data: '', radius: 0, shape: '' }));
  for (const { dot, at, radius } of dots) {
    const path = dot.is_harmed ? paths.at(-1) : paths[dot.kind + (dot.is_on_hold ? TYPE_COLOURS.length : 0)];
    if (!path) continue;
    if (path.radius !== radius) {
      path.radius = radius;
      const size = radius * MARKER_SCALE;
      path.shape = dot.is_harmed ? harmShape(size) : typeShape(dot.kind, size * (dot.is_on_hold ? 0.85 : 1));
    }
    path.data += `M${Math.round(at[0] * MARKER_SCALE)} ${Math.round(at[1] * MARKER_SCALE)}${path.shape}`;
  }
  return paths.map(({ data }) => data);
}
