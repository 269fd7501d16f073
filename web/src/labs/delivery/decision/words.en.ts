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
  balance: 'Balance',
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
  workers: {
    unfixed: 'Check for the ID, pay, then save the ID',
    failure: ({ balance }: Balance) =>
      `Worker A is slow, so its visibility timeout expires and B gets the same message. Both check, and both pay: ${balance}.`,
    question: 'What stops this race and loses no other update?',
    result: ({ balance }: Balance) => balance,
    options: {
      recheck: {
        label: 'Check again just before paying',
        verdict: 'No change.',
        why: ({ balance }: Balance) =>
          `The gap is shorter, but both can still check before either writes: ${balance}. This is a check-then-act race.`,
      },
      total: {
        label: 'Write the new total instead',
        verdict: 'An update is lost.',
        why: ({ balance, expected }: Balance) =>
          `Repeating a total adds nothing, but A’s late write replaces the newer ${expected} with ${balance}.`,
      },
      insert: {
        label: 'Insert a unique ID, then pay',
        verdict: 'Right, but a partial fix.',
        isPartial: true,
        why: () =>
          'A unique constraint stops the race. A crash right after the insert still loses the payment, unless both are in one transaction.',
      },
    },
  },
  /** What a worker did. */
  did: {
    receive: 'Receives it',
    duplicate: 'Same message',
    check: 'ID seen? No',
    insert: 'Inserts the ID',
    skip: 'ID exists: skips',
    pay: 'Pays',
    payAgain: 'Pays again',
    write: 'Writes the total',
    writeNewer: 'Newer update',
    overwrite: 'Late: erases the newer update',
  },
  completeFix: 'The complete fix adds a transaction:',
  raceTakeaway:
    'A duplicate needs no crash: a slow worker is enough. A SELECT takes no lock, so two workers can both pass a check. Let the database decide with a unique constraint. Inside a transaction, the second INSERT waits for the first to commit, and then inserts nothing. A longer visibility timeout only makes the race rarer.',
  stepWorkers: 'Step the workers yourself',
};

export type DecisionText = Shape<typeof words>;
export const decisionTexts = translated<DecisionText>(words);
