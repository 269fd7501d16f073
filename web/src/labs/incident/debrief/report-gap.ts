// The debrief's time bar: the calls that the provider's report missed, and why.
import { html, nothing } from 'lit';
import type { ReportGap, Screen } from '../../../core/types/incident.ts';
import type { DrillContext } from '../context.ts';
import { evidenceTexts } from '../evidence/words.en.ts';
import { timeBar } from '../time-bar.ts';
import { isAboutShortfall } from './verdict.ts';
import { debriefTexts } from './words.en.ts';

/** In the drill that is about the report, always. Elsewhere, if the learner requested it and the headline needs no other numbers. */
export function shownGap({ debrief, drill, provider }: Screen): ReportGap | undefined {
  if (!debrief?.report_gap) return undefined;
  const isRelevant = provider.report_cutoff !== null && !isAboutShortfall(debrief);
  return isRelevant || drill === 'missing-row' ? debrief.report_gap : undefined;
}

export function gapBar({ screen, language }: DrillContext): unknown {
  const gap = shownGap(screen);
  if (!gap) return nothing;
  const { cutoff, other_account, calls, first, last } = gap;
  const words = debriefTexts[language].gap;
  const { account } = screen.brief;
  const label = html`<b>${other_account ? words.otherAccount(calls, other_account) : words.late(calls, cutoff, account)}</b>`;
  return timeBar(screen, {
    calls: { first, last, label },
    isOtherAccount: other_account !== null,
    report: { cutoff, label: evidenceTexts[language].provider.coverage(cutoff, account) },
  });
}
