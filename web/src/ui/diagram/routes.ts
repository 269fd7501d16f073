// The arrows that a transition takes from state to state.
import type { StateName, Transition } from '../../core/view.ts';
import { type EdgeName, type GateRowName, type Geometry, gateAt } from './geometry.ts';

export interface Arrow {
  path: string;
  /** Undefined for one that is drawn only when taken. */
  edge?: EdgeName;
}

const INTO_CONSUMER: Partial<Record<StateName, EdgeName>> = { READY: 'receive', RETRY: 'retries', REDRIVEN: 'consume' };

/** The edges after the consumer, by the state that they lead to. */
const OUT_OF_CONSUMER: Partial<Record<StateName, EdgeName[]>> = {
  RETRY: ['fails'],
  QUARANTINED: ['fails', 'exhausted'],
  SUCCEEDED: ['succeeds'],
};

const named = (edge: EdgeName, { edges }: Geometry): Arrow => ({ path: edges[edge][0], edge });

/** Whether the transition is an attempt, and not a move between queues or a refusal. */
export const reachesConsumer = ({ from, to, at, refused_by }: Transition): boolean =>
  at !== 'redrive' && !refused_by && !(at === 'receive' && (to === 'HELD' || (from === 'RETRY' && to === 'QUARANTINED')));

/** From a state to the gate at `index` of a row. */
function toGate(row: GateRowName, from: StateName, index: number, geometry: Geometry): string {
  const [x, y] = gateAt(row, index, geometry);
  const start = (row === 'redrive' && geometry.intoGates[from]) || geometry.edges[row][0].replace(/V.*/, '');
  return `${start}V${y}H${x}`;
}

/** A refusal leaves from the gate at `index`; by default, from the middle of its row. */
export function arrowsOf(transition: Transition, geometry: Geometry, index = transition.at === 'redrive' ? 3.5 : 2): Arrow[] {
  const { from, to, at, refused_by } = transition;
  const drawn = (path: string | undefined): Arrow[] => (path ? [{ path }] : []);
  if (reachesConsumer(transition)) {
    const into = named(INTO_CONSUMER[from] ?? 'receive', geometry);
    const failure = at === 'consume' ? geometry.fromConsumer[to] : undefined;
    return [into, ...(failure ? drawn(failure) : (OUT_OF_CONSUMER[to] ?? []).map((edge) => named(edge, geometry)))];
  }
  if (at === 'receive') return to === 'QUARANTINED' ? [named('exhausted', geometry)] : drawn(geometry.intoHeld[from]);
  if (refused_by) return drawn(toGate(at, from, index, geometry) + geometry.gates[at].toHeld);
  const into = geometry.intoGates[from];
  return into ? drawn(into + geometry.edges.redrive[0].replace(/^M[\d ]+/, '')) : [named('redrive', geometry)];
}
