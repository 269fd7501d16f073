// DLQ monitoring: how long the oldest failed order has gone unseen, and when somebody looked.
import { html } from 'lit';
import { monitoring } from '../decisions.ts';
import { percent } from '../mechanisms/picture.ts';
import { DAY, finding, HOUR, legend, range, type Topic, toneOf } from './topic.ts';

const DAYS = 3;
const STEP = HOUR / 6;
const STEPS = (DAYS * DAY) / STEP;

/** The question's limit. */
const TARGET_HOURS = 2;

export interface MonitoringFacts {
  failed: number;
  longestHours: number;
  /** Of each step, the age of the oldest unseen order in hours. */
  ages: number[];
  /** The steps in which somebody looked. */
  reviews: number[];
}

export const monitoringTopic: Topic<MonitoringFacts> = {
  scene: 'run-book',
  decision: monitoring,
  times: range(STEPS + 1).map((step) => step * STEP),
  read: ({ snapshots, figures }) => ({
    failed: figures.totals.died,
    longestHours: Math.round((snapshots.at(-1)?.longest_unseen ?? 0) / HOUR),
    ages: snapshots.map(({ oldest_unseen }) => oldest_unseen / HOUR),
    reviews: snapshots.flatMap(({ reviewed }, step) => (reviewed > (snapshots[step - 1]?.reviewed ?? 0) ? [step] : [])),
  }),
  words: (text) => text.monitoring,
  headline: ({ longestHours }, text) => ({
    label: text.monitoring.headline,
    value: text.hours(longestHours),
    tone: toneOf(longestHours > TARGET_HOURS),
  }),
  picture(facts, text) {
    const { ages, reviews, longestHours } = facts;
    const words = text.monitoring;
    const isHarmed = longestHours > TARGET_HOURS;
    const top = Math.max(longestHours, 2 * TARGET_HOURS);
    const level = (hours: number) => `bottom: ${percent(hours, top)}`;
    return html`${finding(isHarmed, words.finding(facts))}
      <div class="chart">
        <div class="scale" aria-hidden="true">
          ${[longestHours, TARGET_HOURS].map((hours) => html`<span .style=${level(hours)}>${text.hours(hours)}</span>`)}
        </div>
        <div class="plot ${toneOf(isHarmed)}" aria-hidden="true">
          <svg viewBox="0 ${-top} ${STEPS} ${top}" preserveAspectRatio="none">
            <path d="M0 0${ages.map((age, step) => `L${step} ${-age.toFixed(2)}`).join('')}V0z" />
          </svg>
          <hr .style=${level(TARGET_HOURS)} />
          ${reviews.map((step) => html`<i class="review" .style=${`left: ${percent(step, STEPS)}`}></i>`)}
        </div>
        <p class="axis spaced">${range(DAYS).map((day) => html`<span .style=${`left: ${percent(day, DAYS)}`}>${text.day(day + 1)}</span>`)}</p>
      </div>
      ${legend([
        [isHarmed ? 'refused' : 'accepted', words.age],
        ['review', words.review],
        ['limit', words.target],
      ])}`;
  },
};
