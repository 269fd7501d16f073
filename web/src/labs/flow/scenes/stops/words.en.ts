// The decisions about queue vs. log, retry storms and DLQ monitoring, in English.
import type { DecisionWords } from '../../../../ui/decision/table.ts';
import { translated } from '../../../../ui/text/language.ts';
import { count } from '../../decision/count.ts';
import type { MonitoringFacts } from '../../decision/monitoring.ts';
import type { HistoryFacts } from '../../decision/queue-or-log.ts';
import type { StormFacts } from '../../decision/retry-storm.ts';
import { HOUR, MAX_UNSEEN } from '../../decision/topic.ts';

interface StopWords<Facts> extends DecisionWords<Facts> {
  headline: string;
  /** Starts the failure. */
  button: string;
}

const storm: StopWords<StormFacts> = {
  headline: 'Orders not confirmed in a minute',
  button: 'Start the sale',
  cause: {
    setup: 'Each [message:order] calls a [bank:payment API] that has a [#rateLimit:rate limit]. A refused call waits, then retries.',
    ask: 'What happens when everyone orders at once?',
  },
  unfixed: 'Retrying at a fixed interval',
  failure: ({ burst, limit, maxAttempts }) =>
    `A sale sends about ${count(burst)} orders at once to an API that takes at most ${limit} a second. Each order has ${maxAttempts} attempts.`,
  question: 'How should they retry, to be confirmed within a minute?',
  result: ({ unconfirmed }) => count(unconfirmed),
  options: {
    double: {
      label: 'Double each wait, up to a minute',
      verdict: 'Worse.',
      why: () => 'The orders still retry together. The waves are further apart, and the API’s spare capacity between them goes unused.',
    },
    randomize: {
      label: 'Randomize each wait',
      verdict: 'This is [#jitter:jitter].',
      why: () => 'It spreads the retries out. Combine it with [#backoff:exponential backoff], which handles a long outage.',
    },
    immediate: {
      label: 'Retry without waiting',
      verdict: 'Worse.',
      why: ({ failed, maxAttempts }) => `${count(failed)} orders use up all ${maxAttempts} attempts while the API is still overloaded.`,
    },
  },
};

const monitoring: StopWords<MonitoringFacts> = {
  headline: 'Longest that a failed order went unseen',
  button: 'Let three days pass',
  cause: {
    setup:
      'Now and then an [message:order] fails every attempt and moves to the [queue#dlq:DLQ]. Its [customer:customer] is still waiting.',
    ask: 'What if no alert calls (pages) the [#onCall:on-call] engineer?',
  },
  unfixed: 'Nobody watches the DLQ',
  failure: ({ failed }) => `In three days ${failed} orders failed into the [#dlq:DLQ], and nobody noticed.`,
  question: `How does the team see each one within ${MAX_UNSEEN / HOUR} hours?`,
  result: ({ longestHours }) => `${longestHours} h`,
  options: {
    any: {
      label: 'Page on each new dead letter',
      verdict: 'This is alerting on [#dlq:DLQ] growth.',
      why: ({ pages }) => `Failures are rare here, so it costs ${pages} pages in three days. Each page is a reason to fix the cause.`,
    },
    threshold: {
      label: 'Page once the DLQ holds over 10',
      verdict: 'Too late.',
      why: ({ longestHours }) => `A threshold catches a flood, but these failures trickle in. The first one waited ${longestHours} hours.`,
    },
    daily: {
      label: 'Review the DLQ every morning',
      verdict: 'Better, but too slow.',
      why: ({ longestHours }) =>
        `An order that fails after the review waits for the next one. Here the longest wait is ${longestHours} hours.`,
    },
  },
};

const history: StopWords<HistoryFacts> = {
  headline: 'Orders missing from the report',
  button: 'Start the new service on day 6',
  cause: {
    setup:
      '[worker:Billing] reads each [message:order] from a [queue:queue] and [#ack:acks] it. After five days, a [worker:new service] needs all those orders for a report.',
    ask: 'What happens when it starts?',
  },
  unfixed: 'A queue with 4-day retention',
  failure: ({ read, orders }) =>
    `The new service finds ${count(read)} of ${count(orders)} orders. A [#broker:broker] offers queues or logs (append-only lists), each with a time limit (retention).`,
  question: 'Which setup would have kept all five days?',
  result: ({ missing }) => `${count(missing)} missing`,
  options: {
    queue: {
      label: 'The same queue, with 14-day retention',
      verdict: 'No change.',
      why: () => 'A queue retains only unacknowledged messages. Billing’s [#ack:ack] deleted each order at once.',
    },
    shortLog: {
      label: 'A log with 3-day retention',
      verdict: 'Only the last three days.',
      why: ({ missing }) =>
        `A log keeps orders after an [#ack:ack], but only for its retention, so ${count(missing)} are gone when the new service starts.`,
    },
    log: {
      label: 'A log with 7-day retention',
      verdict: 'This is replay from a [#log:log].',
      why: () =>
        'An [#ack:ack] only moves that service’s position ([#offset:offset]), so a new service can read everything within the [#retention:retention].',
    },
  },
};

export const words = { storm, monitoring, history };

export type StopText = typeof words;
export const stopTexts = translated<StopText>(words);
