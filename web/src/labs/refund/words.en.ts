// The words of the double refund, in English.
import type { Shape } from '../../ui/text/en.ts';
import { translated } from '../../ui/text/language.ts';
import type { Moment, Variant } from './moments.ts';

const results: Record<Variant, Record<Moment, (paid: number, owed: number) => string>> = {
  plain: {
    asked: (_, owed) => `A customer asks for a refund of ${owed} baht. The agent has a tool that calls the bank’s API.`,
    called: (paid) => `The bank paid ${paid} baht: a side effect. The agent has not saved that result yet. Crash it now.`,
    crashed: () => 'The agent restarts with no record of the payment. The task looks unfinished, so it will be retried.',
    retried: (paid, owed) =>
      `Duplicate side effect: the bank paid ${paid} baht instead of ${owed}. An idempotency key lets the bank recognize a retry. Would a random UUID do?`,
  },
  random: {
    asked: () => 'Run it again. This time the agent generates a random UUID just before each call, and sends it as the idempotency key.',
    called: (paid) => `The bank paid ${paid} baht and stored the key with the result. The agent has the key only in memory. Crash it now.`,
    crashed: () =>
      'The agent sent a random UUID as the key, and crashed at the same point. The key was only in memory, so the retry will generate another one.',
    retried: (paid, owed) =>
      `Still duplicated: ${paid} baht instead of ${owed}. A new key means a new refund. A UUID works only if it is saved before the first call.`,
  },
  keyed: {
    asked: () => 'Run it again with the refund’s ID as the idempotency key. It stays the same on every attempt.',
    called: (paid) => `The bank paid ${paid} baht and stored the idempotency key with the result. Crash the agent at the same point.`,
    crashed: () =>
      'Same crash, but now the idempotency key is the refund’s ID. It survives: it is stored with the refund request, so the retry sends the same key and the same arguments.',
    retried: (paid) =>
      `Fixed: two calls, one payment of ${paid} baht. The bank recognized the idempotency key and returned the stored result.`,
  },
};

export const words = {
  title: 'Idempotency keys make retries safe',
  setup: 'An AI agent refunds an order, crashes before saving the result, and retries. Is the customer paid twice?',
  results,
  call: 'Call the bank',
  retry: 'Retry',
  choices: { random: 'Try a new UUID per call', keyed: 'Use the refund’s ID' },
  variants: { plain: '1. Without an idempotency key', random: '2. With a new key for each call', keyed: '2. With an idempotency key' },
  customer: 'Customer',
  agent: 'AI agent',
  bank: 'Bank',
  request: (amount: number) => `“Refund ${amount} baht”`,
  paid: (amount: number) => `Paid ${amount} baht`,
  crashed: 'Crash: result not saved',
  paidAgain: (amount: number) => `Paid ${amount} baht again`,
  deduplicated: 'Already paid: skipped',
  reply: '“Refund sent”',
  ledger: (paid: number, owed: number) => `Paid ${paid} baht (${owed} baht requested)`,
  takeaway: {
    summary:
      'After a crash or a timeout, the caller cannot know whether its call took effect, so a retry can duplicate the side effect. Give each operation one idempotency key, save it with the arguments, and resend both unchanged on every attempt. The receiver stores it with the result and applies the operation only once.',
    systems: {
      Stripe:
        'The Idempotency-Key header replays the first response, even a 500. The same key with other parameters is an error. Keys can be pruned after 24 hours.',
      SQS: 'MessageDeduplicationId on FIFO queues drops duplicate sends for 5 minutes. Consumers must still be idempotent.',
      Kafka: 'enable.idempotence deduplicates producer retries, but not a consumer’s API calls.',
      PostgreSQL:
        'A UNIQUE idempotency key column with INSERT … ON CONFLICT DO NOTHING. If no row was inserted, roll back. This covers only writes in the same transaction.',
    },
  },
  fallback: 'What if the API does not support idempotency keys?',
  question: 'Then someone has to check. At which point should the task be held for review?',
  options: { asked: 'Before the first call', called: 'During the first call', crashed: 'Before the retry', retried: 'After the retry' },
  feedback: {
    asked: 'Too early. The first refund is valid, and an approval given now would match the retry too.',
    called: 'Too early. Nothing has failed yet, and the bank pays once, as it should.',
    crashed: 'Correct. The outcome of the first call is unknown, so check with the bank before retrying.',
    retried: 'Too late. The bank has already paid twice.',
  },
  hold: 'Hold this call in the DLQ lab',
  crashPoints: 'Explore other crash points',
};

export type RefundText = Shape<typeof words>;
export const refundTexts = translated<RefundText>(words);
