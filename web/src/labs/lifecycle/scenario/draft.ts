// What is typed into the scenario form, and what the core says about it.
import type { Scenario } from '../../../core/lifecycle-inputs.ts';
import { isRefused, type Refused } from '../../../core/refused.ts';
import type { LabScreen } from '../../../core/view.ts';
import { wholeNumber } from '../../../ui/shell/typed-number.ts';
import { withOptions } from '../engine/link-options.ts';
import type { LabRun } from '../run.ts';
import { prepareRedrive, trial } from './trial.ts';

export const FIELDS = ['operation_id', 'side_effect', 'body', 'receive_budget', 'redrive_budget', 'ttl', 'supported'] as const;

export type Field = (typeof FIELDS)[number];

export type ScenarioDraft = Record<Field, string> & { isAgent: boolean };

export type Problem = Refused | 'required' | 'too_long';

export interface Review {
  problems: Partial<Record<Field, Problem>>;
  /** The scenario at its end or just before a redrive; undefined while the core refuses a field. */
  outcome?: LabScreen;
  /** The link to the beginning; undefined while there is a problem. */
  link?: string;
}

/** A link has at most 8,000 characters; the rest is left for the learner's steps. */
const MAX_SCENARIO_LINK = 7000;

const STARTS: Record<Field, (text: string, policy?: Scenario['policy']) => Scenario> = {
  operation_id: (text) => ({ operation_id: text.trim() }),
  side_effect: (text) => (text.trim() ? { side_effect: text.trim() } : {}),
  body: (text) => ({ body: new TextEncoder().encode(text) }),
  receive_budget: (text, policy) => ({ policy: { ...policy, receive_budget: wholeNumber(text) } }),
  redrive_budget: (text, policy) => ({ policy: { ...policy, redrive_budget: wholeNumber(text) } }),
  ttl: (text, policy) => ({ policy: { ...policy, ttl: wholeNumber(text) } }),
  supported: (text) => ({ supported: (text.match(/[^\s,]+/g) ?? []).map((version) => wholeNumber(version.replace(/^v/i, ''))) }),
};

/** The core reports only the first invalid value, so each field is validated alone. */
function problemOf(field: Field, text: string): Problem | undefined {
  if (!text.trim() && (field === 'operation_id' || field === 'body')) return 'required';
  try {
    return trial(STARTS[field](text), () => undefined);
  } catch (error) {
    if (isRefused(error)) return error;
    throw error;
  }
}

export function review(draft: ScenarioDraft): Review {
  const problems: Review['problems'] = {};
  const start: Scenario = {};
  for (const field of FIELDS) {
    const problem = problemOf(field, draft[field]);
    if (problem) problems[field] = problem;
    else Object.assign(start, STARTS[field](draft[field], start.policy));
  }
  if (Object.keys(problems).length > 0) return { problems };
  const [{ link }, outcome] = trial(start, (engine) => [engine.run('show', draft.isAgent ? 'a' : ''), prepareRedrive(engine)] as const);
  return link && link.length <= MAX_SCENARIO_LINK ? { problems, outcome, link } : { problems: { body: 'too_long' }, outcome };
}

/** The fields of the run's scenario. */
export function draftOf({ home, options, isToolCall }: LabRun): ScenarioDraft {
  const { view, side_effect } = trial(undefined, (engine) => engine.run({ open: withOptions(home, options) }));
  return {
    isAgent: isToolCall,
    operation_id: view.record.operation_id,
    side_effect: side_effect ?? '',
    body: view.record.body.canonical,
    receive_budget: String(view.policy.receive_budget),
    redrive_budget: String(view.policy.redrive_budget),
    ttl: String(view.policy.ttl),
    supported: view.supported.join(', '),
  };
}

/** A canonical body with `schema_version` 2. The member is appended, because the core keeps the last of two equal keys. */
export function withSchemaVersion(canonical: string): string {
  const body = `${canonical.slice(0, -1)}${canonical === '{}' ? '' : ','}"schema_version":2}`;
  return trial(STARTS.body(body), (engine) => engine.run('show').view.record.body.canonical);
}
