// Hot partitions: the longest wait of a payment, and the order that a shared queue breaks.

import { hotPartition } from '../decisions.ts';
import { lanesTopic, pacedTimes } from '../lanes/topics/topic.ts';
import { toPercent } from '../percent.ts';
import { count } from './count.ts';
import { MINUTE, SECOND, settingOf, toneOf } from './topic.ts';

/** A longer wait is harm. */
const MAX_WAIT_SECONDS = 10;
/** The value of `spread` that partitions by merchant. */
const HOT_KEY = 2;

export interface HotFacts {
  /** The longest of any partition. */
  backlog: number;
  waitSeconds: number;
  reordered: number;
}

export const hotPartitionTopic = lanesTopic<HotFacts>({
  scene: 'hot-key',
  decision: hotPartition,
  dials: { spread: [HOT_KEY, 0], hot_share: [100_000, 200_000, 400_000, 800_000] },
  implied: { hot_share: { spread: HOT_KEY } },
  look: (recording) => ({
    isAboutOrder: true,
    hotKey: { share: toPercent(settingOf(recording, 'hot_share')) / 100, isSpread: settingOf(recording, 'spread') !== HOT_KEY },
  }),
  times: pacedTimes([20 * SECOND, 40], [2 * MINUTE, 60], [10 * MINUTE, 100]),
  factsOf: ({ partitions, max_latency, reordered }) => ({
    backlog: Math.max(0, ...partitions.map(({ waiting }) => waiting)),
    waitSeconds: Math.round(max_latency / SECOND),
    reordered,
  }),
  words: (text) => text.hot,
  headline({ waitSeconds, reordered }, text, end) {
    const wait = { label: text.hot.headline, value: text.seconds(waitSeconds) };
    if (end.reordered === 0) return { ...wait, tone: toneOf(waitSeconds > MAX_WAIT_SECONDS) };
    return { label: text.hot.outOfOrder, value: count(reordered), tone: 'bad', also: { ...wait, label: text.hot.wait } };
  },
});
