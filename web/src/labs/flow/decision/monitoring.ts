// DLQ monitoring: how long a failed order goes unseen, and how many pages it costs to see it sooner.
import { monitoring } from '../decisions.ts';
import { stateAt } from '../scenes/frame.ts';
import { formatWait } from '../scenes/pager.ts';
import { scenePicture } from '../scenes/picture.ts';
import { stopTexts } from '../scenes/stops/words.en.ts';
import { sceneTexts } from '../scenes/words.en.ts';
import type { LiveTopic } from './live-topic.ts';
import { DAY, HOUR, MAX_UNSEEN, range, toneOf } from './topic.ts';

const STEPS = 180;

export interface MonitoringFacts {
  failed: number;
  longestHours: number;
  pages: number;
}

export const monitoringTopic: LiveTopic<MonitoringFacts> = {
  scene: 'run-book',
  decision: monitoring,
  times: range(STEPS + 1).map((step) => (step * 3 * DAY) / STEPS),
  dials: { alert: [0, 5, 10], response: [HOUR / 4, HOUR, 8 * HOUR] },
  read(recording) {
    const { census, longest_unseen, pages } = stateAt(recording, -1);
    return { failed: census.dead, longestHours: Math.round(longest_unseen / HOUR), pages };
  },
  words: (language) => stopTexts[language].monitoring,
  headline({ recording, position, language }) {
    const { longest_unseen } = stateAt(recording, position);
    return {
      label: stopTexts[language].monitoring.headline,
      value: formatWait(longest_unseen, sceneTexts[language]),
      tone: toneOf(longest_unseen > MAX_UNSEEN),
    };
  },
  picture: (frame) => scenePicture({ ...frame, scene: 'run-book' }),
};
