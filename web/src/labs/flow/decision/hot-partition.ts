// Hot partitions: the longest wait of a payment, and the order that a shared queue breaks.

import { hotPartition } from '../decisions.ts';
import { lanesTopic, pacedTimes } from '../lanes/topics/topic.ts';
import { count } from './count.ts';
import { MINUTE, SECOND, toneOf } from './topic.ts';

/** A longer wait is harm. */
const MAX_WAIT_SECONDS = 10;

export interface HotFacts {
  /** The longest of any partition. */
  backlog: number;
  waitSeconds: number;
  reordered: number;
}

export const hotPartitionTopic = lanesTopic<HotFacts>({
  scene: 'hot-key',
  decision: hotPartition,
  look: { isAboutOrder: true, hasHotKey: true },
  times: pacedTimes([20 * SECOND, 40], [2 * MINUTE, 60], [10 * MINUTE, 100]),
  factsOf: ({ partitions, max_latency, reordered }) => ({
    backlog: Math.max(0, ...partitions.map(({ waiting }) => waiting)),
    waitSeconds: Math.round(max_latency / SECOND),
    reordered,
  }),
  words: (text) => text.hot,
  headline: ({ waitSeconds, reordered }, text) => ({
    label: text.hot.headline,
    value: text.seconds(waitSeconds),
    tone: reordered > 0 ? undefined : toneOf(waitSeconds > MAX_WAIT_SECONDS),
    also: { label: text.hot.outOfOrder, value: count(reordered), tone: reordered > 0 ? 'bad' : undefined },
  }),
});
