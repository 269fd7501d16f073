// The cases that the learner decides. Each stage is a link that the core replays; `crates/labs/lifecycle/tests/lifecycle/story.rs` checks every outcome.
import { fieldOf, withFields } from '../../../../core/links.ts';
import type { Gate, View } from '../../../../core/view.ts';
import type { StoryGate } from '../../../../ui/gates.ts';
import { TIMEOUT_QUESTION } from '../../engine/link-options.ts';
import { withSteps } from '../../scenario/link.ts';
import data from './cases.json' with { type: 'json' };
import type { Choice } from './progress.ts';

/** A case that must be held is named after the gate that it explains. */
export type CaseName = StoryGate | 'no_effect' | 'near_expiry' | 'same_hash';

/** `redrive` runs with every gate off, and `gated` with every gate on. `recovered` fixes the cause first. */
export type Stage = 'evidence' | Choice | 'gated' | 'recovered';

export interface Case {
  name: CaseName;
  /** `storyN` for gate N, `story9` for the final gates, otherwise `story-NAME`. Only the course's own cases have one. */
  anchor?: string;
  /** Reopens the question of a case that has no anchor. */
  address?: string;
  correct: Choice;
  /** What a learner who rightly holds should still see. */
  afterHold?: 'redrive' | 'recovered';
  links: Record<Exclude<Stage, 'recovered'>, string> & { recovered?: string };
}

export const cases = data as (Case & { anchor: string })[];

/** Cases 2 to 6. */
export const mainCases: typeof cases = cases.slice(0, 5);

export const extraCases: typeof cases = cases.slice(mainCases.length);

/** The gate that a case is about, whether it passes or not. */
export function gateOf({ name }: Case): Gate {
  if (name === 'no_effect') return 'known_effect';
  if (name === 'same_hash') return 'body';
  return name === 'near_expiry' || name === 'final' ? 'age' : name;
}

/** The body that a case's link stores, as it was written; the core keeps only its canonical form. */
export function restoredBody(link: string): string | undefined {
  const encoded = fieldOf(link, 'steps')?.match(/~b([\w-]+)/)?.[1];
  return encoded && atob(encoded.replaceAll('-', '+').replaceAll('_', '/'));
}

/** The timeout case for an agent's or an author's message, which can be redriven after the steps `ready`. */
export function timeoutCase(home: string, ready: string, policy: View['policy']): Case {
  const after = (steps: string, options = '') => withSteps(home, `${ready}~${steps}`, options);
  const rules = `p${policy.receive_budget}-${policy.redrive_budget}-${policy.ttl}~r12345678~f12345`;
  const links = {
    evidence: after('u'),
    hold: after('happened~hold'),
    redrive: withFields(after('happened~d~k'), { rules }),
    gated: after('u~d'),
  };
  const address = after('u', `${fieldOf(home, 'options') ?? ''}${TIMEOUT_QUESTION}`);
  return { name: 'known_effect', address, correct: 'hold', afterHold: 'redrive', links };
}
