// Where each envelope lies in a pile.
import { type Place, scatter } from './envelope.ts';

export interface Area {
  x: number;
  y: number;
  width: number;
  height: number;
}

const PILE = { columns: 7, rows: 7 };

/** The places of a pile, in an order that grows a mound. */
const SLOTS = Array.from({ length: PILE.rows }, (_, row) => {
  const length = PILE.columns - (row % 2);
  return Array.from({ length }, (_, index) => ({ row, column: index - (length - 1) / 2 }));
})
  .flat()
  .sort((a, b) => a.row + Math.abs(a.column) - b.row - Math.abs(b.column))
  .slice(0, -PILE.columns);

export const PILE_SIZE = SLOTS.length;

export function onPile({ x, y, width, height }: Area, index: number): Place {
  const { row, column } = SLOTS[index] ?? { row: 0, column: 0 };
  const size = width / PILE.columns;
  const rise = Math.max(0, Math.min(size * 0.62, (height - size * 0.8) / (PILE.rows - 1)));
  return { x: x + width / 2 + column * size, y: y + height - size * 0.4 - row * rise, size, tilt: (scatter(index) - 0.5) * 26 };
}
