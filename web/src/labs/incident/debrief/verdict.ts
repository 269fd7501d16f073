// The result in words: the headline and the criteria. The page and the incident note both use them.
import type { Debrief, Finding, FindingCase, Screen } from '../../../core/types/drill.ts';
import type { Mistake } from './findings.ts';
import type { DebriefText } from './words.en.ts';

function harmHeadline({ kind, cases, operations }: Finding, { complications }: Debrief, { headlines, kinds }: DebriefText): string {
  // Without gates, copies can run three times. Several types have no common noun.
  const isTwice = kind === 'duplicated' && !(complications.includes('copies') && cases.some(({ skipped_gates }) => skipped_gates));
  const types = new Set(cases.flatMap(({ message_types }) => message_types));
  const twice = isTwice && types.size === 1 ? Object.entries(headlines.twice).find(([type]) => types.has(type))?.[1] : undefined;
  return (twice ?? kinds[kind].title)(operations);
}

export const leftInDlq = ({ counts }: Screen): number => counts.quarantined + counts.held;

/** The most important fact about the run. */
export function headline(screen: Screen, debrief: Debrief, words: DebriefText): string {
  const { criteria, score, findings } = debrief;
  const { headlines } = words;
  const [worst] = findings;
  const { remarks = [] } = debrief;
  // A wrong rollback or a delay hurts customers without duplicating or losing their work.
  const harmless = (fault: string) => (remarks.length > 0 ? fault : headlines.harmless(fault));
  if (debrief.is_passed && leftInDlq(screen) > 0) return headlines.passedWithRest(leftInDlq(screen), remarks.length);
  if (debrief.is_passed) return remarks.length > 0 ? headlines.passedWith(remarks.length) : headlines.passed;
  if (worst && !criteria.did_no_harm) return harmHeadline(worst, debrief, words);
  if (!criteria.acted_on_evidence) return harmless(worst?.kind === 'no_gates' ? headlines.noGates : headlines.unsupported);
  if (!criteria.decided_all) return words.criteria.decidedCounts(screen.undecided);
  if (!criteria.recovered_enough) return harmless(headlines.tooFew(score.tally.recovered, criteria.recoverable));
  return headlines.notStopped;
}

/** Closing the incident is one action, although its groups needed different things. */
function asOneCase(cases: FindingCase[]): FindingCase | undefined {
  const message_types = [...new Set(cases.flatMap((found) => found.message_types))];
  return cases[0] && { ...cases[0], message_types, operation_ids: cases.flatMap((found) => found.operation_ids) };
}

/** The first action behind a failure's headline. A late stop has none, whatever else went less than perfectly. */
export function mistakeOf({ criteria, findings }: Debrief): Mistake | undefined {
  const { did_no_harm, acted_on_evidence, decided_all, recovered_enough } = criteria;
  const finding = findings.find(({ is_remark }) => !is_remark);
  const found = finding?.kind === 'undecided' ? asOneCase(finding.cases) : finding?.cases[0];
  const isLateOnly = did_no_harm && acted_on_evidence && decided_all && recovered_enough;
  return finding && found && !isLateOnly ? { kind: finding.kind, found } : undefined;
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
