// Where the states, arrows and gates of the lifecycle diagram are, in a wide and a narrow layout.
import type { StateName, Transition } from '../../core/view.ts';

export type Box = [x: number, y: number, width: number, height: number];

export type Point = [x: number, y: number];

export type EdgeName =
  'fails' | 'retries' | 'exhausted' | 'succeeds' | 'recovers' | 'hold' | 'redrive' | 'refused' | 'consume' | 'refusedLate';

export interface Geometry {
  name: 'wide' | 'narrow';
  size: Point;
  states: Record<StateName, Box>;
  queues: Record<'main' | 'dlq', [area: Box, label: Point]>;
  edges: Record<EdgeName, [path: string, label?: Point]>;
  /** The centre of each checkpoint, and the distance between its gates. Those of a receive are only a label. */
  gates: Record<'receive' | 'redrive' | 'consume', Point> & { pitch: number; redriveRows: number };
  /** Arrows that appear only when taken: a redrive from another state leads into the gates, and a receive can be refused. */
  intoGates: Record<StateName, string>;
  intoHeld: Partial<Record<StateName, string>>;
  backToDlq: string;
}

export const wide: Geometry = {
  name: 'wide',
  size: [730, 280],
  states: {
    READY: [18, 54, 92, 38],
    RETRY: [228, 54, 96, 38],
    SUCCEEDED: [593, 54, 122, 38],
    QUARANTINED: [18, 146, 140, 38],
    REDRIVEN: [446, 146, 106, 38],
    HELD: [18, 220, 140, 36],
  },
  queues: {
    main: [
      [2, 18, 418, 97],
      [58, 109],
    ],
    dlq: [
      [2, 127, 168, 152],
      [88, 273],
    ],
  },
  edges: {
    fails: ['M110 73H226', [166, 65]],
    retries: ['M268 54C262 18 310 18 304 52', [346, 40]],
    exhausted: ['M276 92V121H120V144', [348, 109]],
    succeeds: ['M84 54V8H654V52', [540, 25]],
    recovers: ['M324 73H591', [504, 65]],
    hold: ['M66 184C60 218 106 218 100 186', [128, 207]],
    redrive: ['M158 165H444', [310, 139]],
    refused: ['M304 165V238H160', [480, 230]],
    consume: ['M552 165H654V94', [572, 139]],
    refusedLate: ['M654 165V238H160'],
  },
  gates: { receive: [160, 38], redrive: [304, 165], consume: [654, 165], pitch: 28, redriveRows: 1 },
  intoGates: {
    READY: 'M110 86H178V165H304',
    RETRY: 'M228 86H178V165H304',
    QUARANTINED: 'M158 165H304',
    REDRIVEN: 'M499 184V208H178V165H304',
    SUCCEEDED: 'M593 86H440V124H178V165H304',
    HELD: 'M158 227H178V165H304',
  },
  intoHeld: { READY: 'M110 86H178V227H160', RETRY: 'M228 86H178V227H160' },
  backToDlq: 'M499 184V208H178V177H160',
};

export const narrow: Geometry = {
  name: 'narrow',
  size: [344, 232],
  states: {
    READY: [6, 40, 64, 30],
    RETRY: [118, 40, 64, 30],
    SUCCEEDED: [246, 40, 96, 30],
    QUARANTINED: [6, 143, 112, 30],
    REDRIVEN: [250, 143, 82, 30],
    HELD: [6, 198, 112, 28],
  },
  queues: {
    main: [
      [0, 16, 186, 74],
      [42, 85],
    ],
    dlq: [
      [0, 115, 124, 117],
      [58, 132],
    ],
  },
  edges: {
    fails: ['M70 55H116', [93, 49]],
    retries: ['M152 40C148 16 178 16 174 38', [196, 30]],
    exhausted: ['M150 70V96H90V141', [152, 110]],
    succeeds: ['M54 40V6H322V38', [280, 20]],
    recovers: ['M182 55H244', [215, 71]],
    hold: ['M46 173C42 199 76 199 72 175', [96, 190]],
    redrive: ['M118 158H248', [232, 200]],
    refused: ['M184 158V212H120', [240, 227]],
    consume: ['M278 143V100V72', [309, 134]],
    refusedLate: ['M278 100H342V212H120'],
  },
  gates: { receive: [92, 30], redrive: [184, 158], consume: [276, 100], pitch: 23, redriveRows: 2 },
  intoGates: {
    READY: 'M70 64H84V93H129V158H184',
    RETRY: 'M129 70V158H184',
    QUARANTINED: 'M118 158H184',
    REDRIVEN: 'M278 173V194H129V158H184',
    SUCCEEDED: 'M256 70V79H129V158H184',
    HELD: 'M118 203H129V158H184',
  },
  intoHeld: { READY: 'M70 64H84V93H131V203H120', RETRY: 'M131 70V203H120' },
  backToDlq: 'M278 173V194H131V168H120',
};

const regular: Partial<Record<`${StateName} ${StateName} ${Transition['at']}`, EdgeName>> = {
  'READY RETRY receive': 'fails',
  'RETRY RETRY receive': 'retries',
  'RETRY QUARANTINED receive': 'exhausted',
  'READY SUCCEEDED receive': 'succeeds',
  'RETRY SUCCEEDED receive': 'recovers',
  'QUARANTINED REDRIVEN redrive': 'redrive',
  'REDRIVEN SUCCEEDED consume': 'consume',
};

/** Continues one path with another. */
const joined = (first: string, second: string): string => first + second.replace('M', 'L');

/** The whole route of a transition, from state to state. */
export function routeOf({ from, to, at, refused_by }: Transition, { edges, states, intoGates, intoHeld, backToDlq }: Geometry): string {
  const edge = regular[`${from} ${to} ${at}`];
  if (edge) return edges[edge][0];
  if (at === 'receive') return intoHeld[from] ?? '';
  if (at === 'redrive') {
    const [x, y, , height] = states.REDRIVEN;
    return joined(intoGates[from], refused_by ? edges.refused[0] : `M${x - 8} ${y + height / 2}h6`);
  }
  // The consume arrow without its last leg ends in the final gates.
  const ends: Partial<Record<StateName, string>> = { HELD: joined(edges.consume[0].replace(/V\d+$/, ''), edges.refusedLate[0]) };
  return ends[to] ?? backToDlq;
}

/** Where the message rests: on the top left corner of its state. */
export const restOf = (state: StateName, { states, name }: Geometry): Point => [
  states[state][0] + 14,
  states[state][1] - (name === 'wide' ? 3 : 4),
];
