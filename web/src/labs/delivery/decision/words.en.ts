// The words of the delivery lab's decisions, in English.
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

/** In baht, formatted. */
export interface Balance {
  balance: string;
  expected: string;
}

export const words = {
  headline: (expected: string) => `Balance (should be ${expected})`,
  crash: {
    unfixed: 'Pay, then ack',
    failure: ({ balance }: Balance) =>
      `A consumer pays into an account in its own database, but crashes before it acknowledges (acks) the message. Redelivery makes it ${balance}.`,
    question: 'Which change pays once, wherever it crashes?',
    result: ({ balance }: Balance) => balance,
    options: {
      together: {
        label: 'Commit payment and ID together',
        verdict: 'This is an idempotent consumer.',
        why: () =>
          'The refund’s bank was outside the transaction. This account is inside it, so payment and ID commit or roll back together.',
      },
      ackFirst: {
        label: 'Ack first, then pay',
        verdict: 'Now it is lost.',
        why: ({ balance }: Balance) => `This is at-most-once: no duplicates, but a crash after the ack leaves ${balance} for good.`,
      },
      remember: {
        label: 'Pay, then remember the message ID',
        verdict: 'A gap remains.',
        why: ({ balance }: Balance) => `It skips most duplicates, but a crash between the two writes still gives ${balance}.`,
      },
    },
  },
  /** Below the picture of a crash, by option. */
  cause: {
    failure: 'Crashed before the ack, so it came back and paid again',
    together: 'The crash rolled both back; the redelivery paid once',
    ackFirst: 'Already acked, so it was never redelivered or paid',
    remember: 'Crashed before saving the ID, so it paid again',
  } as Record<string, string>,
};

export type DecisionText = Shape<typeof words>;
export const decisionTexts = translated<DecisionText>(words);
