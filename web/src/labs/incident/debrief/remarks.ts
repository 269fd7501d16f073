// The core's remarks on the learner's conduct, in words. The page and the incident note both use them.
import type { ConductRemark } from '../../../core/types/incident.ts';
import type { DebriefText } from './words.en.ts';

/** What happened, and what to do instead. */
export function describeRemark(remark: ConductRemark, { conduct }: DebriefText): [string, string] {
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
