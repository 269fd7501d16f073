// Retry storms: how many of a sale's orders each retry policy confirms in time.
import { retryStorm } from '../decisions.ts';
import { stateAt } from '../scenes/frame.ts';
import { scenePicture } from '../scenes/picture.ts';
import { stopTexts } from '../scenes/stops/words.en.ts';
import { count } from './count.ts';
import type { LiveTopic } from './live-topic.ts';
import { range, SECOND, settingOf, toneOf } from './topic.ts';

export interface StormFacts {
  /** Orders in the second of the sale, to the nearest hundred: a few are called only in the next. */
  burst: number;
  limit: number;
  maxAttempts: number;
  /** Orders that used up their attempts. */
  failed: number;
  unconfirmed: number;
}

export const retryStormTopic: LiveTopic<StormFacts> = {
  scene: 'retry-storm',
  decision: retryStorm,
  // The waves, then quickly on to the end of the run, when every order of the sale has an outcome.
  times: [...range(161).map((step) => (5 + step / 2) * SECOND), ...range(14).map((step) => (100 + step * 20) * SECOND)],
  pausedAt: 4,
  dials: { jitter: [0, 1, 2], limit: [75, 150, 300] },
  read(recording) {
    const { census, totals } = recording.figures;
    const producedAt = (time: number) => recording.snapshots.find(({ at }) => at >= time)?.census.produced ?? 0;
    return {
      burst: Math.round((producedAt(settingOf(recording, 'burst_until')) - producedAt(settingOf(recording, 'burst_from'))) / 100) * 100,
      limit: settingOf(recording, 'limit'),
      maxAttempts: settingOf(recording, 'budget'),
      failed: census.dead,
      unconfirmed: census.dead + totals.late,
    };
  },
  words: (language) => stopTexts[language].storm,
  headline({ recording, position, language }) {
    const { census, late } = stateAt(recording, position);
    const unconfirmed = census.dead + late;
    return {
      label: stopTexts[language].storm.headline,
      value: count(unconfirmed),
      tone: unconfirmed === 0 && census.delayed > 0 ? undefined : toneOf(unconfirmed > 0),
    };
  },
  picture: (frame) => scenePicture({ ...frame, scene: 'retry-storm' }),
};
