// Why a run failed, in this learner's terms: what they did or left too long, and what to do instead.
import type { Advice, Debrief, Delay, FindingKind, FirstMistake } from '../../../core/types/drill.ts';
import { type DrillContext, hasTranscripts } from '../context.ts';
import { describeAction, type Mistake } from './findings.ts';
import { mistakeOf } from './verdict.ts';
import { type DebriefText, debriefTexts } from './words.en.ts';

export type Cause = FirstMistake | ({ type: 'delay' } & Delay);

export interface Causes {
  /** The one behind the headline. */
  main: Cause | undefined;
  /** Those that make the replay start earlier than that. */
  earlier: Cause[];
}

export function causesOf(debrief: Debrief): Causes {
  if (!debrief.second_chance) return { main: undefined, earlier: [] };
  const { first_mistake: first, delay } = debrief.second_chance;
  const worst = mistakeOf(debrief);
  const isWorstFirst = first?.type === 'decision' && first.found.replay === worst?.found.replay;
  const oldestFirst: Cause[] = [];
  if (delay) oldestFirst.push({ type: 'delay', ...delay });
  if (first && !isWorstFirst) oldestFirst.push(first);
  if (worst) oldestFirst.push({ type: 'decision', ...worst });
  return { main: oldestFirst.at(-1), earlier: oldestFirst.slice(0, -1) };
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
