// Where a learner continues the course.
import { RESUME } from '../labs/lifecycle/views/cases/progress.ts';
import type { SiteContext } from './context.ts';
import { allStops, type CourseStop, coursePath } from './course.ts';
import type { Stop } from './path.ts';
import { type Completion, isStarted, openStops } from './status.ts';
import { lastPosition } from './visits.ts';

/** The main lab opens at its first unanswered case. */
export const resumable = (stop: CourseStop): CourseStop => (stop.id === 'lifecycle' ? { ...stop, href: `${stop.href}#${RESUME}` } : stop);

/**
 * The first open stop from `position` on, or else an earlier one, or else the finish. Without a position on the path, as after an
 * import or in the bonus, it counts from the last stop with an answer.
 */
export function nextOnPath(site: SiteContext, completion: Completion, position?: string): CourseStop | undefined {
  const stops = coursePath(site);
  const from = stops.find(({ id }) => id === position) ?? stops.findLast((stop) => isStarted(stop, completion));
  return firstOpenOf(site, completion, stops.slice(from && stops.indexOf(from)));
}

/** The first open stop of `stops`. If they are all done, it is the first open stop of the path, or else the finish. */
export function firstOpenOf(site: SiteContext, completion: Completion, stops: CourseStop[], leaving?: Stop): CourseStop | undefined {
  const path = coursePath(site);
  const next = openStops([...stops, ...path], completion).find(({ id }) => id !== leaving?.id) ?? path.at(-1);
  return next && resumable(next);
}

/** Undefined before the learner has started. */
export function resumeStop(site: SiteContext, completion: Completion): CourseStop | undefined {
  const [stops, position] = [allStops(site), lastPosition()];
  const index = stops.findIndex(({ id }) => id === position);
  if (index < 0 && !stops.some((stop) => isStarted(stop, completion))) return undefined;
  const restOfBonus = index >= coursePath(site).length ? stops.slice(index) : [];
  return openStops(restOfBonus, completion)[0] ?? nextOnPath(site, completion, position);
}
