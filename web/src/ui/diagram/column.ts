// The wide diagram, fitted to a text column. One unit is one pixel, so its labels keep their size at any width.
import { type Box, type Geometry, type Point, wide } from './geometry.ts';

/** The gates' names need more room below the road than the scale leaves. A compact lab is `low` if it has a story above it, or a finger's controls below. */
export const COLUMN_SIZES = { usual: { scale: 0.735, height: 296 }, low: { scale: 0.66, height: 268 } };

/** What RETRY's name and dots, the DLQ's name, and the bank's two coins need, in pixels. */
const ROOM = { retry: 112, dlqLabel: 164, coins: 130 };

const mapValues = <Value, Table extends Partial<Record<string, Value>>>(table: Table, map: (value: Value) => Value): Table =>
  Object.fromEntries(Object.entries(table).map(([name, value]) => [name, map(value as Value)])) as Table;

export function column(available: number, { scale, height } = COLUMN_SIZES.usual): Geometry {
  const width = Math.min(Math.floor(available), wide.size[0]);
  const across = (x: number): number => Math.round((x * width) / wide.size[0]);
  const down = (y: number): number => Math.round(y * scale);
  const point = ([x, y]: Point): Point => [across(x), down(y)];
  const box = ([x, y, w, h]: Box): Box => [across(x), down(y), across(x + w) - across(x), down(y + h) - down(y)];
  const path = (drawn: string): string =>
    drawn.replace(/([MHV ])(-?\d+)/g, (_, command: string, at: string) => command + ('MH'.includes(command) ? across : down)(Number(at)));
  const [dlq, [retryX, retryY, retryWidth, retryHeight]] = [box(wide.dlq[0]), box(wide.states.RETRY)];
  const missing = Math.max(0, ROOM.retry - retryWidth);
  const [bankX, bankY] = point(wide.bank[0]);
  const { redrive, consume } = wide.gates;
  const pitch = Math.floor(width / 8) - 1;
  const edges = mapValues(wide.edges, ([drawn]: [string, Point?]): [string, Point?] => [path(drawn)]);
  return {
    name: 'wide',
    scale,
    size: [width, height],
    states: { ...mapValues(wide.states, box), RETRY: [retryX - missing, retryY, retryWidth + missing, retryHeight] },
    dlq: [dlq, [dlq[2] - ROOM.dlqLabel / 2, down(wide.dlq[1][1]) + 1]],
    consumer: [point(wide.consumer[0]), down(wide.consumer[1])],
    bank: [[Math.min(bankX, width - ROOM.coins), bankY], down(wide.bank[1])],
    // Only this label has room.
    edges: { ...edges, retries: [edges.retries[0], [across(294), down(112)]] },
    gates: {
      redrive: { first: [Math.round(width / 2 - 3.5 * pitch), down(redrive.first[1])], pitch, radius: 14, toHeld: path(redrive.toHeld) },
      consume: { first: point(consume.first), pitch: -22, radius: 9, toHeld: path(consume.toHeld) },
    },
    refusal: path(wide.refusal),
    caption: [across(wide.caption[0]), down(wide.caption[1]) - 2],
    envelopeSize: down(wide.envelopeSize),
    intoGates: mapValues(wide.intoGates, path),
    intoHeld: mapValues(wide.intoHeld, path),
    fromConsumer: mapValues(wide.fromConsumer, path),
  };
}
