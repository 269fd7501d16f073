// The controls with a text of their own, and how what was typed there becomes an action of the core.
import type { Refused } from '../../../core/refused.ts';
import type { Action, LabScreen } from '../../../core/view.ts';
import { type Acting, Desk, type Listener } from '../../../ui/desk.ts';
import { wholeNumber } from '../../../ui/shell/typed-number.ts';

/** A control whose text is only used when the learner says so. */
export type Draft = 'clock' | 'operation_id' | 'body' | 'candidate';

export type LifecycleDesk = Desk<Action, LabScreen, Draft>;

const encoder = new TextEncoder();

/** Bytes for what a person typed as JSON, which JavaScript never parses. */
const argument: Record<Draft, (text: string) => Action> = {
  // An empty or odd text becomes NaN, which the core refuses by its code.
  clock: (text) => ({ clock: wholeNumber(text) }),
  operation_id: (operation_id) => ({ operation_id }),
  body: (text) => ({ body: encoder.encode(text) }),
  candidate: (text) => ({ candidate: encoder.encode(text) }),
};

/** The controls whose stored value an action replaces. */
const replaces: Partial<Record<string, Draft>> = {
  change_one_byte: 'body',
  restore_body: 'body',
  restore_operation_id: 'operation_id',
  no_candidate: 'candidate',
  tick: 'clock',
};

export function lifecycleDesk(
  act: (action: Action) => LabScreen | Refused | undefined,
  listener: Listener<Action, LabScreen>,
  drafts: ReadonlyMap<Draft, string> | undefined,
): LifecycleDesk {
  const acting: Acting<Action, LabScreen, Draft> = {
    act,
    argument,
    replaced: (action, step) => (typeof action === 'string' && step.answer === 'turned' ? replaces[action] : undefined),
  };
  return new Desk(acting, listener, drafts);
}
