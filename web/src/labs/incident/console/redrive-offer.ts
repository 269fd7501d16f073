// What the main button may offer after a redrive has begun. A warning about it rules out sending the rest.
import type { Entry, Screen } from '../../../core/types/incident.ts';
import { minutesAgo } from '../time-of-day.ts';

export type RedriveOffer =
  /** It is running, and has failed or drawn a complaint. */
  | 'stop'
  /** It has ended, and support has reported harm. */
  | 'complaint'
  /** It has ended with failures, and nothing has changed since. */
  | 'failure'
  /** A fix or a rollback has followed it, and is untested. */
  | 'canary'
  | 'rest';

/** A wait after every further canary would add up to the 30 minutes that the debrief calls a delay. */
const MAX_REDRIVES_WITH_WAIT = 5;
export const DEPLOYS: Entry['event']['type'][] = ['rolled_back', 'rollback_undone', 'fix_deployed', 'segment_fix_deployed'];
export const DECISIONS: Entry['event']['type'][] = ['held', 'archived'];

/** The complaints about a redrive. Lost work comes from archiving. */
export const complaints = ({ channel }: Screen): Screen['channel'] =>
  channel.filter(({ topic }) => topic.type === 'complaint' && topic.harm !== 'lost');

const hasComplaintAfter = (start: Entry, screen: Screen): boolean =>
  complaints(screen).some(({ time }) => minutesAgo(time, screen.clock) < minutesAgo(start.time, screen.clock));

/** Whether support has reported harm since the latest redrive began. */
export function hasNewComplaint(screen: Screen): boolean {
  const latest = screen.timeline.findLast(({ event }) => event.type === 'redrive_started');
  return latest !== undefined && hasComplaintAfter(latest, screen);
}

/** Whether one of these events has happened since the latest redrive began. */
export function hasFollowedRedrive({ timeline }: Screen, types: Entry['event']['type'][]): boolean {
  const start = timeline.findLastIndex(({ event }) => event.type === 'redrive_started');
  return timeline.slice(start).some(({ event }) => types.includes(event.type));
}

export function redriveOffer(screen: Screen): RedriveOffer | undefined {
  const { progress, rest, timeline } = screen;
  const isRelated = ({ event }: Entry) => event.type === 'redrive_started' && event.types.some((type) => progress?.types.includes(type));
  const [first, latest] = [timeline.find(isRelated), timeline.findLast(isRelated)];
  if (!progress || !first || !latest) return undefined;
  if (progress.is_running) return progress.failed > 0 || hasComplaintAfter(latest, screen) ? 'stop' : undefined;

  // A second canary does not answer a complaint about the first.
  if (hasComplaintAfter(first, screen)) return rest || !hasFollowedRedrive(screen, DECISIONS) ? 'complaint' : undefined;
  if (rest) return progress.failed > 0 || hasFollowedRedrive(screen, DEPLOYS) ? 'canary' : 'rest';
  return progress.failed > 0 && !hasFollowedRedrive(screen, [...DEPLOYS, ...DECISIONS]) ? 'failure' : undefined;
}

/** The learner has named a fix, right or wrong, and has sent nothing since, although messages are left to send. */
export const hasUntestedFix = ({ timeline, undecided }: Screen): boolean =>
  undecided > 0 &&
  timeline.findLast(({ event }) => ['segment_fix_deployed', 'redrive_started'].includes(event.type))?.event.type === 'segment_fix_deployed';

/** Whether to offer a wait for complaints after a canary: once, and not against a time limit. Version 1 has no complaints. */
export function isWaitDue({ brief, timeline, clock, durations, deadline, stopped_after }: Screen): boolean {
  const ends = timeline.filter(({ event }) => event.type === 'redrive_ended');
  const end = ends.at(-1);
  if (!end || brief.version === 1 || deadline || stopped_after === null) return false;
  return ends.length <= MAX_REDRIVES_WITH_WAIT && minutesAgo(end.time, clock) < durations.wait;
}

/** The fastest rate that leaves half of the provider's limit to live traffic, and is no faster than the core suggests. */
export const cautiousRate = ({ rates, brief, provider }: Screen): number =>
  rates.findLast((rate) => rate <= Math.min(brief.default_rate, provider.rate_limit / 2)) ?? Math.min(...rates);

/** The rate to use again without asking: the learner's latest, unless that is above the provider's limit. */
export const repeatableRate = (screen: Screen, latest: number | undefined): number =>
  latest !== undefined && latest <= screen.provider.rate_limit ? latest : cautiousRate(screen);
