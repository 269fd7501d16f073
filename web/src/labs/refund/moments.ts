// The steps of the refund with each choice of idempotency key. Each is a run of the delivery core, which computes the payments.

export const moments = ['asked', 'called', 'crashed', 'retried'] as const;

export type Moment = (typeof moments)[number];

/** Each caller crashes after it pays, which takes `stepsToPay` steps. The core's agent counts in satang, and its consumers in baht. */
const callers = {
  plain: { strategy: 'call-then-commit_fpk_', stepsToPay: 2, unitsPerBaht: 1 },
  random: { strategy: 'key-call-id', stepsToPay: 3, unitsPerBaht: 100 },
  keyed: { strategy: 'keyed-call-then-commit_fpk_', stepsToPay: 2, unitsPerBaht: 1 },
};

export type Variant = keyof typeof callers;

export interface Step {
  variant: Variant;
  moment: Moment;
}

export function runTo({ variant, moment }: Step): string {
  const { strategy, stepsToPay } = callers[variant];
  const actions = [`s${stepsToPay}`, 'x', `s${stepsToPay + 1}`].slice(0, moments.indexOf(moment));
  return `1.delivery.${actions.join('~')}...${strategy}`;
}

export const inBaht = (amount: number, variant: Variant): number => amount / callers[variant].unitsPerBaht;

export const START: Step = { variant: 'plain', moment: 'asked' };

/** The duplicate payment, which stays on screen beside each fix. */
export const FAILURE: Step = { variant: 'plain', moment: 'retried' };

export const steps: Step[] = (Object.keys(callers) as Variant[]).flatMap((variant) => moments.map((moment) => ({ variant, moment })));

/** What the forward button leads through: the failure, a wrong fix, the right fix. A fix starts at the same crash. */
const guided: Step[] = steps.filter(({ variant, moment }) => variant === 'plain' || moment === 'crashed' || moment === 'retried');

const indexOf = (step: Step): number => steps.map(runTo).indexOf(runTo(step));

export const previous = (step: Step): Step | undefined => guided.filter((other) => indexOf(other) < indexOf(step)).at(-1);

export const next = (step: Step): Step | undefined => guided.find((other) => indexOf(other) > indexOf(step));

/** Where to hold a call that has no idempotency key: it is about to be retried, and its side effect is unknown. */
export const DECISION: Moment = 'crashed';

/** The same moment in the lifecycle lab: all gates but one pass. */
export const HOLD = '1.lifecycle.c~s1-2~a~f~u..a';
