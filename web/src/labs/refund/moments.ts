// The steps of the refund, without and with an idempotency key. Each is a run of the delivery core, which computes the payments.

/** Both consumers fetch, pay and then acknowledge. They crash between the last two. */
const strategies = { plain: 'call-then-commit_fpk_', keyed: 'keyed-call-then-commit_fpk_' };

export type Variant = keyof typeof strategies;

export const moments = ['asked', 'called', 'crashed', 'retried'] as const;

export type Moment = (typeof moments)[number];

const actions: Record<Moment, string> = { asked: '', called: 's2', crashed: 's2~x', retried: 's2~x~s3' };

export interface Step {
  variant: Variant;
  moment: Moment;
}

export const runTo = ({ variant, moment }: Step): string => `1.delivery.${actions[moment]}...${strategies[variant]}`;

/** The failure, then the fix. */
export const steps: Step[] = (['plain', 'keyed'] as const).flatMap((variant) => moments.map((moment) => ({ variant, moment })));

/** Where to hold a call that has no idempotency key: it is about to be retried, and its side effect is unknown. */
export const DECISION: Moment = 'crashed';

/** The same moment in the lifecycle lab: all gates but one pass. */
export const HOLD = '1.lifecycle.c~s1-2~a~f~u..a';
