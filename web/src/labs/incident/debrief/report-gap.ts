// The debrief's time bar: the calls that the provider's report missed, and why.
import { nothing } from 'lit';
import type { ReportGap, Screen } from '../../../core/types/incident.ts';
import type { DrillContext } from '../context.ts';
import { timeBar } from '../time-bar.ts';
import { isAboutShortfall } from './verdict.ts';
import { debriefTexts } from './words.en.ts';

/** It is shown if the learner requested the report, and the headline needs no other numbers. */
export function shownGap({ debrief, provider }: Screen): ReportGap | undefined {
  if (!debrief?.report_gap || provider.report_cutoff === null || isAboutShortfall(debrief)) return undefined;
  return debrief.report_gap;
}

export function gapBar(context: DrillContext): unknown {
  const gap = shownGap(context.screen);
  if (!gap) return nothing;
  const { cutoff, other_account, calls, first, last } = gap;
  const label = debriefTexts[context.language].gap(calls);
  return timeBar({ cutoff, calls: { first, last, account: other_account ?? context.screen.brief.account }, label }, context);
}
