// The camera of the overview, which has all three walls in frame.

/** The share of the picture's height by which the empty road in front of the first wall is cropped. */
const CROP = 0.14;

/** `turn` is in degrees (around, up). Margins are in pixels: top, right, bottom, left. */
export function overviewFraming(width: number, height: number): { turn: number[]; margins: number[] } {
  // In a small picture, the names of the walls go below the status label.
  const headroom = width < 800 ? 48 : 30;
  // From higher up, those names are staggered, so they fit a narrow picture.
  return { turn: width < 420 ? [-8, -2] : [-4, -12], margins: [headroom, 4, -CROP * height, 0] };
}
