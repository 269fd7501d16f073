// Where the boxes, gates and arrows of the incident's diagram are, in a wide and a narrow layout.
import type { Counts, Place } from '../../../core/types/incident.ts';
import type { Box, Point } from '../../../ui/diagram/geometry.ts';

/** The places that are states of the lifecycle. */
export const STATES = ['ready', 'retry', 'quarantined', 'redriven', 'succeeded', 'held'] as const satisfies (keyof Counts)[];

export type State = (typeof STATES)[number];

export interface Edge {
  from: Place;
  to: Place;
  points: Point[];
}

export interface Geometry {
  name: 'wide' | 'narrow';
  size: Point;
  boxes: Record<keyof Counts, Box>;
  gates: Record<'redrive' | 'final', Box>;
  edges: Edge[];
  /** The DLQ is an L of two boxes: one around QUARANTINED, and one that reaches around HELD. */
  dlq: [Box, Box];
  /** Where the label for new failures starts. */
  newFailures: Point;
  /** A box's inner margin, the height of its title, and the largest distance between two messages. */
  padding: number;
  titleHeight: number;
  maxPitch: number;
}

/** The element's width in pixels from which the wide layout is readable. */
export const WIDE_FROM = 560;

const edge = (from: Place, to: Place, ...points: Point[]): Edge => ({ from, to, points });

export const wide: Geometry = {
  name: 'wide',
  size: [690, 256],
  boxes: {
    ready: [1, 1, 104, 46],
    retry: [150, 1, 104, 46],
    quarantined: [6, 92, 269, 158],
    redriven: [394, 110, 128, 70],
    succeeded: [440, 1, 249, 102],
    held: [283, 192, 149, 58],
    archived: [300, 46, 128, 58],
  },
  gates: { redrive: [294, 134, 76, 26], final: [556, 134, 116, 26] },
  edges: [
    edge('ready', 'retry', [105, 24], [148, 24]),
    edge('retry', 'quarantined', [226, 47], [226, 90]),
    edge('retry', 'succeeded', [254, 24], [438, 24]),
    edge('quarantined', 'redriven', [275, 147], [392, 147]),
    edge('quarantined', 'archived', [275, 98], [298, 98]),
    edge('redriven', 'succeeded', [522, 147], [614, 147], [614, 105]),
    edge('redriven', 'held', [522, 147], [614, 147], [614, 228], [434, 228]),
  ],
  dlq: [
    [0, 72, 281, 184],
    [0, 186, 438, 70],
  ],
  newFailures: [2, 65],
  padding: 9,
  titleHeight: 25,
  maxPitch: 22,
};

export const narrow: Geometry = {
  name: 'narrow',
  size: [340, 172],
  boxes: {
    ready: [1, 1, 70, 26],
    retry: [88, 1, 76, 26],
    quarantined: [4, 58, 150, 111],
    redriven: [219, 101, 106, 31],
    succeeded: [182, 1, 157, 58],
    held: [160, 138, 122, 31],
    archived: [167, 63, 89, 34],
  },
  gates: { redrive: [160, 107, 49, 18], final: [260, 72, 79, 18] },
  edges: [
    edge('ready', 'retry', [71, 14], [87, 14]),
    edge('retry', 'quarantined', [148, 27], [148, 57]),
    edge('retry', 'succeeded', [164, 14], [181, 14]),
    edge('quarantined', 'redriven', [154, 116], [218, 116]),
    edge('quarantined', 'archived', [154, 80], [166, 80]),
    edge('redriven', 'succeeded', [298, 101], [298, 60]),
    edge('redriven', 'held', [298, 101], [298, 81], [332, 81], [332, 154], [283, 154]),
  ],
  dlq: [
    [0, 44, 157, 128],
    [0, 135, 286, 37],
  ],
  newFailures: [2, 39],
  padding: 5,
  titleHeight: 16,
  maxPitch: 17,
};

export const centre = ([x, y, width, height]: Box): Point => [x + width / 2, y + height / 2];

export const pathThrough = (points: Point[]): string => `M${points.join('L')}`;

/** The arrows between two places. One action can take a message through several. */
export function route(from: Place, to: Place, edges: Edge[]): Point[] | undefined {
  if (from === to) return [];
  // The shortest route wins: a retry that succeeds does not pass through the DLQ.
  const routes = edges.flatMap((first) => {
    const rest = first.from === from && route(first.to, to, edges);
    return rest ? [[...first.points, ...rest]] : [];
  });
  return routes.sort((a, b) => a.length - b.length)[0];
}
