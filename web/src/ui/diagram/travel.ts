// The envelope's way to a result: along each arrow that it took, through each gate that the core evaluated, and to the consumer.
import type { Gate, LabScreen, Transition } from '../../core/view.ts';
import { gatesOf, refusalIndex } from './gate-row.ts';
import { atConsumer, beforeGate, type GateRowName, type Geometry, type Point, restOf } from './geometry.ts';
import { arrowsOf, reachesConsumer } from './routes.ts';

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
  /** The consumer is calling the downstream system, or this attempt has its outcome. */
  attempt?: 'calling' | 'ended' | undefined;
}

/** The attempts that the envelope has not brought to the consumer yet. */
export const attemptsAhead = (leg: Leg | undefined): Transition[] =>
  leg?.remaining.slice(leg.attempt ? 1 : 0).filter(reachesConsumer) ?? [];

type Part = Omit<Leg, 'remaining' | 'from'>;

const MILLISECONDS = { arrow: 420, gate: 190, finalGate: 110, refusal: 550, call: 550, skippedGates: 1200 };

/** A long receive cycle shows its first transition and this many of its last. */
const LAST_TRANSITIONS = 4;

function throughGates(row: GateRowName, transition: Transition, screen: LabScreen, geometry: Geometry): Part[] {
  const refusal = refusalIndex(transition, screen);
  const gates = gatesOf(row, screen).slice(0, refusal === undefined ? undefined : refusal + 1);
  if (gates.every(({ verdict }) => verdict === 'off')) return [];
  const pause = row === 'redrive' ? MILLISECONDS.gate : MILLISECONDS.finalGate;
  const entry = (arrowsOf(transition, geometry)[0]?.path ?? '').replace(new RegExp(`(V${geometry.gates[row].first[1]}).*`), '$1');
  return gates.map(({ gate }, index) => ({
    ...{ pause: index === 0 ? MILLISECONDS.arrow : pause, routes: index === 0 ? [entry] : [] },
    ...{ to: beforeGate(row, index, geometry), evaluated: index, gate },
  }));
}

function partsOf(transition: Transition, screen: LabScreen, geometry: Geometry): Part[] {
  const { at, refused_by } = transition;
  const to = restOf(transition.to, geometry);
  const [first = '', ...others] = arrowsOf(transition, geometry, refusalIndex(transition, screen)).map(({ path }) => path);
  const through = at === 'receive' ? [] : throughGates(at, transition, screen, geometry);
  const last = through.at(-1);
  const leg = { pause: MILLISECONDS.arrow, evaluated: through.length };
  // The rest of the first arrow, from the last gate on.
  const onward = last ? `M${last.to}${first.slice(first.indexOf('H', first.indexOf(`V${last.to[1]}`)))}` : first;
  if (last && refused_by) {
    const refused = { ...leg, gate: refused_by };
    return [...through, { ...refused, pause: MILLISECONDS.refusal, routes: [], to: last.to }, { ...refused, routes: [onward], to }];
  }
  if (!reachesConsumer(transition)) {
    return [...through, { ...leg, ...(at === 'redrive' && !last && { pause: MILLISECONDS.skippedGates }), routes: [onward], to }];
  }
  const waiting = { ...leg, pause: MILLISECONDS.call, routes: [], to: atConsumer(geometry) };
  const call = transition.to === 'SUCCEEDED' ? (['calling', 'ended'] as const).map((attempt) => ({ ...waiting, attempt })) : [];
  return [...through, { ...leg, routes: [onward], to: waiting.to }, ...call, { ...leg, routes: others, to, attempt: 'ended' }];
}

/** `screen` is the result of the transitions `moved`. */
export const travelOf = (moved: Transition[], screen: LabScreen, geometry: Geometry): Leg[] =>
  moved.flatMap((transition, index) =>
    index > 0 && index < moved.length - LAST_TRANSITIONS
      ? []
      : partsOf(transition, screen, geometry).map((part, at, parts) => ({
          ...part,
          from: parts[at - 1]?.to ?? restOf(transition.from, geometry),
          remaining: moved.slice(index),
        })),
  );
