// Migrates a position that was stored for the path's earlier order, so that Continue skips no stop that has moved before it.
import { type Completion, readCompletion } from './completion.ts';
import type { SiteContext } from './context.ts';
import { coursePath, exerciseSetsOf } from './course.ts';
import type { StopId } from './path.ts';
import { isStopDone } from './progress.ts';
import { hasEarlierPosition, lastPosition, recordPosition } from './visits.ts';

const EARLIER_ORDER: StopId[] = [
  'lifecycle',
  'lesson',
  'first-incident-v2',
  'missing-row',
  'refund',
  'delivery',
  'handlers',
  'two-workers',
  'inbox',
  'outbox',
  'pattern-exercises',
  'upsert',
  'exactly-once',
  'expired-keys',
  'agent-v2',
  'flow',
  'retry-storm',
  'run-book',
  'flow-levels',
  'second-reader',
  'hot-key',
  'lag-in-time',
  'periodic',
  'timers',
  'clocks',
  'workflow',
  'payments-v2',
  'end',
];

export async function migratePosition(site: SiteContext, known?: Completion): Promise<void> {
  const completion = known ?? (await readCompletion(exerciseSetsOf(site)));
  const stops = coursePath(site);
  const last = stops.find(({ id }) => id === lastPosition());
  if (!last || !hasEarlierPosition()) return;
  const passed = EARLIER_ORDER.slice(0, EARLIER_ORDER.indexOf(last.id));
  const skipped = stops.slice(0, stops.indexOf(last)).find((stop) => !passed.includes(stop.id) && !isStopDone(site, stop, completion));
  recordPosition((skipped ?? last).id);
}
