// The result in words: the headline and the criteria. The page and the incident note both use them.
import type { Debrief, Finding, Screen } from '../../../core/types/incident.ts';
import type { DebriefText } from './words.en.ts';

function harmHeadline({ kind, cases, operations }: Finding, { complications, score }: Debrief, { headlines, kinds }: DebriefText): string {
  // Without gates, copies can run three times. Several types have no common noun.
  const isTwice = kind === 'duplicated' && !(complications.includes('copies') && cases.some(({ skipped_gates }) => skipped_gates));
  const types = new Set(cases.flatMap(({ message_types }) => message_types));
  const twice = isTwice && types.size === 1 ? Object.entries(headlines.twice).find(([type]) => types.has(type))?.[1] : undefined;
  // Work that ran after its TTL was no longer wanted either, and the picture counts it so.
  return (twice ?? kinds[kind].title)(kind === 'ran_superseded' ? score.tally.unwanted : operations);
}

export const leftInDlq = ({ counts }: Screen): number => counts.quarantined + counts.held;

/** The headline counts the messages without a decision. */
export const isAboutUndecided = ({ criteria }: Debrief): boolean =>
  criteria.did_no_harm && criteria.acted_on_evidence && !criteria.decided_all;

/** The headline counts the work that was not recovered. */
export function isAboutShortfall({ criteria }: Debrief): boolean {
  const hasWorseFault = !criteria.did_no_harm || !criteria.acted_on_evidence || !criteria.decided_all;
  return !hasWorseFault && !criteria.recovered_enough;
}

/** The most important fact about the run. */
export function headline(screen: Screen, debrief: Debrief, words: DebriefText): string {
  const { criteria, score, findings } = debrief;
  const { headlines } = words;
  const [worst] = findings;
  const { remarks, tolerated } = debrief;
  const improvements = remarks.length + tolerated.length;
  // A wrong rollback or a delay hurts customers without duplicating or losing their work.
  const harmless = (fault: string) => (remarks.length > 0 ? fault : headlines.harmless(fault));
  if (debrief.is_passed && leftInDlq(screen) > 0) return headlines.passedWithRest(leftInDlq(screen), improvements);
  if (debrief.is_passed) return improvements > 0 ? headlines.passedWith(improvements) : headlines.passed;
  if (worst && !criteria.did_no_harm) return harmHeadline(worst, debrief, words);
  if (!criteria.acted_on_evidence) return harmless(worst?.kind === 'no_gates' ? headlines.noGates : headlines.unsupported);
  if (isAboutUndecided(debrief)) return words.criteria.decidedCounts(screen.undecided);
  if (isAboutShortfall(debrief)) return harmless(headlines.tooFew(score.still_waiting));
  return headlines.notStopped;
}

export interface Criterion {
  isMet: boolean;
  name: string;
  counts: string;
}

export function criteriaOf({ undecided, brief }: Screen, debrief: Debrief, { criteria: words }: DebriefText): Criterion[] {
  const { criteria, score, stopped_in_time, unsupported } = debrief;
  const { duplicated, unwanted, lost, recovered } = score.tally;
  const skippedGates = debrief.findings.some(({ cases }) => cases.some(({ skipped_gates }) => skipped_gates));
  const shared = [
    { isMet: criteria.did_no_harm, name: words.harm, counts: words.harmCounts(duplicated, unwanted, lost) },
    { isMet: criteria.decided_all, name: words.decided, counts: words.decidedCounts(undecided) },
    { isMet: criteria.acted_on_evidence, name: words.evidence, counts: words[skippedGates ? 'gateCounts' : 'evidenceCounts'](unsupported) },
    {
      isMet: criteria.recovered_enough,
      name: words.recovery,
      counts: words.recoveryCounts(recovered, criteria.required),
    },
  ];
  if (stopped_in_time === null) return shared;
  const limit = stopped_in_time || brief.stop_within === null ? '' : ` (${words.limit(brief.stop_within)})`;
  return [
    ...shared,
    { isMet: stopped_in_time, name: words.stop(brief.stop_within), counts: words.stopCounts(score.minutes_to_stop) + limit },
  ];
}
