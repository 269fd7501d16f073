// Poison messages: the orders that are blocked, and where the failed ones go.

import { poison } from '../decisions.ts';
import { isJammed } from '../lanes/model.ts';
import { lanesTopic, pacedTimes } from '../lanes/topics/topic.ts';
import { count } from './count.ts';
import { MINUTE, SECOND, toneOf } from './topic.ts';

export interface PoisonFacts {
  blocked: number;
  lost: number;
  /** Lost orders that another attempt could have completed. */
  lostValid: number;
  parked: number;
  waitSeconds: number;
  /** Nothing is blocked or lost, but a partition is held up at some point of the run. */
  isDelayed: boolean;
}

export const poisonTopic = lanesTopic<PoisonFacts>({
  scene: 'poison',
  decision: poison,
  dials: { place: [0, 1], poison: [1000, 3000, 10_000, 30_000] },
  look: () => ({ isAboutPoison: true }),
  // Slow while the first lane jams, and while the consumers restart.
  times: pacedTimes([15 * SECOND, 40], [2 * MINUTE, 70], [126 * SECOND, 20], [10 * MINUTE, 70]),
  factsOf({ partitions, census, lost, max_latency }, { snapshots }) {
    const blocked = partitions.filter(isJammed).reduce((sum, { waiting }) => sum + waiting, 0);
    const hasJam = snapshots.some((frame) => frame.partitions.some(isJammed));
    return {
      blocked,
      lost: census.lost,
      lostValid: census.lost - lost.poison,
      parked: census.dead,
      waitSeconds: Math.round(max_latency / SECOND),
      isDelayed: hasJam && blocked + census.lost === 0,
    };
  },
  words: (text) => text.poison,
  headline({ blocked, lost, waitSeconds }, text, end) {
    if (end.isDelayed) return { label: text.poison.wait, value: text.seconds(waitSeconds), tone: 'partial' };
    return { label: text.poison.headline, value: count(blocked + lost), tone: toneOf(blocked + lost > 0) };
  },
});
