// Who meets in the worst minute of a day: the load around it, and under it each job's run, which a hand moves.
import { css, html, nothing, svg, type TemplateResult } from 'lit';
import type { HeldWeek } from './crontab-hand.ts';
import type { Looked } from './crontab-look.ts';
import type { EntryView, Lane, Run } from '../../engine/types/crontab.ts';
import type { CrontabText } from './texts.ts';
import { commandOf, type Format } from './format.ts';
import { type Loads, strip } from './strip.ts';

export const pictureStyles = css`
  .lanes {
    list-style: none;
    margin: 0;
    padding: 0;
    display: grid;
    gap: 0.1rem;
  }
  .lanes > li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0 0.75rem;
    align-items: center;
  }
  .lanes .who {
    min-width: 0;
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.6rem;
    align-items: baseline;
    font-size: 0.9rem;
  }
  .lanes .who > code {
    max-width: 100%;
    overflow-wrap: anywhere;
  }
  .who code code {
    font-size: 1em;
  }
  .lanes .time {
    font-variant-numeric: tabular-nums;
  }
  .who .new {
    text-decoration: underline 2px;
    text-underline-offset: 0.2em;
  }
  /* As high as a finger needs; sideways it is the hand's, up and down the page's. */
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
  .lanes .sum {
    height: 5.5rem;
    border-block-end: 1.5px solid var(--line-strong);
  }
  .run .is {
    fill: var(--hand);
  }
  .run .stays {
    fill: var(--line-strong);
  }
  .run .was {
    fill: none;
    stroke: var(--ink-soft);
    stroke-width: 1.25;
    stroke-dasharray: 3 3;
  }
  .grip {
    position: absolute;
    inset-block: 0;
    min-width: 44px;
    translate: -50%;
    display: grid;
    place-items: center;
    border-radius: 8px;
    cursor: grab;
  }
  .grip:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: -2px;
  }
  .grip:active {
    cursor: grabbing;
  }
  /* Three lines to take hold of. */
  .grip::after {
    content: '';
    width: 26px;
    height: 26px;
    border-radius: 6px;
    background: repeating-linear-gradient(90deg, var(--card) 0 2px, transparent 2px 4px) center / 10px 12px no-repeat var(--hand);
  }
  .grip[aria-disabled='true'] {
    cursor: not-allowed;
  }
  .grip[aria-disabled='true']::after {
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
  @container (min-width: 640px) {
    .lanes > li {
      grid-template-columns: 16.5rem minmax(0, 1fr);
    }
    .lanes .who {
      display: grid;
      line-height: 1.35;
    }
  }
  @container (min-width: 960px) {
    .lanes .run {
      margin-block: 3px;
    }
    .lanes .sum {
      /* With many lanes it makes room, so that verdict and buttons stay in view. */
      height: max(5.5rem, 28rem - var(--lanes) * 3.25rem);
    }
  }
`;

/** A run that goes on longer than this is shown in part, in minutes. */
const REACH = 180;

/** There is so much room to move a job to, in minutes. */
const ROOM = 90;

/** Steps between the times under the picture, in minutes. */
const STEPS = [5, 10, 15, 30, 60, 120, 240, 360];

/** The most times under it. */
const MOST_TIMES = 5;

const barAt = (bars: Run[], minute: number): Run | undefined => bars.find(({ from, to }) => from <= minute && minute < to);

const barWithin = (bars: Run[], first: number, last: number): Run | undefined => bars.find(({ from, to }) => from < last && first < to);

const movedBy = ({ spread }: Looked, line: number): number => spread?.view.moves.find((move) => move.line === line)?.by ?? 0;

/** The minutes that hold every run of the worst one, where it is and where it goes, with room to move it. */
function around(looked: Looked, peak: number): [from: number, to: number] {
  const ends = looked.lanes.flatMap(({ line, bars }) => {
    const bar = barAt(bars, peak);
    const by = movedBy(looked, line);
    const [from, to] = [Math.max(bar?.from ?? peak, peak - REACH), Math.min(bar?.to ?? peak, peak + REACH)];
    return [from - ROOM, to + ROOM, from + by - 10, to + by + 10];
  });
  return [Math.max(0, Math.min(peak, ...ends)), Math.min(10_080, Math.max(peak + 1, ...ends))];
}

/** A job that is taken by a hand: its line, by how much it is moved, and how many minutes the picture is wide. */
export interface Taken {
  line: number;
  by: number;
  span: number;
}

export interface Doing {
  /** A pointer takes a job. */
  take(event: PointerEvent, taken: Taken): void;
  /** A key moves it. */
  key(event: KeyboardEvent, taken: Taken): void;
  /** The key is let go, or the focus goes on. */
  drop(): void;
}

/** The runs of the jobs that meet, under the load of all; `held` is the job that is in a hand. */
export function lanesPicture(looked: Looked, held: HeldWeek | undefined, loads: Loads, doing: Doing, words: CrontabText, say: Format): TemplateResult | typeof nothing {
  const { lanes, spread, week, day, crontab } = looked;
  const peak = week.days[day]?.peak;
  if (!peak || lanes.length === 0) return nothing;
  const [from, to] = around(looked, peak.minute);
  const unseen = peak.jobs.length - lanes.filter(({ bars }) => barAt(bars, peak.minute)).length;
  const step = STEPS.find((step) => (to - from) / step <= MOST_TIMES) ?? 720;
  const times = Array.from({ length: MOST_TIMES + 1 }, (_, at) => (Math.ceil(from / step) + at) * step).filter((time) => time - from >= (to - from) / 20 && to - time >= (to - from) / 20);
  const lane = (it: Lane) => {
    const entry = crontab.entries.find(({ line }) => line === it.line);
    const was = barAt(it.bars, peak.minute) ?? barWithin(it.bars, from, to);
    // What starts at another time of the day is in the picture of that time.
    if (!was && !it.obstacle) return nothing;
    const hand = held?.line === it.line ? held : undefined;
    const by = hand?.by ?? movedBy(looked, it.line);
    const bars = hand?.runs ?? spread?.lanes.find(({ line }) => line === it.line)?.bars ?? it.bars;
    const is = (was && bars.find((bar) => bar.from === was.from + by)) || barWithin(bars, from, to) || was;
    const schedule = hand?.schedule || spread?.view.moves.find(({ line }) => line === it.line)?.to;
    const time = was && is && `${by ? words.move(say.time(was.from), say.time(is.from)) : `${say.time(is.from)}–${say.time(is.to)}`}${is.runs > 1 ? ` · ${words.times(say.count(is.runs))}` : ''}`;
    const still = it.obstacle === 'ignored' ? words.unread : words.unmoved;
    const taken = { line: it.line, by, span: to - from };
    return html`<li>
      <span class="who">
        ${entry ? html`<code>${written(entry, schedule)} ${commandOf(entry)}</code>` : html`<code class="command">${it.text.slice(0, 80)}</code>`}
        <span class="note time">${time ?? still}</span>
      </span>
      <div class="run">
        <svg class="strip" aria-hidden="true" viewBox=${`${from} 0 ${to - from} 10`} preserveAspectRatio="none">
          ${bars.map((bar) => run(bar, from, to, it.obstacle ? 'stays' : 'is'))} ${by ? it.bars.map((bar) => run(bar, from, to, 'was')) : nothing}
        </svg>
        <div
          class="grip"
          role="slider"
          tabindex="0"
          aria-label=${words.grip(entry?.command.slice(0, 80) ?? it.text.slice(0, 80), say.count(it.line))}
          aria-disabled=${it.obstacle ? 'true' : 'false'}
          aria-valuemin="-1439"
          aria-valuemax="1439"
          aria-valuenow=${by}
          aria-valuetext=${[schedule ?? entry?.schedule ?? '', time ?? still].join(', ')}
          .style=${placed(is, from, to)}
          @pointerdown=${(event: PointerEvent) => doing.take(event, taken)}
          @keydown=${(event: KeyboardEvent) => doing.key(event, taken)}
          @keyup=${doing.drop}
          @blur=${doing.drop}
        ></div>
      </div>
    </li>`;
  };
  return html`<ul class="lanes" aria-label=${words.picture} .style=${`--lanes: ${lanes.length}`}>
      <li>
        <span class="who"><strong>${words.load}</strong></span>
        <div class="sum" role="img" aria-label=${words.loadAt(say.time(from), say.time(to), say.count(held?.load ?? peak.load))}>${strip(loads, from, to)}</div>
      </li>
      ${lanes.map(lane)}
      <li aria-hidden="true">
        <span class="who"></span>
        <div class="scale">${times.map((time) => html`<span .style=${`left: ${((time - from) * 100) / (to - from)}%`}>${say.time(time)}</span>`)}</div>
      </li>
    </ul>
    ${unseen > 0 || spread ? html`<p class="note">${unseen > 0 ? words.others(say.count(unseen)) : nothing} ${spread ? words.key : nothing}</p>` : nothing}`;
}

/** A schedule with what is new in it marked. */
function written({ schedule }: EntryView, now: string | undefined): TemplateResult | string {
  if (now === undefined || now === schedule) return schedule;
  const before = schedule.split(' ');
  return html`${now.split(' ').map((word, at) => (word === before[at] ? html`${word} ` : html`<strong class="new">${word}</strong> `))}`;
}

/** Where a job is taken hold of: over its run, as far as that is seen; else over all of its lane. */
function placed(bar: Run | undefined, from: number, to: number): string {
  const [start, end] = bar ? [Math.max(bar.from, from), Math.min(bar.to, to)] : [from, to];
  const percent = (minutes: number) => `${(minutes * 100) / (to - from)}%`;
  // A job that was taken out of the picture waits at its edge.
  const middle = Math.min(to, Math.max(from, (start + end) / 2));
  return `left: ${percent(middle - from)}; width: ${percent(Math.max(0, end - start))}`;
}

/** A run as far as it lies within the picture. */
function run(bar: Run, from: number, to: number, kind: 'is' | 'stays' | 'was') {
  const [start, end] = [Math.max(bar.from, from), Math.min(bar.to, to)];
  return end > start ? svg`<rect class=${kind} x=${start} y="0" width=${end - start} height="10" />` : nothing;
}
