// DLQ monitoring: the oldest dead letter's age, the alert and the response, on one time axis.
import { css, html, type TemplateResult } from 'lit';
import type { AlertFrame } from '../../../core/types/flow.ts';
import { type Picture, percent } from './picture.ts';

const DAY = 86_400_000;

export const alertStyles = css`
  .reading {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.5rem;
    justify-content: space-between;
    margin-block-start: 0.25rem;
  }
  .timeline {
    display: block;
    width: 100%;
    height: calc(var(--row) * 0.8);
    background: var(--page);
    fill: var(--mark);
  }
  .timeline:first-of-type {
    height: calc(var(--row) * 3.5);
  }
  .days {
    position: relative;
    height: 1.6em;
    overflow: hidden;
  }
  .days small {
    position: absolute;
    padding-inline-start: 0.3rem;
    white-space: nowrap;
    border-inline-start: 1px solid;
  }
`;

export function alertPicture(now: AlertFrame, { frames, failing, at, words: { alert }, units }: Picture): TemplateResult {
  const past = frames.mechanism?.alerts.slice(0, frames.frame(at) + 1) ?? [];
  const longest = Math.max(1, ...(failing.mechanism?.alerts.map(({ oldest }) => oldest) ?? []));
  const firstAlert = past.findIndex(({ is_firing }) => is_firing);
  const tone = frames === failing ? 'bad' : 'good';
  /** `height` is from 0 to 1. */
  const timeline = (label: string, reading: string, color: string, height: (frame: AlertFrame, index: number) => number) =>
    html`<p class="reading">${label} <b class=${tone}>${reading}</b></p>
      <svg class="timeline ${color}" viewBox="0 -1 ${frames.view.frames} 1" preserveAspectRatio="none" aria-hidden="true">
        <path d="M0 0${past.map((frame, index) => `V-${height(frame, index).toFixed(3)}h1`).join('')}V0z" />
      </svg>`;
  const age = now.oldest > 0 ? units.time(now.oldest) : alert.none;
  const fired = firstAlert < 0 ? alert.silent(units.count(frames.dead(at))) : alert.fired(units.short(frames.time(firstAlert)));
  const response = now.reviewed > 0 ? alert.reviewed(units.count(now.reviewed), units.count(frames.value(at))) : alert.nobody;
  const days = [...Array(Math.ceil(frames.until / DAY)).keys()].filter((day) => day * DAY >= frames.from);
  // A review is drawn three frames wide, so that it is visible on a phone.
  return html`${timeline(alert.oldest, age, tone, ({ oldest }) => oldest / longest)}
    ${timeline(alert.alert, fired, 'caution', ({ is_firing }) => Number(is_firing))}
    ${timeline(alert.response, response, 'good', ({ reviewed }, index) => Number(reviewed > (past[index - 3]?.reviewed ?? reviewed)))}
    <div class="days" aria-hidden="true">
      ${days.map((day) => html`<small .style=${`left: ${percent(day * DAY - frames.from, frames.until - frames.from)}`}>${alert.day(day + 1)}</small>`)}
    </div>`;
}
