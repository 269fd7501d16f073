// What the crash points say of an agent's run, in English: words that replace those of a consumer, and what only a run has.
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';
import type { Check, Remedy } from '../remedies.ts';

export const words = {
  /** What each remedy showed. */
  seen: {
    again: 'Refunded twice. The run was retried from the start with no record of the first refund. Would a human approval help?',
    hash: 'Still refunded twice. The retry had the same arguments, so it reused the approval.',
    once: 'Refunded once, but the retry is held for review. To recover automatically, send an idempotency key; try a hash of the arguments.',
    wording: 'Refunded twice. The model changed “damaged” to “broken”, so the hash changed and the provider saw a new idempotency key.',
    named: 'Refunded once. The retry sent the same operation ID with the saved arguments, not the reworded ones, so the provider returned its first result.',
  } satisfies Record<Remedy, string>,
  next: {
    hash: 'Require approval',
    once: 'Make it single-use',
    wording: 'Use a hash',
    named: 'Use operation ID',
  } satisfies Record<Exclude<Remedy, 'again'>, string>,
  checks: 'Design review checklist for tools with side effects',
  checksLead: 'Select a result to play the run with or without that safeguard.',
  check: {
    id: {
      ask: 'Is the idempotency key assigned before the first call?',
      why: 'The model generates a new tool call ID on every attempt.',
    },
    bound: {
      ask: 'Is the approval bound to the exact arguments?',
      why: 'The model can change them after the review.',
    },
    once: {
      ask: 'Is the approval single-use?',
      why: 'A hash identifies what was approved, not how many times it may run.',
    },
    inquiry: {
      ask: 'Do you query the provider before retrying?',
      why: 'A call that timed out may have succeeded, or may still be in flight when you ask.',
    },
    limit: {
      ask: 'Does one retry budget cover all layers?',
      why: 'Retries in the client, tool, node and workflow multiply.',
    },
  } satisfies Record<Check, { ask: string; why: string }>,
  without: 'Without',
  with: 'With',
  /** Links to the lifecycle lab. */
  gates: {
    inquiry: 'In a queue: the Known effect gate',
    limit: 'In a queue: three attempts, then the DLQ',
  },
  copyChecks: 'Copy as Markdown',
  /** These replace the words of a consumer. */
  said: {
    title: 'Idempotency keys for AI agents',
    setup: 'An agent refunds ฿10,000 through a payment provider, crashes before it finishes, and is retried.',
    takeaway: {
      summary: 'A retried agent run is at-least-once delivery: any tool call can repeat. Assign an operation ID before calling the model and send it as the idempotency key.',
      more: 'Save the arguments with the ID, and resend them unchanged. Bind each approval to its arguments and make it single-use.',
      systems: {
        Stripe: 'The Idempotency-Key header, retained for at least 24 hours. A reused key with different parameters is an error. With the same parameters, API v1 replays the saved response, even a 500.',
        SQS: 'MessageDeduplicationId drops repeated sends to a FIFO queue for 5 minutes. It does not stop a redelivered run from repeating its tool calls.',
        PostgreSQL: 'A unique constraint on the operation ID rejects a repeated write. It covers only that transaction, not a tool’s call to an external API.',
      },
    },
    drag: 'The refund is sent, but the run has not finished. Press Crash and watch what the customer receives.',
    replaying: 'Running… After a crash or an approval, the run restarts from its first step.',
    column: { fetch: 'Start', call: 'Refund', acknowledge: 'Finish' },
    step: { fetch: 'Start the run', call: 'Refund ฿10,000', acknowledge: 'Finish the run' },
    picture: {
      broker: 'Task',
      database: 'Saved',
      account: 'Customer',
      letter: () => 'Refund task',
      place: { waiting: 'waiting', taken: 'running', done: 'finished', held: 'held for review' },
      deadLetter: 'Customer notification',
      sent: (times: number) => `started ${times}×`,
    },
    ending: { once: 'Refunded once', paid_twice: 'Refunded twice', never_paid: 'Never refunded', stuck: 'Always fails' },
    steps: 'Agent code',
    hand: (run: number) => (run > 0 ? 'A run is in progress' : 'No run in progress'),
    answer: {
      swallowed: 'This call is already recorded, so it is skipped.',
      failed: 'The attempt failed: the model API rejects a conversation that has a tool call without a result.',
      crashed: 'The agent crashed and lost its unsaved state. The run restarts from its first step.',
    },
    scope: 'An idempotency key works only while the provider retains it. The provider in this lab compares only idempotency keys; Stripe also compares the arguments and rejects a mismatch, which is why the operation ID strategy resends the saved ones. Querying the provider is reliable only when no earlier request is still in flight, as its two-worker cell shows. Rewording is simulated; no language model runs in this lab.',
    ownRefused: 'A run begins with Start and has at most seven steps. Only Save can appear twice.',
  },
};

export type AgentText = Shape<typeof words>;
export const agentTexts = translated<AgentText>(words);
