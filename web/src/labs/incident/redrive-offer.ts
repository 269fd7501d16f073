// What the main button may offer after a redrive has begun. A warning about it rules out sending the rest.
import type { Entry, Screen } from '../../core/types/drill.ts';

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

const MINUTES_PER_DAY = 24 * 60;
const DEPLOYS: Entry['event']['type'][] = ['rolled_back', 'rollback_undone', 'fix_deployed', 'segment_fix_deployed'];
const DECISIONS: Entry['event']['type'][] = ['held', 'archived'];

function minuteOfDay(time: string): number {
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  return 60 * hours + minutes;
}

/** The complaints about a redrive. Lost work comes from archiving. */
export const complaints = ({ channel }: Screen): Screen['channel'] =>
  channel.filter(({ topic }) => topic.type === 'complaint' && topic.harm !== 'lost');

function hasComplaintAfter(start: Entry, screen: Screen): boolean {
  const minutesAgo = (time: string) => (minuteOfDay(screen.clock) - minuteOfDay(time) + MINUTES_PER_DAY) % MINUTES_PER_DAY;
  return complaints(screen).some(({ time }) => minutesAgo(time) < minutesAgo(start.time));
}

export function redriveOffer(screen: Screen): RedriveOffer | undefined {
  const { progress, rest, timeline } = screen;
  const isRelated = ({ event }: Entry) => event.type === 'redrive_started' && event.types.some((type) => progress?.types.includes(type));
  const [first, latest] = [timeline.find(isRelated), timeline.findLast(isRelated)];
  if (!progress || !first || !latest) return undefined;
  if (progress.is_running) return progress.failed > 0 || hasComplaintAfter(latest, screen) ? 'stop' : undefined;

  const hasFollowed = (types: string[]) => timeline.slice(timeline.indexOf(latest)).some(({ event }) => types.includes(event.type));
  // A second canary does not answer a complaint about the first.
  if (hasComplaintAfter(first, screen)) return rest || !hasFollowed(DECISIONS) ? 'complaint' : undefined;
  if (rest) return progress.failed > 0 || hasFollowed(DEPLOYS) ? 'canary' : 'rest';
  return progress.failed > 0 && !hasFollowed([...DEPLOYS, ...DECISIONS]) ? 'failure' : undefined;
}

/** The fastest rate that leaves half of the provider's limit to live traffic, and is no faster than the core suggests. */
export const cautiousRate = ({ rates, brief, provider }: Screen): number =>
  rates.findLast((rate) => rate <= Math.min(brief.default_rate, provider.rate_limit / 2)) ?? Math.min(...rates);
