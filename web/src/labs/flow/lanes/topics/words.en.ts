// The decisions on the lanes picture, in English.
import type { DecisionWords } from '../../../../ui/decision/table.ts';
import type { Shape } from '../../../../ui/text/en.ts';
import { translated } from '../../../../ui/text/language.ts';
import type { LagFacts } from '../../decision/consumer-lag.ts';
import { count } from '../../decision/count.ts';
import type { HotFacts } from '../../decision/hot-partition.ts';
import type { PoisonFacts } from '../../decision/poison.ts';
import { MINUTE } from '../../decision/topic.ts';
import { USEFUL_FOR } from '../../decisions.ts';

const poison: DecisionWords<PoisonFacts> & Record<'button' | 'headline' | 'wait', string> = {
  cause: {
    setup:
      'Each [worker#consumer:consumer] takes [message:orders] from its [#partition:partition] one at a time, and retries each until it succeeds.',
    ask: 'What if an order can never succeed?',
  },
  button: 'Let a few malformed orders in',
  headline: 'Orders blocked or lost',
  wait: 'Longest wait of an order',
  unfixed: 'Retrying until it works',
  failure: ({ blocked }) => `Some orders fail briefly, and a few malformed ones always do: ${count(blocked)} orders wait behind them.`,
  question: 'How do you handle a failed order?',
  result({ blocked, lost, isDelayed, waitSeconds }) {
    if (isDelayed) return `${waitSeconds} s wait`;
    return lost > 0 ? `${count(lost)} lost` : `${count(blocked)} blocked`;
  },
  options: {
    restart: {
      label: 'Restart and retry',
      verdict: 'No change.',
      why: () => 'It resumes at its last saved (committed) [#offset:offset], so it reads the same malformed order again.',
    },
    skip: {
      label: 'Log it and skip it',
      verdict: 'Orders are lost.',
      why: ({ lostValid }) => `Nothing is blocked, but ${count(lostValid)} valid orders that only needed a retry are never processed.`,
    },
    inPlace: {
      label: '5 retries, then DLQ',
      verdict: 'Ordering is kept, but the partition waits.',
      isPartial: true,
      why: () => 'Each retry holds up every order behind it.',
    },
    park: {
      label: 'Retry it from another queue',
      verdict: 'This is a retry queue with a [#dlq:DLQ].',
      why: ({ parked }) =>
        `Retries wait outside the [#partition:partition], which ends [#blocking:head-of-line blocking]. So far, the [#dlq:DLQ] keeps ${parked} [#poison:poison messages].`,
    },
  },
};

const hot: DecisionWords<HotFacts> & Record<'button' | 'headline' | 'outOfOrder' | 'wait', string> = {
  cause: {
    setup:
      'A merchant’s [message:payments] all go to one [#partition:partition]: a part of the [#log:log] that one [worker#consumer:consumer] reads in order.',
    ask: 'What if one merchant gets very busy?',
  },
  button: 'Start merchant A’s sale',
  headline: 'Longest wait of a payment',
  outOfOrder: 'Payments out of order',
  wait: 'Wait',
  unfixed: 'Partitioned by merchant',
  failure: ({ backlog }) => `All of merchant A’s customers share one [#partition:partition], where ${count(backlog)} payments wait.`,
  question: 'How do you cut the wait, and keep each customer’s payments in order?',
  result: ({ reordered, waitSeconds }) => (reordered > 0 ? `${count(reordered)} reordered` : `${waitSeconds} s`),
  options: {
    account: {
      label: 'Partition by customer ID',
      verdict: 'This is a finer [#partition:partition] key.',
      why: () => 'It spreads the [#hot:hot key] out. Order now holds per customer, and no longer per merchant.',
    },
    double: {
      label: 'Double partitions and consumers',
      verdict: 'Barely better.',
      why: () => 'One key always maps to one [#partition:partition], so merchant A still has one [#consumer:consumer].',
    },
    shared: {
      label: 'Use one shared queue',
      verdict: 'Fast, but out of order.',
      why: () => 'Two [#consumer:consumers] can take the same customer’s payments, and the later one can finish first.',
    },
  },
};

const lag: DecisionWords<LagFacts> & Record<'button' | 'headline' | 'lost' | 'lag', string> = {
  cause: {
    setup: `The [worker#consumer:consumers] handle three kinds of [message:message]. A login code (OTP) is useful for ${USEFUL_FOR.code / MINUTE} minutes, and a push notification for ${USEFUL_FOR.notification / MINUTE}. A [#ledger:ledger] event records money.`,
    ask: 'What does an outage leave behind?',
  },
  button: 'Stop the consumers for two hours',
  headline: 'Oldest message (lag)',
  lost: 'Messages lost',
  lag: 'Lag',
  unfixed: 'Processing every message',
  failure: ({ lagMinutes, partitions }) =>
    `An hour after a two-hour outage, with a [#consumer:consumer] on each of ${partitions} [#partition:partitions], the oldest message is still ${lagMinutes} minutes old.`,
  question: 'How do you catch up, in order, without losing a [#ledger:ledger] event?',
  result: ({ lost, lagMinutes }) => (lost > 0 ? `${count(lost)} lost` : `${lagMinutes} min`),
  options: {
    retention: {
      label: 'Let the broker drop old messages',
      verdict: 'Caught up, at a loss.',
      why: ({ lostLedger }) =>
        `[#retention:Retention] deletes by age alone, so ${count(lostLedger)} [#ledger:ledger] events are gone for good.`,
    },
    consumers: {
      label: 'Add twelve more consumers',
      verdict: 'No change.',
      why: ({ idle }) =>
        `To keep the order, a [#partition:partition] has only one [#consumer:consumer] in its group, so ${idle} of them have nothing to read.`,
    },
    expire: {
      label: 'Skip messages by type and age',
      verdict: 'This is a [#ttl:TTL] per message type.',
      why: ({ catchUpMinutes }) =>
        `[#ledger:Ledger] events never expire, and the [#consumer:consumers] catch up ${catchUpMinutes} minutes after the restart.`,
    },
  },
};

export const words = {
  seconds: (value: number) => `${value} s`,
  minutes: (value: number) => `${value} min`,
  poison,
  hot,
  lag,
};

export type LaneTopicsText = Shape<typeof words>;
export const laneTopicsTexts = translated<LaneTopicsText>(words);
