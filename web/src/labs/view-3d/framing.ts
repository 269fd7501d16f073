// The camera of the overview, which has all three walls in frame.

/** `turn` is in degrees (around, up). Margins are in pixels: top, right, bottom, left. */
export function overviewFraming(width: number): { turn: number[]; margins: number[] } {
  // In a small picture, the names of the walls go below the status label.
  return width < 600 ? { turn: [-8, -2], margins: [40, 4, 12, 0] } : { turn: [-4, -12], margins: [width < 800 ? 48 : 30, 0, 20, 0] };
}
