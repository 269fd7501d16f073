// What the task line says, and where it leads, once redriven messages have failed again.
import type { Screen } from '../../../core/types/incident.ts';
import { type ConsoleContext, showsCard } from './context.ts';
import { DECISIONS, DEPLOYS, hasFollowedRedrive } from './redrive-offer.ts';

/** The latest redrive had failures, and the learner has neither deployed nor decided anything since. */
export const hasOpenFailure = (screen: Screen): boolean =>
  Boolean(screen.redrive_failures) && !hasFollowedRedrive(screen, [...DEPLOYS, ...DECISIONS]);

/** One of the latest redrive's failed messages is on screen. */
export function showsFailure(context: ConsoleContext): boolean {
  const failures = context.screen.redrive_failures;
  return Boolean(failures && showsCard(context) && context.query.groups.includes(failures.group));
}

export function hasUnreadFailure(context: ConsoleContext): boolean {
  const { screen, view } = context;
  const isUnread = screen.counts.held > view.heldWhenRead && !showsFailure(context);
  return hasOpenFailure(screen) && isUnread;
}

/** Names the rate and the limit, if a redrive with failures was faster than the limit. No deploy helps against that. */
export function rateWarning({ screen, words }: ConsoleContext): string {
  const { redrive_failures: failures, progress, provider } = screen;
  if (!failures || !progress || progress.rate <= provider.rate_limit || hasFollowedRedrive(screen, DECISIONS)) return '';
  const { overLimit, otherError } = words.failed;
  return failures.over_limit > 0
    ? overLimit(failures.over_limit, progress.rate, provider.rate_limit)
    : otherError(progress.rate, provider.rate_limit);
}

/** While the redrive runs, its buttons cannot lead to a message, so this names the error. */
export function errorWarning({ screen: { redrive_failures: failures, groups }, words }: ConsoleContext): string {
  const group = groups.find(({ key }) => key === failures?.group);
  return group && failures?.others ? words.failed.withError(group.error) : '';
}
