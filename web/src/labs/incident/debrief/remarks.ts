// The core's remarks on the learner's conduct, in words. The page and the incident note both use them.

import type { Remark, Screen } from '../../../core/types/incident.ts';
import type { DrillContext } from '../context.ts';
import { minutesAgo } from '../time-of-day.ts';
import { describeWithTotal } from './causes.ts';
import { type DebriefText, debriefTexts } from './words.en.ts';

/** What happened, and what to do instead. */
function describeRemark(remark: Remark, { conduct }: DebriefText): [string, string] {
  const instead = conduct.instead[remark.type];
  switch (remark.type) {
    case 'wrong_rollback':
      return [`${remark.time}: ${conduct.wrongRollback(remark.service, remark.broken)}`, instead];
    case 'wrong_fix':
      return [`${remark.time}: ${conduct.wrongFix(remark.segment)}`, instead];
    case 'sent_after_failure':
      return [`${remark.time}: ${conduct.sentAfterFailure(remark.messages)}`, instead];
    case 'sent_after_complaint':
      return [`${remark.time}: ${conduct.sentAfterComplaint(remark.messages)}`, instead];
    case 'delay':
      return [conduct.delay(remark.minutes), instead];
  }
}

/** Oldest first. A delay is a total, and comes last. */
export function describeRemarks({ debrief, clock }: Screen, words: DebriefText): [string, string][] {
  const age = (remark: Remark) => ('time' in remark ? minutesAgo(remark.time, clock) : -1);
  return (debrief?.remarks ?? []).toSorted((a, b) => age(b) - age(a)).map((remark) => describeRemark(remark, words));
}

/** What to do differently: the mistakes that a pass tolerated, and then the remarks. */
export function describeImprovements(context: Pick<DrillContext, 'screen' | 'language'>): [string, string][] {
  const { screen, language } = context;
  const tolerated = screen.debrief?.tolerated ?? [];
  return [...tolerated.map((mistake) => describeWithTotal(mistake, context)), ...describeRemarks(screen, debriefTexts[language])];
}
