// Queue vs. log: which of the past days' orders the broker still has when a new service starts.
import { queueOrLog } from '../decisions.ts';
import { stateAt } from '../scenes/frame.ts';
import { scenePicture } from '../scenes/picture.ts';
import { stopTexts } from '../scenes/stops/words.en.ts';
import { count } from './count.ts';
import type { LiveTopic } from './live-topic.ts';
import { DAY, HOUR, range, SECOND, toneOf } from './topic.ts';

export interface HistoryFacts {
  orders: number;
  read: number;
  missing: number;
}

export const queueOrLogTopic: LiveTopic<HistoryFacts> = {
  scene: 'second-reader',
  decision: queueOrLog,
  // Five days, then the five minutes in which the new service reads them.
  times: [...range(116).map((step) => (step + 4) * HOUR), ...range(61).map((step) => 5 * DAY + step * 5 * SECOND)],
  dials: { broker: [0, 1], retention: [DAY, 3 * DAY, 7 * DAY, 14 * DAY] },
  read: ({ figures: { totals } }) => ({ orders: totals.past, read: totals.past_read, missing: totals.past - totals.past_read }),
  words: (language) => stopTexts[language].history,
  headline({ recording, position, language }) {
    const { past_missed, offsets } = stateAt(recording, position);
    return {
      label: stopTexts[language].history.headline,
      value: count(past_missed),
      tone: offsets.joined ? toneOf(past_missed > 0) : undefined,
    };
  },
  picture: (frame) => scenePicture({ ...frame, scene: 'second-reader' }),
};
