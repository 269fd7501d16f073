// The picture of the walkthrough and of manual mode: a lane for each timer and each worker, on which a lease is a bar.
import { html, nothing, svg, type TemplateResult } from 'lit';
import type { RowView, Scene } from '../../core/types/timers.ts';
import { cast } from '../../ui/picture/cast.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import { bolt } from '../../ui/signs.ts';
import { type Lane, type MarkKind, type SpanKind, timedScenes, timerLane, workerLane } from './lane-events.ts';
import { clock } from './wording.ts';
import type { TimersText } from './words.en.ts';

const MIN_MINUTES = 8;
const MAX_MINUTES = 12;

interface Axis {
  first: number;
  minutes: number;
}

export interface Pictured {
  scenes: Scene[];
  /** The last scene that is shown. */
  at: number;
  /** At the end of the run. */
  rows: RowView[];
  timers: number[];
  workers: number[];
  /** The minimum length of an axis that grows with the run. */
  minutes?: number | undefined;
}

function growingAxis(lanes: Lane[], now: number, minutes = MIN_MINUTES): Axis {
  const end = Math.max(minutes, now + 1, ...lanes.flatMap(({ spans }) => spans.map(({ until }) => Math.ceil(until))));
  const first = Math.max(0, end - MAX_MINUTES);
  return { first, minutes: end - first };
}

/** A time's distance from the left, in percent. */
const position = (time: number, { first, minutes }: Axis): number => 100 * Math.max(0, Math.min(1, (time - first) / minutes));

const centered = (drawing: unknown) => svg`<g transform="translate(-10 -10)">${drawing}</g>`;

/** No two differ in colour alone. */
const MARKS: Record<MarkKind, unknown> = {
  due: svg`<path d="M-4-4h8l-4 8z" />`,
  claimed: svg`<rect x="-5" y="-5" width="10" height="10" rx="2" />`,
  rang: centered(cast('message', 20)),
  again: centered(cast('message', 20, true)),
  absorbed: centered(cast('message', 20)),
  failed: svg`<path d="m-4-4 8 8m0-8-8 8" />`,
  nothing: svg`<circle r="4" />`,
  died: centered(bolt(20)),
};

const mark = (kind: MarkKind) => svg`<g class="mark ${kind}">${MARKS[kind]}</g>`;

const span = (kind: SpanKind | 'time', from: number, until: number) =>
  svg`<line class=${kind} x1="${from}%" x2="${until}%" y1="50%" y2="50%" />`;

/** A lane's text equivalent. A repeated event is given once, with its time range. */
function describe({ marks }: Lane, words: TimersText): string {
  const parts = marks.map(({ kind, at }, index) => {
    const time = clock(Math.floor(at));
    if (marks[index - 1]?.kind !== kind) return `${index > 0 ? ', ' : ''}${time} ${words.legend[kind]}`;
    return marks[index + 1]?.kind === kind ? '' : ` – ${time}`;
  });
  return parts.join('');
}

function track(name: string, lane: Lane, axis: Axis, words: TimersText): TemplateResult {
  const label = (kind: MarkKind) =>
    kind === 'nothing' || kind === 'due' ? nothing : svg`<text class="event" y="-18">${words.legend[kind]}</text>`;
  return html`<svg class="track" role="img" aria-label="${name}: ${describe(lane, words)}">
    ${span('time', 0, 100)} ${lane.spans.map(({ kind, from, until }) => span(kind, position(from, axis), position(until, axis)))}
    ${lane.marks.map(({ kind, at }) => (at < axis.first ? nothing : svg`<svg x="${position(at, axis)}%" y="50%">${mark(kind)}${label(kind)}</svg>`))}
  </svg>`;
}

/** The minutes behind the lanes. A narrow picture hides the labels that are marked `minor`. */
function minuteColumns(axis: Axis, now: number): TemplateResult {
  const column = (minute: number) => {
    const [from, until] = [position(minute, axis), position(minute + 1, axis)];
    const isMinor = axis.minutes > 4 && (minute % 2 === 1 || Math.abs(minute - now) === 1);
    return svg`<g class=${minute === now ? 'now' : isMinor ? 'minor' : ''}>
      <rect x="${from}%" width="${until - from}%" height="100%" rx="6" /><text x="${(from + until) / 2}%" y="15">${clock(minute)}</text>
    </g>`;
  };
  return html`<svg class="minutes" aria-hidden="true">${Array.from({ length: axis.minutes }, (_, index) => column(axis.first + index))}</svg>`;
}

function legend(lanes: Lane[], words: TimersText): TemplateResult {
  const shown = new Set<string>(lanes.flatMap(({ marks, spans }) => [...marks, ...spans].map(({ kind }) => kind)));
  const sample = (kind: string) =>
    kind in MARKS ? svg`<svg x="50%" y="50%">${mark(kind as MarkKind)}</svg>` : span(kind as SpanKind, 0, 100);
  const entries = Object.entries(words.legend).filter(([kind]) => shown.has(kind));
  return html`<ul class="legend" aria-hidden="true">${entries.map(([kind, name]) => html`<li><svg>${sample(kind)}</svg>${name}</li>`)}</ul>`;
}

export function lanesPicture(pictured: Pictured, isFollowed: boolean, words: TimersText): TemplateResult {
  const { scenes, at, rows, timers, workers } = pictured;
  const { now, next } = scenes[at] as Scene;
  const all = timedScenes(scenes, workers);
  const played = all.slice(0, at + 1);
  const laneOf = (timer: number, shown: typeof all): Lane => timerLane(timer, rows[timer]?.due_at ?? 0, shown);
  // The axis and the legend cover the whole run, so that they keep still while it plays.
  const whole = [...timers.map((it) => laneOf(it, all)), ...workers.map((it) => workerLane(it, all))];
  const axis = growingAxis(whole, now, pictured.minutes);
  const timerRow = (timer: number) => {
    const name = words.timer(timer + 1);
    return html`<div class="lane timer">
      <span class="actor">${cast('database', 28)}${name}</span> ${track(name, laneOf(timer, played), axis, words)}
    </div>`;
  };
  const workerRow = (worker: number) => {
    const name = words.worker(worker + 1);
    const lane = workerLane(worker, played);
    return html`<div class="lane">
      <span class="actor">${cast('worker', 28, next[worker] === 'return')}${name}</span> ${track(name, lane, axis, words)}
    </div>`;
  };
  return html`<div class="chart" ${keepInView(isFollowed)}>
    <div class="lanes">
      <span class="clock">${words.clock}<span class="unseen"> ${clock(now)}</span></span>
      ${minuteColumns(axis, now)} ${timers.map(timerRow)} ${workers.map(workerRow)}
    </div>
    ${legend(whole, words)}
  </div>`;
}
