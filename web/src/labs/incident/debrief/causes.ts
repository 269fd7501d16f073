// Why a run failed, in this learner's terms: what they did or left too long, and what to do instead.
import type { Advice, Basis, Debrief, Delay, FindingKind, FirstMistake, Screen } from '../../../core/types/drill.ts';
import { type DrillContext, hasTranscripts } from '../context.ts';
import { meaningsOf } from '../meaning.ts';
import { describeAction, type Mistake, sentence } from './findings.ts';
import { mistakeOf } from './verdict.ts';
import { type DebriefText, debriefTexts } from './words.en.ts';

export type Cause = FirstMistake | ({ type: 'delay' } & Delay);

export interface Causes {
  /** The one behind the headline. */
  main: Cause | undefined;
  /** Whatever else would fail the replay again. It starts with the reason for where the replay starts. */
  others: Cause[];
}

/** These fail a run only if it recovered too little. */
const MISSED_WORK: FindingKind[] = ['not_fixed', 'partial_fix', 'rate_limit', 'missed_ttl', 'held_recoverable'];

/** The first action of each kind. Closing is left out, because the page offers it for a run that has already failed. */
function failingDecisions({ findings, criteria }: Debrief): FirstMistake[] {
  return findings.flatMap(({ kind, is_remark, cases: [found] }) => {
    const isForgiven = is_remark || kind === 'undecided' || (criteria.recovered_enough && MISSED_WORK.includes(kind));
    return found && !isForgiven ? [{ type: 'decision', kind, found }] : [];
  });
}

/** The wrong rollbacks that were still in place at the end. */
function lastingRollbacks({ deploys }: Screen, { remarks = [] }: Debrief): FirstMistake[] {
  const isLasting = (service: string): boolean => Boolean(deploys?.some((deploy) => deploy.service === service && deploy.is_rolled_back));
  return remarks.flatMap((remark) => (remark.type === 'wrong_rollback' && isLasting(remark.service) ? [remark] : []));
}

/** One action can be behind several findings. */
const actionOf = (cause: Cause): unknown =>
  cause.type === 'decision' ? cause.found.replay : cause.type === 'wrong_rollback' ? cause.service : cause.limit;

export function causesOf(screen: Screen, debrief: Debrief): Causes {
  if (!debrief.second_chance) return { main: undefined, others: [] };
  const { first_mistake: first, delay } = debrief.second_chance;
  const worst = mistakeOf(debrief);
  const late: Cause | null = delay && { type: 'delay', ...delay };
  const main: Cause | null = worst ? { type: 'decision', ...worst } : (first ?? late);
  const all = [main, late, first, ...lastingRollbacks(screen, debrief), ...failingDecisions(debrief)].filter((cause) => cause !== null);
  const distinct = all.filter((cause, index) => all.findIndex((other) => actionOf(other) === actionOf(cause)) === index);
  return { main: distinct[0], others: distinct.slice(1) };
}

/** The core's advice in one sentence: the steps that were missing, then the response. Some mistakes are in how that was done. */
function advice({ kind, found }: Mistake, { instead, forAgents }: DebriefText, isAgent: boolean): string {
  const responses: Partial<Record<FindingKind, string>> = instead.responses;
  if (kind === 'undecided' || kind === 'missed_ttl') return instead.sentence([], instead.responses[kind]);
  const phrase = (step: Advice): string => (isAgent && step === 'read_logs' ? forAgents.readFirst : instead.steps[step]);
  const steps = found.advice.map(phrase);
  const response = steps.pop() ?? '';
  return instead.sentence(steps, responses[kind] ?? response);
}

/** As a phrase, such as "you held …". */
export function describeMistake(mistake: FirstMistake, { language }: Pick<DrillContext, 'language'>): string {
  return mistake.type === 'decision' ? describeAction(mistake, language) : debriefTexts[language].actions.rolledBack(mistake.service);
}

/** What tells apart groups that look alike. Any other basis is in the group's lane, or the advice says to obtain it. */
const DECIDING_EVIDENCE: Basis[] = [
  'log_showed_no_call',
  'log_showed_response',
  'after_cutoff',
  'report_had_no_row',
  'other_account',
  'key_expired',
  'checkpoint_had_writes',
  'run_unfinished',
];

/** The evidence that the learner had and overlooked, and the messages that it is about. */
export function overlookedEvidence(
  cause: Cause | undefined,
  context: Pick<DrillContext, 'screen' | 'language'>,
): { types: string; evidence: string } | undefined {
  if (cause?.type !== 'decision' || cause.kind === 'undecided') return undefined;
  const { basis, message_types } = cause.found;
  if (!DECIDING_EVIDENCE.includes(basis)) return undefined;
  return { types: meaningsOf(message_types, context.language), evidence: sentence(basis, context) };
}

/** What happened, and what to do instead: a sentence each. */
export function describeCause(cause: Cause, context: Pick<DrillContext, 'screen' | 'language'>): [string, string] {
  const { screen, language } = context;
  const words = debriefTexts[language];
  const { instead, delays } = words;
  switch (cause.type) {
    case 'decision': {
      const action = describeMistake(cause, context);
      const isGuess = cause.kind === 'unsupported_redrive' || cause.kind === 'unsupported_archive';
      return [words.cause(cause.found.time, isGuess ? words.guessed(action) : action), advice(cause, words, hasTranscripts(screen))];
    }
    case 'wrong_rollback':
      return [words.cause(cause.time, describeMistake(cause, context)), instead.sentence([], instead.rollBack)];
    case 'delay': {
      const response = cause.limit === 'ttl' ? instead.responses.missed_ttl : instead.stopFirst(screen.brief.stop_within);
      return [delays.sentence(delays[cause.limit], cause.minutes_waited), instead.sentence([], response)];
    }
  }
}
