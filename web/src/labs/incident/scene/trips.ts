// Where each message is in the picture, and how the messages moved between two screens.
import type { GroupKey, Place, Screen } from '../../../core/types/incident.ts';

/** A lane's key, or a place outside the DLQ. New messages are at the consumer. */
export type Spot = GroupKey | 'consumer' | 'redriven' | 'succeeded' | 'archived';

export interface Trip {
  from: Spot;
  to: Spot;
  messages: number;
}

const isInDlq = (place: Place): boolean => place === 'quarantined' || place === 'held';

export const isLane = (spot: Spot): boolean => /^\d/.test(spot);

/** By message ID. The core lists the DLQ's messages in the order of their groups. */
export function spotsOf({ dots, groups }: Screen): Map<number, Spot> {
  const keys = groups.flatMap(({ key, messages }) => Array<Spot>(messages).fill(key)).values();
  const spots = new Map<number, Spot>();
  for (const { ids, place } of dots) {
    const outside = place === 'ready' || place === 'retry' ? 'consumer' : place;
    for (const id of ids) spots.set(id, (isInDlq(place) && keys.next().value) || outside);
  }
  return spots;
}

/** Includes the messages that stayed where they were. */
export function tripsBetween(before: Screen, after: Screen): Trip[] {
  const origins = spotsOf(before);
  const trips = new Map<string, Trip>();
  for (const [id, to] of spotsOf(after)) {
    const from = origins.get(id) ?? 'consumer';
    const trip = trips.get(`${from} ${to}`) ?? { from, to, messages: 0 };
    trip.messages += 1;
    trips.set(`${from} ${to}`, trip);
  }
  return [...trips.values()];
}

/** The messages did not move, although their lane may have changed. A key starts with its state. */
export const isAtRest = ({ from, to }: Trip): boolean => from === to || (isLane(from) && isLane(to) && from[0] === to[0]);

/** For each lane that split, the lanes that have its messages now. */
export function splitsOf(trips: Trip[]): Spot[][] {
  const resting = trips.filter((trip) => isAtRest(trip) && isLane(trip.from));
  const partsOf = (lane: Spot): Spot[] => resting.filter(({ from }) => from === lane).map(({ to }) => to);
  return [...new Set(resting.map(({ from }) => from))].map(partsOf).filter((parts) => parts.length > 1);
}
