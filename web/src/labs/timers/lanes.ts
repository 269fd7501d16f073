// The picture: a line of time for each timer and each worker, with what happened on it, who has a timer in hand, and how long it is leased.
import { css, html, nothing, svg, type TemplateResult } from 'lit';
import type { Scene } from '../../core/types/timers.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { TimersText } from './words.en.ts';
import { clock, timerOf } from './wording.ts';

export const laneStyles = css`
  .lanes {
    --height: 26px;
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: 0 0.6rem;
    align-items: center;
    font-size: 0.9rem;
  }
  .lanes svg {
    display: block;
    overflow: visible;
  }
  .lane {
    position: relative;
  }
  .lane > svg {
    width: 100%;
    height: var(--height);
  }
  .lanes .axis {
    width: 100%;
    height: 22px;
  }
  .lanes text {
    font: 0.75rem var(--mono);
    fill: var(--ink-soft);
    text-anchor: middle;
  }
  .lanes text.is-now {
    font-weight: 700;
    fill: var(--ink);
  }
  .lanes .now {
    fill: var(--line);
  }
  .lanes .time {
    stroke: var(--line);
    stroke-width: 1;
  }
  .lanes .alive {
    stroke: var(--ink-soft);
    stroke-width: 1.5;
  }
  .lease {
    stroke: var(--aside);
    stroke-width: 16;
    opacity: 0.45;
  }
  .kept {
    stroke: var(--strong);
    stroke-width: 5;
  }
  .orphan {
    stroke: var(--held);
    stroke-width: 5;
    stroke-dasharray: 7 5;
  }
  .mark {
    fill: none;
    stroke: var(--strong);
    stroke-width: 2.5;
  }
  .mark.due {
    fill: var(--ink-soft);
    stroke: none;
  }
  .mark.rang {
    fill: var(--pass);
    stroke: var(--card);
    stroke-width: 1.5;
  }
  .mark.absorbed {
    stroke: var(--pass);
    fill: var(--card);
  }
  .mark.again {
    stroke: var(--held);
    fill: var(--card);
    stroke-width: 4;
  }
  .mark.claimed {
    fill: var(--strong);
    stroke: var(--card);
    stroke-width: 1.5;
  }
  .mark.nothing {
    fill: var(--card);
    stroke: var(--ink-soft);
    stroke-width: 1.5;
  }
  .mark:is(.failed, .died) {
    stroke: var(--held);
    stroke-width: 3;
  }
  .legend {
    list-style: none;
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.9rem;
    margin: 0;
    padding: 0;
    font-size: 0.85rem;
    color: var(--ink-soft);
  }
  .legend li {
    display: inline-flex;
    align-items: center;
    gap: 0.3rem;
  }
  .legend svg {
    width: 20px;
    height: 20px;
  }
  .guided .lanes {
    --height: 100%;
    grid-template-rows: auto;
    grid-auto-rows: minmax(0, 1fr);
    height: 7.5rem;
    font-weight: 600;
  }
  .guided .lane {
    height: 100%;
  }
  .guided .lane .mark {
    scale: 1.3;
  }
  .lanes .event {
    display: none;
    font-family: inherit;
    font-size: 0.85rem;
    fill: var(--ink);
  }
  @container (min-width: 700px) {
    .guided .lanes {
      height: 12rem;
    }
    .guided .event {
      display: block;
    }
  }
  @container (width < 700px) {
    .lanes {
      --height: 22px;
    }
    .lanes,
    .legend {
      font-size: 0.78rem;
    }
    .legend {
      align-content: start;
      min-height: 2lh;
    }
  }
  @container (width < 700px) or (900px <= width < 1150px) {
    .axis :is(.odd, .near) {
      display: none;
    }
  }
`;

/** The shapes of what happens, around the point where it does: no two differ in colour alone. */
const shapes = {
  due: 'M-5,-11 L5,-11 L0,-3 Z',
  rang: 'M-6,0 a6,6 0 1,0 12,0 a6,6 0 1,0 -12,0',
  again: 'M-6,0 a6,6 0 1,0 12,0 a6,6 0 1,0 -12,0 M0,-2 L0,2',
  absorbed: 'M-5,0 a5,5 0 1,0 10,0 a5,5 0 1,0 -10,0',
  failed: 'M-4,-4 L4,4',
  claimed: 'M-5,-5 H5 V5 H-5 Z',
  nothing: 'M-3,0 a3,3 0 1,0 6,0 a3,3 0 1,0 -6,0',
  died: 'M-6,-6 L6,6 M-6,6 L6,-6',
};

type Shape = keyof typeof shapes;

/** What a timer's row is: leased, in a worker's hand, or claimed while no worker has it in hand. */
type Band = 'lease' | 'kept' | 'orphan';

/** The fewest minutes that are shown, and the most. */
const [FEWEST, MOST] = [8, 12];

/** What happened, and when: minutes, and parts of one that keep what fell into it apart. */
interface Mark {
  shape: Shape;
  at: number;
}

interface Stretch {
  band: Band | 'alive';
  from: number;
  until: number;
}

interface Lane {
  name: string;
  marks: Mark[];
  stretches: Stretch[];
}

/** A run up to one of its moments, and who is shown of it. */
export interface Pictured {
  scenes: Scene[];
  /** The last scene that is shown. */
  at: number;
  due: number[];
  timers: number[];
  workers: number[];
  /** The minimum length of the time axis. */
  minutes?: number | undefined;
}

/** When each scene begins: those of a worker that is shown share their minute. */
function beginnings(scenes: Scene[], workers: number[]): number[] {
  const isShown = ({ worker }: Scene) => worker !== null && workers.includes(worker);
  const all = new Map<number, number>();
  for (const scene of scenes) if (isShown(scene)) all.set(scene.now, (all.get(scene.now) ?? 0) + 1);
  const before = new Map<number, number>();
  return scenes.map((scene) => {
    const count = (before.get(scene.now) ?? 0) + (isShown(scene) ? 1 : 0);
    before.set(scene.now, count);
    return scene.now + count / ((all.get(scene.now) ?? 0) + 1);
  });
}

/** What happened to a timer. */
function timerLane(timer: number, { scenes, at, due }: Pictured, begins: number[], words: TimersText): Lane {
  const marks: Mark[] = [{ shape: 'due', at: due[timer] ?? 0 }];
  const stretches: Stretch[] = [];
  const leases: Stretch[] = [];
  for (const [index, { now, answer, status, leases: until, holders }] of scenes.slice(0, at + 1).entries()) {
    const from = begins[index] ?? now;
    if (answer !== null && typeof answer === 'object' && !('claimed' in answer) && !('refused' in answer) && timerOf(answer) === timer) {
      const hasRung = marks.some(({ shape }) => shape === 'rang');
      if ('rang' in answer) marks.push({ shape: hasRung ? 'again' : 'rang', at: from });
      if ('absorbed' in answer) marks.push({ shape: 'absorbed', at: from });
      if ('failed' in answer) marks.push({ shape: 'failed', at: from });
      // Nobody asks for the rest of the lease of a row that is done.
      const lease = leases.at(-1);
      if ('marked' in answer && lease) lease.until = Math.min(lease.until, from);
    }
    const last = until[timer] ?? null;
    if (answer !== null && typeof answer === 'object' && 'claimed' in answer && answer.claimed.leases[timer] != null && last !== null) {
      leases.push({ band: 'lease', from, until: last + 1 });
    }
    if (status[timer] !== 'CLAIMED') continue;
    const band = holders[timer] === null ? 'orphan' : 'kept';
    const ends = begins[index + 1] ?? now + 1;
    const before = stretches.at(-1);
    if (before?.band === band && before.until === from) before.until = ends;
    else stretches.push({ band, from, until: ends });
  }
  return { name: words.timer(timer + 1), marks, stretches: [...leases, ...stretches] };
}

/** A worker's life: without the times in which it was dead, and with the minutes in which it looked and found nothing. */
function workerLane(worker: number, { scenes, at }: Pictured, begins: number[], words: TimersText): Lane {
  const marks: Mark[] = [];
  const stretches: Stretch[] = [];
  for (const [index, scene] of scenes.slice(0, at + 1).entries()) {
    const { now, answer, next, finds_nothing: findsNothing } = scene;
    const from = begins[index] ?? now;
    const ends = begins[index + 1] ?? now + 1;
    if (scene.worker === worker) {
      if (answer === 'died') marks.push({ shape: 'died', at: from });
      if (answer !== null && typeof answer === 'object' && 'claimed' in answer) marks.push({ shape: 'claimed', at: from });
    }
    const isWholeMinute = answer === 'passed' && ends === now + 1;
    if (findsNothing[worker] && isWholeMinute) marks.push({ shape: 'nothing', at: now + 0.5 });
    if (next[worker] === 'return') continue;
    const before = stretches.at(-1);
    const band = next[worker] === 'work' || next[worker] === 'mark' ? 'kept' : 'alive';
    if (before?.band === band && before.until === from) before.until = ends;
    else stretches.push({ band, from, until: ends });
  }
  return { name: words.worker(worker + 1), marks, stretches };
}

export function lanesPicture(pictured: Pictured, isFollowed: boolean, words: TimersText): TemplateResult {
  const { scenes, at, timers, workers } = pictured;
  const scene = scenes[at] as Scene;
  const { now } = scene;
  const begins = beginnings(scenes, workers);
  const ofTimers = timers.map((timer) => timerLane(timer, pictured, begins, words));
  const ofWorkers = workers.map((worker) => workerLane(worker, pictured, begins, words));
  const ends = ofTimers.flatMap(({ stretches }) => stretches.map(({ until }) => Math.ceil(until) - 1));
  const last = Math.max((pictured.minutes ?? FEWEST) - 1, now, ...ends);
  const first = Math.max(0, last + 1 - MOST);
  const share = (time: number) => ((Math.min(Math.max(time, first), last + 1) - first) / (last + 1 - first)) * 100;
  const across = (time: number) => `${share(time)}%`;
  const column = svg`<rect class="now" x=${across(now)} y="0" width=${`${100 / (last + 1 - first)}%`} height="100%" />`;
  const line = (kind: string, from: number, until: number) =>
    until > first ? svg`<line class=${kind} x1=${across(from)} x2=${across(until)} y1="50%" y2="50%" />` : nothing;
  const label = (shape: Shape) => (shape === 'nothing' || shape === 'due' ? nothing : svg`<text class="event" y="-14">${words.legend[shape]}</text>`);
  const lane = (drawn: Lane) => html`<span>${drawn.name}</span>
    <div class="lane">
      <svg role="img" aria-label=${laneWords(drawn, words)}>
        ${column}${line('time', first, last + 1)} ${drawn.stretches.map(({ band, from, until }) => line(band, from, until))}
        ${drawn.marks.map(({ shape, at }) => (at < first ? nothing : svg`<svg x=${across(at)} y="50%">${signOf(shape)}${label(shape)}</svg>`))}
      </svg>
    </div>`;
  const minutes = Array.from({ length: last + 1 - first }, (_, minute) => first + minute);
  const kinds = new Set<string>([...ofTimers, ...ofWorkers].flatMap(({ marks, stretches }) => [...marks.map(({ shape }) => shape), ...stretches.map(({ band }) => band)]));
  return html`<div class="chart" ${keepInView(isFollowed)}><div class="lanes">
      <span>${words.clock}<span class="unseen"> ${clock(now)}</span></span>
      <svg class="axis" aria-hidden="true">
        ${column}${minutes.map((at) => svg`<text class=${at === now ? 'is-now' : at % 2 === 1 ? 'odd' : Math.abs(at - now) === 1 ? 'near' : ''} x=${across(at + 0.5)} y="15">${clock(at)}</text>`)}
      </svg>
      ${ofTimers.map((drawn) => lane(drawn))} ${ofWorkers.map((drawn) => lane(drawn))}
    </div>
    <ul class="legend" aria-hidden="true">
      ${(Object.keys(words.legend) as (keyof typeof words.legend)[]).filter((kind) => kinds.has(kind)).map(
        (kind) => html`<li><svg>${sample(kind)}</svg>${words.legend[kind]}</li>`,
      )}
    </ul></div>`;
}

/** A lane for who does not see it: what happened, in its order; what happened again and again is told once. */
function laneWords({ name, marks }: Lane, words: TimersText): string {
  const told: string[] = [];
  for (const [index, { shape, at }] of marks.entries()) {
    const isMore = marks[index - 1]?.shape === shape;
    const isLast = marks[index + 1]?.shape !== shape;
    if (!isMore) told.push(`${clock(Math.floor(at))} ${words.legend[shape]}`);
    else if (isLast) told.push(`– ${clock(Math.floor(at))}`);
  }
  return `${name}: ${told.join(', ').replaceAll(', –', ' –')}`;
}

const signOf = (shape: Shape) => svg`<path class=${`mark ${shape}`} d=${shapes[shape]} />`;

const isBand = (kind: Shape | Band): kind is Band => kind === 'lease' || kind === 'kept' || kind === 'orphan';

const sample = (kind: Shape | Band) =>
  isBand(kind)
    ? svg`<line class=${kind} x1="0" x2="20" y1="10" y2="10" />`
    : svg`<svg x="10" y=${kind === 'due' ? 17 : 10} overflow="visible">${signOf(kind)}</svg>`;
