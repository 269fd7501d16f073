// Consumer lag: the age of the oldest message through an outage and the hour after it, and what is lost.

import { consumerLag, RESTART, USEFUL_FOR } from '../decisions.ts';
import { lanesTopic, pacedTimes } from '../lanes/topics/topic.ts';
import { count } from './count.ts';
import { HOUR, MINUTE, toneOf } from './topic.ts';

export interface LagFacts {
  partitions: number;
  lagMinutes: number;
  /** From the restart; undefined if the run ends first. */
  catchUpMinutes: number | undefined;
  idle: number;
  lost: number;
  lostLedger: number;
}

export const consumerLagTopic = lanesTopic<LagFacts>({
  scene: 'useful-age',
  decision: consumerLag,
  dials: { code_age: [0, USEFUL_FOR.code, HOUR], notice_age: [0, 10 * MINUTE, USEFUL_FOR.notification] },
  look: () => ({}),
  times: pacedTimes([RESTART, 70], [RESTART + HOUR, 130]),
  factsOf: ({ partitions, lag, idle_consumers, census, lost }, { figures: { totals } }) => ({
    partitions: partitions.length,
    lagMinutes: Math.round(lag / MINUTE),
    catchUpMinutes: totals.drained === null ? undefined : Math.round((totals.drained - RESTART) / MINUTE),
    idle: idle_consumers,
    lost: census.lost,
    lostLedger: lost.ledger,
  }),
  words: (text) => text.lag,
  headline({ lagMinutes, lost }, text, end) {
    const lag = { label: text.lag.headline, value: text.minutes(lagMinutes) };
    if (end.lost === 0) return { ...lag, tone: toneOf(lagMinutes > 0) };
    return { label: text.lag.lost, value: count(lost), tone: 'bad', also: { ...lag, label: text.lag.lag } };
  },
});
