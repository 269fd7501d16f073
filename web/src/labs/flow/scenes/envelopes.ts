// Many envelopes as one SVG path, which is cheap enough to redraw in every frame. Each takes a cell of 24 by 18 units.
const MARKS = { flap: 'm1 1 9 7 9-7-9 7-9-7', check: 'm6 7 3 3 5-6-5 6-3-3', cross: 'm7 4 6 6m0-6-6 6' };

export const envelope = (x: number, y: number, mark: keyof typeof MARKS = 'flap'): string =>
  `M${(x + 2).toFixed(1)} ${(y + 2).toFixed(1)}h20v14h-20z${MARKS[mark]}`;

/** The envelopes `from` up to `until` of a pile that fills in rows, upwards from y = 0. */
export const pile = (from: number, until: number, columns: number, mark?: keyof typeof MARKS): string =>
  Array.from({ length: until - from }, (_, index) => from + index)
    .map((place) => envelope((place % columns) * 24, (Math.floor(place / columns) + 1) * -18, mark))
    .join('');

export const pileViewBox = (columns: number, rows: number): string => `0 ${rows * -18} ${columns * 24} ${rows * 18}`;
