// The provider's report as a span of time, with some calls above it. The calls look the same whether or not it covers them.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Screen } from '../../core/types/incident.ts';
import { minuteOfDay } from './time-of-day.ts';

/** The report covers all that came earlier, so the bar can start wherever its label has this share of the width. */
const MIN_REPORT_SHARE = 0.64;
/** Keeps the calls clear of the bar's ends, in minutes. */
const MARGIN = 2;

export const timeBarStyles = css`
  .time-bar {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    font-size: var(--text-xs);
    line-height: 1rem;
    & p {
      margin: 0;
    }
    /* It is centered on the calls, as far as the bar's ends allow. */
    & .calls-label {
      position: relative;
      left: var(--middle);
      justify-self: start;
      translate: calc(-1 * var(--middle));
    }
    & .calls {
      box-sizing: border-box;
      width: max(6px, var(--width));
      height: 5px;
      margin-inline-start: var(--start);
      background: var(--aside);
      border: 1px solid var(--aside);
      border-radius: 3px;
    }
    & .axis:has(.calls) {
      margin-block-end: var(--space-1);
    }
    & .axis {
      position: relative;
      border-block-end: 2px solid var(--line-strong);
      &::after {
        content: '';
        position: absolute;
        inset: auto 0 -5px auto;
        width: 6px;
        height: 6px;
        border: solid var(--line-strong);
        border-width: 2px 2px 0 0;
        rotate: 45deg;
      }
    }
    & .report {
      box-sizing: border-box;
      width: var(--width);
      padding-inline: var(--space-1);
      text-align: end;
      background: var(--sky);
      border-inline-end: 2px solid var(--ink);
    }
    & .report.missing {
      width: auto;
      color: var(--ink-soft);
      text-align: start;
      background: none;
      border: 0;
    }
  }
`;

export interface TimeBar {
  /** The calls, or the failures, from the first to the last. */
  calls: { first: string; last: string; label: unknown } | undefined;
  /** The calls went to another account, so they get an axis of their own, which has no report. */
  isOtherAccount?: boolean;
  /** Without a cutoff, there is no report yet. */
  report: { cutoff: string | null; label: unknown };
}

/** As minutes of the day. They depend on the incident rather than on a group, so that the cutoff stays in place between groups. */
function endsOf({ provider, first_exception_at, timeline }: Screen, { calls, report }: TimeBar): { start: number; end: number } {
  const alert = timeline[0]?.time;
  const times = [provider.outage_from, first_exception_at, alert, calls?.first, calls?.last, report.cutoff];
  const minutes = times.flatMap((time) => (time ? minuteOfDay(time) : []));
  const [start, end] = [Math.min(...minutes) - MARGIN, Math.max(...minutes) + MARGIN];
  if (!report.cutoff) return { start, end };
  const latestStart = end - (end - minuteOfDay(report.cutoff)) / (1 - MIN_REPORT_SHARE);
  return { start: Math.min(start, latestStart), end };
}

export function timeBar(screen: Screen, bar: TimeBar): TemplateResult {
  const { calls, report } = bar;
  const { start, end } = endsOf(screen, bar);
  const percent = (time: string): number => (100 * (minuteOfDay(time) - start)) / (end - start);
  const [from, to] = calls ? [percent(calls.first), percent(calls.last)] : [0, 0];
  const span = html`<p class="calls-label" .style=${`--middle: ${(from + to) / 2}%`}>${calls?.label}</p>
    <div class=${bar.isOtherAccount ? 'axis' : ''}><div class="calls" .style=${`--start: ${from}%; --width: ${to - from}%`}></div></div>`;
  return html`<div class="time-bar">
    ${calls ? span : nothing}
    <div class="axis">
      <p class="report ${report.cutoff ? '' : 'missing'}" .style=${report.cutoff ? `--width: ${percent(report.cutoff)}%` : ''}>${report.label}</p>
    </div>
  </div>`;
}
