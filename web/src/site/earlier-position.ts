// Migrates a position that was stored for an earlier order of the path, so that Continue skips no open stop that has moved before it.
import type { SiteContext } from './context.ts';
import { allStops, coursePath } from './course.ts';
import { openStops, unverifiedCompletion } from './status.ts';
import { lastPosition, positionVersion, recordPosition } from './visits.ts';

const START = 'lifecycle lesson first-incident-v2 missing-row refund delivery handlers two-workers inbox outbox pattern-exercises upsert';
const END = 'periodic timers clocks workflow payments-v2 end';

/** By the stored format's version, without the stops of today's bonus. */
const EARLIER_ORDERS = new Map([
  ['2', `${START} exactly-once flow retry-storm run-book flow-levels second-reader hot-key lag-in-time ${END}`],
  ['3', `${START} second-reader hot-key flow retry-storm run-book flow-levels lag-in-time exactly-once ${END}`],
]);

export function migratePosition(site: SiteContext): void {
  const earlier = EARLIER_ORDERS.get(positionVersion())?.split(' ');
  const position = lastPosition();
  const last = earlier && allStops(site).find(({ id }) => id === position);
  if (!last) return;
  const stops = coursePath(site);
  // A position in the bonus has no index, and stays.
  const index = stops.findIndex(({ id }) => id === last.id);
  const moved = stops.filter(({ id }, at) => at < index && earlier.indexOf(id) > earlier.indexOf(last.id));
  recordPosition((openStops(moved, unverifiedCompletion())[0] ?? last).id);
}
