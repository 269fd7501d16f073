// The provider's report on a time axis, with a lane for each account. Calls look the same whether or not it covers them.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Calls, Screen } from '../../core/types/incident.ts';
import { cardTexts } from './card/words.en.ts';
import type { DrillContext } from './context.ts';
import { minuteOfDay } from './time-of-day.ts';

/** The cutoff is always at this percentage of a lane, so that both labels fit. Each side has its own scale. */
const CUTOFF_AT = 62;
/** Keeps the calls clear of a lane's ends, as a share of the time between them. */
const MARGIN = 0.08;

export const timeBarStyles = css`
  .time-bar {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 2px 0;
    align-items: center;
    font-size: var(--text-xs);
    line-height: 1rem;
    & p {
      margin: 0;
    }
    & .account:not(:empty) {
      padding-inline-end: var(--space-2);
    }
    & .track {
      position: relative;
      display: flex;
      color: var(--ink-soft);
      white-space: nowrap;
      background: var(--page);
      border-radius: var(--radius-small);
    }
    & .track > span {
      box-sizing: border-box;
      flex: 1;
      padding: 0 var(--space-1) 9px;
    }
    & .track > .covered {
      flex: 0 0 ${CUTOFF_AT}%;
      color: var(--ink);
      text-align: end;
      background: var(--sky);
      border-inline-end: 2px solid var(--ink);
      border-start-start-radius: inherit;
      border-end-start-radius: inherit;
    }
    & .calls {
      position: absolute;
      inset: auto auto 2px var(--start);
      width: max(6px, var(--width));
      height: 6px;
      background: var(--aside);
      border-radius: 3px;
      forced-color-adjust: none;
    }
    /* It is centered under its bar, as far as the lane's ends allow. */
    & .calls-label {
      position: relative;
      left: var(--middle);
      grid-column: 2;
      justify-self: start;
      color: color-mix(in srgb, var(--aside) 70%, var(--ink));
      translate: calc(-1 * var(--middle));
    }
    &.marked .track:has(.calls) {
      outline: 2px solid var(--aside);
    }
  }
`;

export interface TimeBar {
  /** The last minute that the report covers. */
  cutoff: string;
  calls: Pick<Calls, 'first' | 'last' | 'account'> | undefined;
  /** Describes the calls. By default, it gives their times. */
  label?: string;
  /** Otherwise another account has a lane only if the calls went there. */
  hasEveryAccount?: boolean;
  isMarked?: boolean;
}

/** The percentage of a lane at which a time is drawn. */
function scale({ provider, timeline }: Screen, { cutoff, calls }: TimeBar): (time: string) => number {
  const middle = minuteOfDay(cutoff);
  const times = [provider.outage_from, timeline[0]?.time, calls?.first, calls?.last].map((time) => minuteOfDay(time ?? cutoff));
  const [first, last] = [Math.min(middle, ...times), Math.max(middle, ...times)];
  const margin = MARGIN * (last - first);
  const [start, end] = [first - margin, last + margin];
  return (time) => {
    const minute = minuteOfDay(time);
    // A call in the report's last minute ends just short of its edge.
    if (minute <= middle) return (CUTOFF_AT * (minute - start)) / (middle + 0.25 - start);
    return CUTOFF_AT + ((100 - CUTOFF_AT) * (minute - middle)) / (end - middle);
  };
}

export function timeBar(bar: TimeBar, { screen, language }: DrillContext): TemplateResult {
  const { cutoff, calls, label, hasEveryAccount, isMarked } = bar;
  const words = cardTexts[language];
  const { account } = screen.brief;
  const percent = scale(screen, bar);
  const isElsewhere = calls !== undefined && calls.account !== account;
  const period = [...new Set([calls?.first, calls?.last])].join('–');
  const [from, to] = calls ? [percent(calls.first), percent(calls.last)] : [0, 0];
  const drawn = html`<i class="calls" .style=${`--start: ${from}%; --width: ${to - from}%`}></i>`;
  const caption = html`<p class="calls-label" .style=${`--middle: ${(from + to) / 2}%`}><b>${label ?? words.callTimes(period)}</b></p>`;
  const lane = (name: string, covered: unknown, hasCalls: boolean): TemplateResult =>
    html`<p class="account">${name}</p>
      <p class="track">${covered} <span>${words.notCovered}</span>${hasCalls ? drawn : nothing}</p>
      ${hasCalls ? caption : nothing}`;
  return html`<div class="time-bar ${isMarked ? 'marked' : ''}">
    ${lane(account ? words.accounts.main : '', html`<span class="covered">${words.covered(cutoff)}</span>`, calls !== undefined && !isElsewhere)}
    ${account && (hasEveryAccount || isElsewhere) ? lane(words.accounts.fallback, nothing, isElsewhere) : nothing}
  </div>`;
}
