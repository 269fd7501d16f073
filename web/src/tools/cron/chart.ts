// The load around the selected day's peak, above a draggable bar for each job.
import { css, html, nothing, svg, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { CronAnalysis, Lane, Move, Preview, Run } from '../../core/types/cron.ts';
import type { Drag } from './drag.ts';
import { jobSettings } from './form.ts';
import { clockTime, command, DAY_MINUTES, truncate } from './format.ts';
import { strip } from './strip.ts';
import { jobByKey, loadLimit, loads, locationName, type View } from './view.ts';

export const chartStyles = css`
  .lanes {
    list-style: none;
    margin: 0;
    padding: 0;
    display: grid;
  }
  .lanes > li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0 0.75rem;
    align-items: center;
  }
  .lanes > li:has(.run) {
    border-block-start: 1px solid var(--line);
  }
  .lanes .label {
    min-width: 0;
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.6rem;
    align-items: baseline;
    justify-content: space-between;
    font-size: 0.9rem;
  }
  .lanes .label > code {
    max-width: 100%;
    overflow-wrap: anywhere;
  }
  .label code code {
    font-size: 1em;
  }
  .lanes .note {
    font-size: 0.8rem;
    font-variant-numeric: tabular-nums;
  }
  .label .new {
    text-decoration: underline 2px;
    text-underline-offset: 0.2em;
  }
  /* A horizontal swipe drags the bar; a vertical one scrolls the page. */
  .lanes .run {
    position: relative;
    height: 44px;
    touch-action: pan-y;
    user-select: none;
    -webkit-user-select: none;
  }
  .run::before {
    content: '';
    position: absolute;
    inset: 9px 0;
    background: var(--page);
    border-radius: 4px;
  }
  .run svg {
    position: absolute;
    inset: 9px 0;
    height: 26px;
  }
  .lanes .load {
    height: 2.75rem;
    border-block-end: 1.5px solid var(--line-strong);
  }
  .run .movable {
    fill: var(--hand);
  }
  .run .fixed {
    fill: var(--line-strong);
  }
  .run .original {
    fill: none;
    stroke: var(--ink-soft);
    stroke-width: 1.25;
    stroke-dasharray: 3 3;
  }
  .handle {
    position: absolute;
    inset-block: 0;
    min-width: 44px;
    translate: -50%;
    display: grid;
    place-items: center;
    border-radius: 8px;
    cursor: grab;
  }
  .handle:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: -2px;
  }
  .handle:active {
    cursor: grabbing;
  }
  .handle::after {
    content: '';
    width: 26px;
    height: 26px;
    border-radius: 6px;
    background: repeating-linear-gradient(90deg, var(--card) 0 2px, transparent 2px 4px) center / 10px 12px no-repeat var(--hand);
  }
  .handle[aria-disabled='true'] {
    cursor: not-allowed;
  }
  .handle[aria-disabled='true']::after {
    width: 100%;
    box-sizing: border-box;
    background: none;
    border: 1.5px dashed var(--line-strong);
  }
  .scale {
    position: relative;
    height: 1.5rem;
    font-size: 0.8rem;
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
  }
  .scale span {
    position: absolute;
    translate: -50%;
  }
  @container (width < 600px) {
    .lanes .label:has(+ .run) {
      margin-block-end: -10px;
    }
  }
  @container (width >= 600px) {
    .lanes .load {
      height: 5.5rem;
    }
    .lanes > li {
      grid-template-columns: 16.5rem minmax(0, 1fr);
    }
    .lanes .label {
      display: grid;
      line-height: 1.35;
      padding-block: 0.15rem;
    }
  }
  @container (min-width: 960px) {
    .lanes .load {
      /* Shrinks as jobs are added, so that the result stays in view. */
      height: max(4rem, min(23rem, 100dvh - 22rem) - var(--rows) * 3rem);
    }
  }
`;

/** A run is cut off this many minutes from the peak. */
const MAX_REACH = 180;

/** Minutes of room around a run, and around its new position. */
const DRAG_MARGIN = 90;
const MOVED_MARGIN = 10;

const TICK_STEPS = [5, 10, 15, 30, 60, 120, 240, 360];
const MAX_TICKS = 5;

/** The visible minutes of the week. */
interface Axis {
  from: number;
  to: number;
  peak: number;
}

const runAt = (runs: Run[], minute: number): Run | undefined => runs.find(({ from, to }) => from <= minute && minute < to);

const visibleRuns = (runs: Run[], axis: Axis): Run[] => runs.filter(({ from, to }) => from < axis.to && axis.from < to);

const moveOf = ({ proposal }: CronAnalysis, key: number): Move | undefined => proposal?.spread.moves.find(({ line }) => line === key);

const clamp = (minute: number, { from, to }: Axis): number => Math.min(to, Math.max(from, minute));

const percent = (minutes: number, { from, to }: Axis): string => `${(minutes * 100) / (to - from)}%`;

function axisAround(analysis: CronAnalysis, peak: number): Axis {
  const ends = analysis.lanes.flatMap(({ line, bars }) => {
    const run = runAt(bars, peak);
    const by = moveOf(analysis, line)?.by ?? 0;
    const from = Math.max(run?.from ?? peak, peak - MAX_REACH);
    const to = Math.min(run?.to ?? peak, peak + MAX_REACH);
    return [from - DRAG_MARGIN, to + DRAG_MARGIN, from + by - MOVED_MARGIN, to + by + MOVED_MARGIN];
  });
  return { from: Math.max(0, Math.min(peak, ...ends)), to: Math.min(7 * DAY_MINUTES, Math.max(peak + 1, ...ends)), peak };
}

function ticks({ from, to }: Axis): number[] {
  const step = TICK_STEPS.find((step) => (to - from) / step <= MAX_TICKS) ?? DAY_MINUTES / 2;
  const margin = (to - from) / 20;
  const all = Array.from({ length: MAX_TICKS + 1 }, (_, index) => (Math.ceil(from / step) + index) * step);
  return all.filter((minute) => minute >= from + margin && minute <= to - margin);
}

export function chart(view: View, preview: Preview | undefined, drag: Drag): unknown {
  const { analysis, format, form } = view;
  const words = view.words.chart;
  const peak = analysis.week.days[analysis.day]?.peak;
  if (!peak) return nothing;
  const axis = axisAround(analysis, peak.minute);
  const lanes = analysis.lanes.filter(({ bars, obstacle }) => obstacle || visibleRuns(bars, axis).length > 0);
  const hidden = peak.jobs.length - lanes.filter(({ bars }) => runAt(bars, peak.minute)).length;
  const load = format.count((preview?.held ?? analysis.proposal?.week.days[analysis.day]?.peak ?? peak).load);
  const notes = [
    hidden > 0 && words.hidden(format.count(hidden)),
    analysis.proposal && words.legend,
    analysis.jobs.some(({ id, starts }) => starts && !jobSettings(form).has(id)) ? words.assumed : !analysis.proposal && words.durations,
  ].filter(Boolean);
  const rows = repeat(
    lanes,
    ({ line }) => line,
    (lane) => row(view, lane, axis, preview, drag),
  );
  return html`<ul class="lanes" aria-label=${words.title} .style=${`--rows: ${lanes.length}`}>
      <li>
        <span class="label"><strong>${view.words.week.peak}: ${load}</strong> <span class="note">${words.limit(format.count(loadLimit(analysis)))}</span></span>
        <div class="load" role="img" aria-label=${words.loadBetween(clockTime(axis.from), clockTime(axis.to), load)}>
          ${strip(loads(analysis, preview), axis.from, axis.to)}
        </div>
      </li>
      <li aria-hidden="true">
        <span></span>
        <div class="scale">
          ${ticks(axis).map((minute) => html`<span .style=${`left: ${percent(minute - axis.from, axis)}`}>${clockTime(minute)}</span>`)}
        </div>
      </li>
      ${rows}
    </ul>
    ${notes.length > 0 ? html`<p class="note">${notes.join(' ')}</p>` : nothing}`;
}

function row(view: View, lane: Lane, axis: Axis, preview: Preview | undefined, drag: Drag): TemplateResult {
  const { analysis } = view;
  const key = lane.line;
  const job = jobByKey(analysis, key);
  const dragged = preview?.key === key ? preview.held : undefined;
  const move = moveOf(analysis, key);
  const by = (dragged ?? move)?.by ?? 0;
  const runs = dragged?.runs ?? analysis.proposal?.lanes.find(({ line }) => line === key)?.bars ?? lane.bars;
  const original = runAt(lane.bars, axis.peak) ?? visibleRuns(lane.bars, axis)[0];
  const current = runs.find(({ from }) => from - by === original?.from) ?? visibleRuns(runs, axis)[0] ?? original;
  const schedule = dragged?.schedule || move?.to || job?.schedule || '';
  const time = original && current ? timeLabel(view, original.from, by, current) : view.words.chart.noTime;
  const handle = { key, by, span: axis.to - axis.from };
  const [start, end] = [clamp((current ?? axis).from, axis), clamp((current ?? axis).to, axis)];
  return html`<li>
    <span class="label">
      ${job ? html`<code>${highlightChanges(job.schedule, schedule)} ${command(job.command)}</code>` : command(lane.text)}
      <span class="note">${time}</span>
    </span>
    <div class="run">
      <svg class="strip" aria-hidden="true" viewBox=${`${axis.from} 0 ${handle.span} 10`} preserveAspectRatio="none">
        ${bars(runs, axis, lane.obstacle ? 'fixed' : 'movable')} ${by ? bars(lane.bars, axis, 'original') : nothing}
      </svg>
      <div
        class="handle"
        role="slider"
        tabindex="0"
        aria-label=${job ? view.words.chart.handle(truncate(job.command || job.schedule), locationName(view, job)) : truncate(lane.text)}
        aria-disabled=${lane.obstacle !== null}
        aria-valuemin=${1 - DAY_MINUTES}
        aria-valuemax=${DAY_MINUTES - 1}
        aria-valuenow=${by}
        aria-valuetext=${`${schedule}, ${time}`}
        .style=${`left: ${percent((start + end) / 2 - axis.from, axis)}; width: ${percent(end - start, axis)}`}
        @pointerdown=${(event: PointerEvent) => drag.pointerDown(event, handle)}
        @keydown=${(event: KeyboardEvent) => drag.keyDown(event, handle)}
        @keyup=${drag.keyUp}
        @blur=${drag.keyUp}
      ></div>
    </div>
  </li>`;
}

/** A moved run can leave the chart's day, so its new time comes from the move. */
function timeLabel({ words, format }: View, start: number, by: number, { from, to, runs }: Run): string {
  const time = by === 0 ? `${clockTime(from)}–${clockTime(to)}` : `${clockTime(start)} → ${clockTime(start + by)}`;
  return runs > 1 ? `${time} · ${words.chart.instances(format.count(runs))}` : time;
}

function highlightChanges(before: string, after: string): TemplateResult[] {
  const fields = before.split(' ');
  return after.split(' ').map((field, index) => (field === fields[index] ? html`${field} ` : html`<strong class="new">${field}</strong> `));
}

const bars = (runs: Run[], axis: Axis, kind: 'movable' | 'fixed' | 'original'): TemplateResult[] =>
  visibleRuns(runs, axis).map(
    ({ from, to }) => svg`<rect class=${kind} x=${clamp(from, axis)} y="0" width=${clamp(to, axis) - clamp(from, axis)} height="10" />`,
  );
