// The core's causes of a failure, in this learner's terms: what they did or left too long, what came of it, and what to do instead.
import type { Advice, Basis, FailureCause, FindingKind, Mistake, Screen, SentRedrive } from '../../../core/types/incident.ts';
import { type DrillContext, hasTranscripts } from '../context.ts';
import { meaningsOf } from '../meaning.ts';
import { describeAction, disputedClaim, type FoundAction, sentence } from './findings.ts';
import { type DebriefText, debriefTexts } from './words.en.ts';

type Context = Pick<DrillContext, 'screen' | 'language'>;
type Decision = Extract<Mistake, { type: 'decision' }>;

/** The core's advice in one sentence: the steps that were missing, then the response. Some mistakes are in how that was done. */
function advice({ kind, found }: FoundAction, { instead, forAgents }: DebriefText, isAgent: boolean): string {
  const responses: Partial<Record<FindingKind, string>> = instead.responses;
  if (kind === 'undecided' || kind === 'missed_ttl') return instead.sentence([], instead.responses[kind]);
  const phrase = (step: Advice): string => (isAgent && step === 'read_logs' ? forAgents.readFirst : instead.steps[step]);
  const steps = found.advice.map(phrase);
  const response = steps.pop() ?? '';
  return instead.sentence(steps, responses[kind] ?? response);
}

/** How a redrive was sent, as far as that is the mistake. */
function manner({ kind, found }: Decision, redrive: SentRedrive, screen: Screen, { sent: { manners } }: DebriefText): string {
  if (kind === 'rate_limit') return manners.tooFast(redrive.rate, screen.provider.rate_limit);
  if (found.skipped_gates) return manners.withoutGates;
  if (kind === 'not_fixed') return manners.beforeFix;
  if (kind === 'partial_fix') return redrive.skipped_canary ? manners.withoutCanary : '';
  if (found.basis === 'checkpoint_had_writes') return manners.restart;
  const claim = disputedClaim(kind, found);
  return claim ? manners[claim] : '';
}

/** As a phrase, such as "you held …". Of a redrive, it has only what was sent. */
export function describeDecision(mistake: Mistake, { screen, language }: Context): string {
  const words = debriefTexts[language];
  if (mistake.type === 'wrong_rollback') return words.actions.rolledBack(mistake.service);
  const { redrive } = mistake;
  return redrive ? words.sent.action(redrive.messages, manner(mistake, redrive, screen, words)) : describeAction(mistake, language);
}

/** How many a decision's words count: the messages that failed in a redrive, or else the operations. */
const countOf = ({ redrive, found }: Decision): number => redrive?.failed || found.operation_ids.length;

/** A decision, and what came of it. */
function describeOutcome(mistake: Decision, context: Context): string {
  const { kind, found, redrive } = mistake;
  const words = debriefTexts[context.language];
  const action = describeDecision(mistake, context);
  const types = meaningsOf(redrive?.failed ? redrive.failed_types : found.message_types, context.language);
  if (kind === 'missed_ttl') return words.ranOut(words.findings.subject(countOf(mistake), types));
  if (!redrive) return words.cause(found.time, kind === 'unsupported_archive' ? words.guessed(action) : action);
  const results: Partial<Record<FindingKind, (count: number, types: string) => string>> = words.sent.results;
  return words.cause(found.time, `${action}${results[kind]?.(countOf(mistake), types) ?? ''}`);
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

/** The evidence that the learner had and overlooked in the main cause, and the messages that it is about. */
export function overlookedEvidence(context: Context): { basis: Basis; types: string; evidence: string } | undefined {
  const { debrief } = context.screen;
  const cause = debrief?.causes[0];
  if (cause?.type !== 'decision' || cause.kind === 'undecided') return undefined;
  // One action can concern groups with different evidence, and a finding has a case for each.
  const found = debrief?.findings.find(({ kind }) => kind === cause.kind)?.cases[0];
  if (!found || !DECIDING_EVIDENCE.includes(found.basis)) return undefined;
  const { basis, message_types } = found;
  return { basis, types: meaningsOf(message_types, context.language), evidence: sentence(basis, context) };
}

/** What happened, and what to do instead. */
export function describeCause(cause: FailureCause, context: Context): [string, string] {
  const { screen, language } = context;
  const words = debriefTexts[language];
  const { instead, delays } = words;
  switch (cause.type) {
    case 'decision':
      return [describeOutcome(cause, context), advice(cause, words, hasTranscripts(screen))];
    case 'wrong_rollback':
      return [words.cause(cause.time, describeDecision(cause, context)), instead.sentence([], instead.rollBack)];
    case 'delay': {
      const response = cause.limit === 'ttl' ? instead.responses.missed_ttl : instead.stopFirst(screen.brief.stop_within);
      return [delays.sentence(delays[cause.limit], cause.minutes_waited), instead.sentence([], response)];
    }
  }
}

/** The same, for a cause that stands for its kind: a headline counts the whole run, and the cause is only its first action. */
export function describeWithTotal(cause: FailureCause, context: Context): [string, string] {
  const [what, instead] = describeCause(cause, context);
  if (cause.type !== 'decision' || cause.kind === 'no_gates') return [what, instead];
  const { in_whole_run } = cause;
  return [in_whole_run > countOf(cause) ? `${what} ${debriefTexts[context.language].inAll(in_whole_run)}` : what, instead];
}
