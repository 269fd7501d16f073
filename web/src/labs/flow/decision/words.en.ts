// The flow lab's decisions and their pictures, in English.
import type { DecisionWords } from '../../../ui/decision/table.ts';
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';
import type { LagFacts } from './consumer-lag.ts';
import { count } from './count.ts';
import type { HotFacts } from './hot-partition.ts';
import type { PoisonFacts } from './poison.ts';

const poison: DecisionWords<PoisonFacts> = {
  unfixed: 'Retrying until it works',
  failure: ({ blocked }) => `A few malformed orders fail on every attempt, and ${count(blocked)} orders wait behind them.`,
  question: 'How do you unblock them without losing any?',
  result: ({ blocked, lost }) => (lost > 0 ? `${count(lost)} lost` : count(blocked)),
  options: {
    restart: {
      label: 'Restart the stuck consumers',
      verdict: 'No change.',
      why: () => 'A restarted consumer resumes at its last committed offset, so it reads the same malformed order again.',
    },
    skip: {
      label: 'Skip any message that fails',
      verdict: 'Orders are lost.',
      why: ({ lostValid }) => `Nothing is blocked, but ${count(lostValid)} valid orders that only needed a retry are gone too.`,
    },
    park: {
      label: 'Try six times, then park it',
      verdict: 'This is a retry queue with a DLQ.',
      why: ({ parked }) => `Retries wait outside the partition, which ends head-of-line blocking. The DLQ keeps ${parked} poison messages.`,
    },
  },
};

const hot: DecisionWords<HotFacts> = {
  unfixed: 'Partitioned by merchant',
  failure: ({ backlog }) => `Merchant A’s many accounts share one partition, where ${count(backlog)} payments wait.`,
  question: 'How do you cut the wait, and keep each account’s payments in order?',
  result: ({ reordered, waitSeconds }) => (reordered > 0 ? `${count(reordered)} reordered` : `${waitSeconds} s`),
  options: {
    account: {
      label: 'Partition by account ID',
      verdict: 'This is a finer partition key.',
      why: () => 'It spreads the hot key out. Order now holds per account, and no longer per merchant.',
    },
    double: {
      label: 'Double partitions and consumers',
      verdict: 'Barely better.',
      why: () => 'One key always maps to one partition, so merchant A still has one consumer.',
    },
    shared: {
      label: 'Use one shared queue',
      verdict: 'Fast, but out of order.',
      why: () => 'Two consumers can take the same account’s payments, and the later one can finish first.',
    },
  },
};

const lag: DecisionWords<LagFacts> = {
  unfixed: 'Processing every message',
  failure: ({ lagMinutes, partitions }) =>
    `An hour after a two-hour outage, the oldest message in ${partitions.length} partitions is still ${lagMinutes} minutes old.`,
  question: 'How do you catch up without losing a ledger event?',
  result: ({ lost, lagMinutes }) => (lost > 0 ? `${count(lost)} lost` : `${lagMinutes} min`),
  options: {
    retention: {
      label: 'Let the old backlog age out',
      verdict: 'Caught up, at a loss.',
      why: ({ discarded }) => `Retention deletes by age alone, so ${count(discarded.ledger)} ledger events are gone for good.`,
    },
    consumers: {
      label: 'Add twelve more consumers',
      verdict: 'No change.',
      why: ({ idle }) => `A partition has only one consumer in its group, so ${idle} of them have nothing to read.`,
    },
    expire: {
      label: 'Skip stale codes and notifications',
      verdict: 'This is a TTL per message type.',
      why: ({ catchUpMinutes }) => `Ledger events never expire, and the consumers catch up ${catchUpMinutes} minutes after the restart.`,
    },
  },
};

export const words = {
  seconds: (value: number) => `${value} s`,
  minutes: (value: number) => `${value} min`,
  hours: (value: number) => `${value} h`,
  partitions: (number: number) => `${number} partitions →`,
  consumers: 'consumers',
  poison: {
    ...poison,
    headline: 'Orders blocked or lost',
    order: 'valid order',
    poison: 'malformed order (poison message)',
    blocked: (orders: number) => `${count(orders)} blocked`,
    flowing: 'flowing',
    attempts: (attempts: number) => `failed ${attempts}×`,
    stuck: ({ poisoned }: PoisonFacts) => `${poisoned} consumers each retry one malformed order forever`,
    stuckAgain: ({ restarts }: PoisonFacts) => `${restarts} consumers restarted, and got stuck on the same orders`,
    discarded: ({ lost, lostValid }: PoisonFacts) => `${lost} orders thrown away, ${lostValid} of them valid`,
    parked: ({ done, parked }: PoisonFacts) => `${count(done)} orders done, and ${parked} kept in the DLQ`,
  },
  hot: {
    ...hot,
    headline: 'Longest wait of a payment',
    outOfOrder: 'Out of order',
    hot: (waiting: number) => `Merchant A: ${count(waiting)} waiting`,
    overloaded: ({ consumers }: HotFacts) => `One consumer is overloaded while ${consumers - 1} have time to spare`,
    even: 'Every consumer keeps up, and each account stays in order',
    processed: 'payments processed',
    waiting: 'waiting',
    sharedQueue: 'One queue, no backlog →',
    reordered: ({ reordered }: HotFacts) => `${count(reordered)} payments ran after a later one of the same account`,
    sent: (account: number) => `Account ${account} sent`,
    finished: 'Processed as',
    payment: (number: number) => `payment ${number}`,
  },
  lag: {
    ...lag,
    headline: 'Oldest message (lag)',
    lost: 'Lost',
    newest: 'one row per partition, newest first',
    oldest: ({ lagMinutes }: LagFacts) => `${lagMinutes} min old`,
    caughtUp: 'No backlog',
    idle: ({ idle }: LagFacts) => `${idle} idle`,
    behind: ({ waiting }: LagFacts) => `${count(waiting)} messages are still waiting`,
    idleFinding: ({ idle, waiting }: LagFacts) => `${idle} consumers have no partition; ${count(waiting)} messages still wait`,
    deleted: ({ discarded }: LagFacts) => `Deleted unread, including ${count(discarded.ledger)} ledger events`,
    skipped: ({ expired }: LagFacts) => `${count(expired)} stale messages skipped, and no ledger event`,
    kinds: { code: 'login code', notification: 'notification', ledger: 'ledger event' },
    usefulFor: (kind: string, time: string) => `${kind}: useful for ${time}`,
    alwaysNeeded: 'ledger event: always needed',
    stale: 'grey: expired',
  },
};

export type DecisionText = Shape<typeof words>;
export const decisionTexts = translated<DecisionText>(words);
