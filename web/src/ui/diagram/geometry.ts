// Where the states, arrows and gates of the lifecycle diagram are, in a wide and a narrow layout.
import type { StateName, Transition } from '../../core/view.ts';

export type Box = [x: number, y: number, width: number, height: number];

export type Point = [x: number, y: number];

export type EdgeName = 'fails' | 'retries' | 'exhausted' | 'succeeds' | 'recovers' | 'hold' | 'redrive' | 'refused' | 'consume';

/** The checkpoints whose gates are drawn. */
export type GateRowName = 'redrive' | 'consume';

interface GateRow {
  first: Point;
  pitch: number;
  radius: number;
  /** Continues from a gate that refuses to HELD. */
  toHeld: string;
}

export interface Geometry {
  name: 'wide' | 'narrow';
  size: Point;
  states: Record<StateName, Box>;
  queues: Record<'main' | 'dlq', [area: Box, label: Point]>;
  edges: Record<EdgeName, [path: string, label?: Point]>;
  gates: Record<GateRowName, GateRow>;
  /** The centre of the dots that count failed attempts. */
  attempts: Point;
  envelopeSize: number;
  /** Where the message rests if its usual corner has no room. */
  rests?: Partial<Record<StateName, Point>>;
  /** Arrows that appear only when taken: a redrive from another state leads into the gates, and a receive can be refused. */
  intoGates: Record<StateName, string>;
  intoHeld: Partial<Record<StateName, string>>;
  backToDlq: string;
}

export const wide: Geometry = {
  name: 'wide',
  size: [720, 306],
  states: {
    READY: [16, 42, 140, 38],
    RETRY: [250, 42, 124, 38],
    SUCCEEDED: [560, 42, 136, 38],
    QUARANTINED: [16, 172, 140, 38],
    REDRIVEN: [560, 172, 136, 38],
    HELD: [16, 242, 140, 36],
  },
  queues: {
    main: [
      [0, 0, 396, 110],
      [16, 100],
    ],
    dlq: [
      [0, 148, 176, 158],
      [16, 297],
    ],
  },
  edges: {
    fails: ['M156 61H248', [206, 80]],
    retries: ['M284 42C280 16 322 16 318 40'],
    exhausted: ['M272 80V134H86V170', [184, 127]],
    succeeds: ['M86 42V12H428V61H558', [494, 52]],
    recovers: ['M374 61H558'],
    hold: ['M34 210C30 240 68 240 64 212', [92, 231]],
    redrive: ['M156 191H558', [388, 151]],
    refused: ['M364 191V260H158', [264, 279]],
    consume: ['M628 172V82', [668, 131]],
  },
  gates: {
    redrive: { first: [217, 191], pitch: 42, radius: 15, toHeld: 'V260H158' },
    consume: { first: [570, 122], pitch: 29, radius: 12, toHeld: 'V148H714V260H158' },
  },
  attempts: [322, 95],
  envelopeSize: 42,
  intoGates: {
    READY: 'M140 80V100H262V144H188V191',
    RETRY: 'M262 80V144H188V191',
    QUARANTINED: 'M156 191',
    REDRIVEN: 'M628 210V228H188V191',
    SUCCEEDED: 'M560 73H520V144H188V191',
    HELD: 'M156 250H188V191',
  },
  intoHeld: { READY: 'M140 80V100H262V144H188V260H158', RETRY: 'M262 80V144H188V260H158' },
  backToDlq: 'M628 210V228H188V202H158',
};

export const narrow: Geometry = {
  name: 'narrow',
  size: [344, 240],
  states: {
    READY: [6, 32, 62, 30],
    RETRY: [128, 32, 68, 30],
    SUCCEEDED: [240, 32, 98, 30],
    QUARANTINED: [6, 149, 112, 30],
    REDRIVEN: [260, 108, 82, 28],
    HELD: [6, 206, 112, 28],
  },
  queues: {
    main: [
      [0, 0, 206, 87],
      [8, 79],
    ],
    dlq: [
      [0, 122, 124, 118],
      [8, 140],
    ],
  },
  edges: {
    fails: ['M68 47H126', [98, 65]],
    retries: ['M140 32C137 11 166 11 163 30'],
    exhausted: ['M138 62V96H62V147', [130, 113]],
    succeeds: ['M30 32V7H218V47H238', [250, 20]],
    recovers: ['M196 47H238'],
    hold: ['M20 179C17 205 48 205 45 181', [70, 197]],
    redrive: ['M118 164H332V138', [192, 134]],
    refused: ['M225 164V186H140V220H120'],
    consume: ['M284 108V64', [252, 93]],
  },
  gates: {
    redrive: { first: [141, 164], pitch: 24, radius: 11, toHeld: 'V186H140V220H120' },
    consume: { first: [238, 86], pitch: 23, radius: 10, toHeld: 'V103H347V186H140V220H120' },
  },
  attempts: [170, 75],
  envelopeSize: 30,
  rests: { REDRIVEN: [253, 113] },
  intoGates: {
    READY: 'M68 56H78V91H204V124H128V164',
    RETRY: 'M196 56H204V124H128V164',
    QUARANTINED: 'M118 164',
    REDRIVEN: 'M260 124H128V164',
    SUCCEEDED: 'M240 56H212V124H128V164',
    HELD: 'M118 212H128V164',
  },
  intoHeld: { READY: 'M6 47H-3V220H4', RETRY: 'M196 56H204V124H128V220H120' },
  backToDlq: 'M260 124H80V147',
};

const regular: Partial<Record<`${StateName} ${StateName} ${Transition['at']}`, EdgeName>> = {
  'READY RETRY receive': 'fails',
  'RETRY RETRY receive': 'retries',
  'RETRY QUARANTINED receive': 'exhausted',
  'READY SUCCEEDED receive': 'succeeds',
  'RETRY SUCCEEDED receive': 'recovers',
  'REDRIVEN SUCCEEDED consume': 'consume',
};

/** The drawn arrow that a transition takes, unless it passes the redrive gates or is refused. */
export const edgeOf = ({ from, to, at }: Transition): EdgeName | undefined => regular[`${from} ${to} ${at}`];

/** The centre of a gate. */
export function gateAt(row: GateRowName, index: number, { gates }: Geometry): Point {
  const { first, pitch } = gates[row];
  return [first[0] + index * pitch, first[1]];
}

/** A path without its starting point. */
export const afterStart = (path: string): string => path.replace(/^M[\d ]+/, '');

/** The whole route of a transition, from state to state. A refusal leaves from the gate at `index`; by default, between the gates. */
export function routeOf({ from, to, at }: Transition, geometry: Geometry, index = at === 'redrive' ? 3.5 : 2): string {
  const { edges, gates, intoGates, intoHeld, backToDlq } = geometry;
  const edge = regular[`${from} ${to} ${at}`];
  if (edge) return edges[edge][0];
  if (at === 'receive') return intoHeld[from] ?? '';
  const [x, y] = gateAt(at, index, geometry);
  const entry = at === 'redrive' ? intoGates[from] : edges.consume[0].replace(/\d+$/, String(y));
  const ends: Partial<Record<StateName, string>> = {
    HELD: `${entry}H${x}${gates[at].toHeld}`,
    REDRIVEN: entry + afterStart(edges.redrive[0]),
  };
  return ends[to] ?? backToDlq;
}

/** Where the message rests: on the top right corner of its state. */
export function restOf(state: StateName, { states, rests, envelopeSize }: Geometry): Point {
  const [x, y, width] = states[state];
  return rests?.[state] ?? [x + width - envelopeSize / 4, y - 3];
}

const CORNER_RADIUS = 8;

/** Rounds the corners of a path of horizontal and vertical lines. Any other path is returned as it is. */
export function rounded(path: string): string {
  if (!/^M\d+ \d+([HV][-\d.]+)+$/.test(path)) return path;
  let [x = 0, y = 0] = path.slice(1).split(' ').map(Number.parseFloat);
  const points: Point[] = [[x, y]];
  for (const [, axis, value] of path.matchAll(/([HV])([-\d.]+)/g)) {
    [x, y] = axis === 'H' ? [Number(value), y] : [x, Number(value)];
    points.push([x, y]);
  }
  const step = (from: number, to: number): number => from + Math.max(-CORNER_RADIUS, Math.min(CORNER_RADIUS, (to - from) / 2));
  const toward = (from: Point, to: Point): Point => [step(from[0], to[0]), step(from[1], to[1])];
  const segment = (point: Point, index: number): string => {
    const [before, after] = [points[index - 1], points[index + 1]];
    return before && after ? `L${toward(point, before)}Q${point} ${toward(point, after)}` : `${before ? 'L' : 'M'}${point}`;
  };
  return points.map(segment).join('');
}
