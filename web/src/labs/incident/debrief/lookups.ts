// The lookups that a valid idempotency key made unnecessary, by comparison with the reference solution.
import type { Entry, Screen } from '../../../core/types/drill.ts';
import type { DebriefText } from './words.en.ts';

const countLookups = (timeline: Entry[]): number =>
  timeline.reduce((sum, { event }) => sum + (event.type === 'looked_up' ? event.operations : 0), 0);

/** Only in `expired-keys` is each message type one group, whose keys are all valid or all expired. */
export function extraLookups({ drill, timeline, debrief }: Screen, words: DebriefText): string | undefined {
  if (drill !== 'expired-keys' || !debrief?.is_passed) return undefined;
  const reference = debrief.comparisons.find(({ strategy }) => strategy === 'reference')?.timeline ?? [];
  const repeat = reference.find((_, index) => reference[index - 1]?.event.type === 'stated_safe_to_repeat')?.event;
  const [own, needed] = [countLookups(timeline), countLookups(reference)];
  return repeat?.type === 'redrive_started' && own > needed ? words.extraLookups(own, needed, repeat.types) : undefined;
}
