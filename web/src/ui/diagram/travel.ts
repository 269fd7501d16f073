// The envelope's way to a result: along each arrow that it took, and through each gate that the core evaluated.
import type { Gate, LabScreen, Transition } from '../../core/view.ts';
import { gatesOf, refusalIndex } from './gate-row.ts';
import { afterStart, edgeOf, type Geometry, gateAt, type Point, restOf, routeOf } from './geometry.ts';

export interface Leg {
  /** Its duration in milliseconds. */
  pause: number;
  from: Point;
  routes: string[];
  to: Point;
  /** The transitions that are not complete, starting with this leg's. */
  remaining: Transition[];
  /** How many gates of this transition have given their verdict. */
  evaluated: number;
  /** The gate that the envelope is at. */
  gate?: Gate | undefined;
}

const MILLISECONDS = { arrow: 520, gate: 250, refusal: 650, skippedGates: 1000 };

/** A long receive cycle shows its first transition and this many of its last. */
const LAST_TRANSITIONS = 4;

function legsOf(transition: Transition, screen: LabScreen, geometry: Geometry): Omit<Leg, 'remaining'>[] {
  const { at } = transition;
  const [from, to] = [restOf(transition.from, geometry), restOf(transition.to, geometry)];
  if (at === 'receive' || gatesOf(at, screen).every(({ verdict }) => verdict === 'off')) {
    const pause = at === 'redrive' ? MILLISECONDS.skippedGates : MILLISECONDS.arrow;
    return [{ pause, from, routes: [routeOf(transition, geometry)], to, evaluated: 0 }];
  }
  const refusal = refusalIndex(transition, screen);
  const gates = gatesOf(at, screen).slice(0, refusal === undefined ? undefined : refusal + 1);
  // Just below the gate, so that its icon stays visible.
  const stop = (index: number): Point => {
    const [x, y] = gateAt(at, index, geometry);
    return [x, y + geometry.envelopeSize * 0.6];
  };
  const through = gates.map(({ gate }, index) => ({
    ...{ pause: MILLISECONDS.gate, from: index === 0 ? from : stop(index - 1), routes: [], to: stop(index) },
    ...{ evaluated: index, gate },
  }));
  const last = stop(gates.length - 1);
  const leaving = { pause: MILLISECONDS.arrow, from: last, to, evaluated: gates.length };
  if (refusal === undefined) {
    const onward = at === 'redrive' ? [`M${last}${afterStart(geometry.edges.redrive[0])}`] : [];
    return [...through, { ...leaving, routes: at === 'consume' && !edgeOf(transition) ? [routeOf(transition, geometry)] : onward }];
  }
  const refused = { ...leaving, gate: gates.at(-1)?.gate };
  return [
    ...through,
    { ...refused, pause: MILLISECONDS.refusal, routes: [], to: last },
    { ...refused, routes: [`M${last}${geometry.gates[at].toHeld}`] },
  ];
}

/** `screen` is the result of the transitions `moved`. */
export const travelOf = (moved: Transition[], screen: LabScreen, geometry: Geometry): Leg[] =>
  moved.flatMap((transition, index) =>
    index > 0 && index < moved.length - LAST_TRANSITIONS
      ? []
      : legsOf(transition, screen, geometry).map((leg) => ({ ...leg, remaining: moved.slice(index) })),
  );
