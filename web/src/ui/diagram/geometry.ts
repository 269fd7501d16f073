// Where the states, arrows, gates and actors of the lifecycle diagram are. The narrow layout has the shape of the wide one.
import type { StateName } from '../../core/view.ts';

export type Box = [x: number, y: number, width: number, height: number];

export type Point = [x: number, y: number];

export type EdgeName = 'receive' | 'fails' | 'retries' | 'exhausted' | 'succeeds' | 'redrive' | 'consume';

/** The checkpoints whose gates are drawn. */
export type GateRowName = 'redrive' | 'consume';

interface GateRow {
  first: Point;
  /** 0 draws one tile for the whole row. */
  pitch: number;
  radius: number;
  /** Continues from a gate that refuses to HELD. */
  toHeld: string;
}

export interface Geometry {
  name: 'wide' | 'narrow';
  /** Below 1 in a text column, where the drawing is smaller but its labels are not. */
  scale: number;
  size: Point;
  states: Record<StateName, Box>;
  dlq: [area: Box, label: Point];
  /** Each is a centre and a size. */
  consumer: [at: Point, size: number];
  bank: [at: Point, size: number];
  edges: Record<EdgeName, [path: string, label?: Point]>;
  gates: Record<GateRowName, GateRow>;
  /** Shows where a refusal would lead, until there is one. */
  refusal: string;
  /** The middle of the line about the gates. */
  caption: Point;
  envelopeSize: number;
  /** The arrows below appear only when taken. These lead a redrive from outside the DLQ to the gates. */
  intoGates: Partial<Record<StateName, string>>;
  /** A refused receive. */
  intoHeld: Partial<Record<StateName, string>>;
  /** A handler that fails after a redrive. */
  fromConsumer: Partial<Record<StateName, string>>;
}

export const wide: Geometry = {
  name: 'wide',
  scale: 1,
  size: [896, 398],
  states: {
    READY: [2, 22, 188, 92],
    RETRY: [170, 134, 132, 30],
    QUARANTINED: [10, 208, 180, 90],
    HELD: [202, 208, 160, 90],
    SUCCEEDED: [460, 208, 180, 90],
    REDRIVEN: [714, 208, 180, 90],
  },
  dlq: [
    [0, 180, 372, 128],
    [280, 199],
  ],
  consumer: [[390, 66], 76],
  bank: [[720, 66], 70],
  edges: {
    receive: ['M192 66H352'],
    fails: ['M370 104V149H304', [336, 142]],
    retries: ['M236 134V91H352', [296, 108]],
    exhausted: ['M170 149H100V206'],
    succeeds: ['M390 104V170H550V206', [470, 186]],
    redrive: ['M28 298V356H868V300'],
    consume: ['M804 208V149H410V105', [500, 142]],
  },
  gates: {
    redrive: { first: [84, 356], pitch: 104, radius: 18, toHeld: 'V320H292V300' },
    consume: { first: [774, 149], pitch: -30, radius: 12, toHeld: 'V196H382V240H364' },
  },
  refusal: 'M240 356V300',
  caption: [560, 329],
  envelopeSize: 48,
  intoGates: {
    READY: 'M2 68H-8V316H28',
    RETRY: 'M170 149H-8V316H28',
    HELD: 'M216 298V316H28',
    SUCCEEDED: 'M476 298V314H28',
    REDRIVEN: 'M730 298V314H28',
  },
  intoHeld: { READY: 'M40 114V172H382V240H364', RETRY: 'M236 164V172H382V240H364' },
  fromConsumer: { HELD: 'M380 104V240H364', QUARANTINED: 'M380 104V172H140V206' },
};

export const narrow: Geometry = {
  name: 'narrow',
  scale: 1,
  size: [344, 268],
  states: {
    READY: [1, 12, 86, 64],
    RETRY: [8, 86, 98, 22],
    QUARANTINED: [3, 136, 94, 64],
    HELD: [100, 136, 82, 64],
    SUCCEEDED: [190, 136, 78, 64],
    REDRIVEN: [273, 136, 70, 64],
  },
  dlq: [
    [0, 118, 185, 86],
    [84, 131],
  ],
  consumer: [[138, 38], 46],
  bank: [[314, 36], 40],
  edges: {
    receive: ['M89 38H116'],
    fails: ['M126 61V97H108'],
    retries: ['M96 86V51H116'],
    exhausted: ['M50 108V134'],
    succeeds: ['M138 61V112H229V134'],
    redrive: ['M12 200V232H332V202'],
    consume: ['M308 136V97H150V62'],
  },
  gates: {
    redrive: { first: [40, 232], pitch: 38, radius: 13, toHeld: 'V211H154V202' },
    consume: { first: [240, 97], pitch: 0, radius: 11, toHeld: 'V123H160V134' },
  },
  refusal: 'M135 232V202',
  caption: [172, 263],
  envelopeSize: 30,
  intoGates: {
    READY: 'M1 44H-4V211H12',
    RETRY: 'M8 97H-4V211H12',
    HELD: 'M112 200V211H12',
    SUCCEEDED: 'M204 200V211H12',
    REDRIVEN: 'M286 200V211H12',
  },
  intoHeld: { READY: 'M4 76V113H116V134', RETRY: 'M92 108V113H116V134' },
  fromConsumer: { HELD: 'M132 61V134', QUARANTINED: 'M132 61V113H28V134' },
};

/** The centre of a gate. */
export function gateAt(row: GateRowName, index: number, { gates }: Geometry): Point {
  const { first, pitch } = gates[row];
  return [first[0] + index * pitch, first[1]];
}

/** Half the width of a tile that stands for a whole row. */
export const ROW_TILE_REACH = 36;

/** Where the message waits for a gate's verdict, so that the gate stays visible. */
export function beforeGate(row: GateRowName, index: number, geometry: Geometry): Point {
  const [x, y] = gateAt(row, index - (row === 'redrive' ? 0.5 : 1), geometry);
  return [geometry.gates[row].pitch ? x : x + ROW_TILE_REACH + geometry.envelopeSize / 2, y];
}

/** Where the message rests: in its state's box, or beside RETRY, which is too low for it. */
export function restOf(state: StateName, { name, states, envelopeSize }: Geometry): Point {
  const [x, y, width, height] = states[state];
  if (state !== 'RETRY') return [x + width / 2, y + height - envelopeSize / 2];
  return [name === 'wide' ? x - envelopeSize * 0.6 : x + width + envelopeSize * 0.6, y + height / 2];
}

/** Where the message is while the consumer handles it. */
export const atConsumer = ({ consumer: [[x, y], size] }: Geometry): Point => [x - size / 2 - 8, y + 8];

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
