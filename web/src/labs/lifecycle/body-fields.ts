// Splits a canonical body into its top-level fields for display. No value is parsed, so every digit stays as it is.
import type { Piece } from '../../core/view.ts';

export interface BodyField {
  /** With its quotes. */
  name: string;
  value: string;
  isChanged: boolean;
}

/** The ranges of the present body that differ from the original. A removal is an empty range. */
function changedRanges(canonical: string, difference: readonly Piece[]): [start: number, end: number][] {
  let offset = 0;
  return difference.flatMap((piece, index) => {
    const start = offset;
    // A cut continues the piece before it, and counts code points.
    const kind = 'cut' in piece ? (difference[index - 1] ?? { same: '' }) : piece;
    if ('same' in piece) offset += piece.same.length;
    else if ('added' in piece) offset += piece.added.length;
    else if ('cut' in piece && !('removed' in kind)) offset += [...canonical.slice(start)].slice(0, piece.cut).join('').length;
    return 'same' in kind ? [] : [[start, offset]];
  });
}

export function bodyFields(canonical: string, difference: readonly Piece[] | null): BodyField[] {
  const changes = changedRanges(canonical, difference ?? []);
  const fields: BodyField[] = [];
  let [depth, start, colon] = [0, 1, 0];
  for (const { 0: token, index } of canonical.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]/g)) {
    if (depth === 1 && token === ':') colon = index;
    if (depth === 1 && colon > start && (token === ',' || token === '}')) {
      const isChanged = changes.some(([from, to]) => (from < index || to === index) && to > start);
      fields.push({ name: canonical.slice(start, colon), value: canonical.slice(colon + 1, index), isChanged });
      start = index + 1;
    }
    depth += Number('{['.includes(token)) - Number('}]'.includes(token));
  }
  return fields;
}
