// The lanes of a world: letters that roll in, those that wait, and those that were done; at the end its workers, and the service they call.
import { css, html, nothing, svg, type SVGTemplateResult, type TemplateResult } from 'lit';
import type { Stand } from '../../core/types/flow.ts';
import type { Frames } from './frames.ts';
import type { FlowText } from './words.en.ts';
import type { Units } from './units.ts';

/** Up to so many lanes each have a worker that can be pressed by itself. */
const MOST_HANDS = 5;

/** From the end of a lane to its worker's middle, and from there to the first letter that waits. */
const END = 78;
const HEAD = 30;

/** Room for a lane's number. */
const NUMBER = 46;

/** Room for a partition's label. */
const LABEL = 26;

/** In a narrower picture, the consumers are drawn small and share one button. */
const NARROW = 480;

/** The narrowest that letters stand together, in pixels. */
const CLOSE = 3.2;

/** The narrowest that they roll one after the other, and that marks of several do. */
const ROLLING = { letters: 5, marks: 14 };

/** How many letters a mark stands for, and from mark to mark. */
export interface Scale {
  unit: number;
  pitch: number;
}

/** The finest scale at which so many letters that wait have room, and so many that roll in. */
export function scaleOf(most: number, rolling: number, width: number): Scale {
  // Before it is laid out, a picture has no width.
  const room = Math.max(1, width - END - HEAD - NUMBER - LABEL);
  let unit = 1;
  while (Math.max(most * CLOSE, rolling * (unit === 1 ? ROLLING.letters : ROLLING.marks)) / unit > room) unit *= 10;
  return { unit, pitch: Math.min(unit === 1 ? 13 : 22, room / Math.max(1, most / unit)) };
}

export const laneStyles = css`
  .lanes {
    position: relative;
  }
  .lanes > svg {
    display: block;
    width: 100%;
    overflow: visible;
  }
  .lanes text {
    fill: var(--ink);
    font-size: 0.8rem;
    font-weight: 700;
    text-anchor: end;
    dominant-baseline: central;
    stroke: var(--card);
    stroke-width: 6;
    paint-order: stroke;
    font-variant-numeric: tabular-nums;
  }
  .lanes .partition {
    font-size: 0.75rem;
    font-weight: 400;
    text-anchor: start;
    stroke: none;
  }
  .world > .columns {
    gap: 0 0.4rem;
    font-size: 0.75rem;
    color: var(--ink-soft);
  }
  .columns :first-child {
    flex: 1;
  }
  .columns :last-child {
    min-width: 44px;
    text-align: center;
  }
  .bed {
    stroke: var(--line);
    stroke-linecap: round;
  }
  .letters {
    stroke: var(--ink);
  }
  .incoming {
    fill: var(--card);
    stroke: var(--line-strong);
  }
  .arriving::before {
    content: '';
    display: inline-block;
    width: 6px;
    height: 6px;
    margin-inline-end: 0.3rem;
    border: 1px solid var(--line-strong);
    border-radius: 50%;
  }
  .gone {
    stroke: var(--pass);
  }
  .bad {
    fill: var(--held-soft);
    stroke: var(--held);
    stroke-width: 1.8;
    stroke-linejoin: round;
  }
  .bad path {
    fill: none;
  }
  .small-worker {
    fill: var(--card);
    stroke: var(--hand);
    stroke-width: 2.5;
  }
  .small-worker.down {
    stroke-dasharray: 3 3;
  }
  .small-worker.stuck {
    fill: var(--held);
  }
  .hands {
    position: absolute;
    inset-block: 0;
    inset-inline-end: ${END - 22}px;
    display: grid;
    grid-auto-rows: minmax(0, 1fr);
    place-items: center;
  }
  .hand {
    display: grid;
    place-items: center;
    width: 44px;
    height: 44px;
    padding: 0;
    font-weight: 700;
    color: var(--hand);
    background: var(--card);
    border: 3px solid var(--hand);
    border-radius: 50%;
  }
  .hand.stuck {
    background: var(--held-soft);
    box-shadow: inset 0 0 0 3px var(--held);
  }
  .hand.down {
    border-style: dashed;
    color: var(--ink-soft);
  }
  /* Nobody reads this lane. */
  .empty {
    width: 32px;
    height: 32px;
    border: 2px dashed var(--line-strong);
    border-radius: 50%;
  }
  .hand.several {
    font-size: 0.8rem;
  }
  .hand.all {
    height: 100%;
    background: none;
    border-color: transparent;
    border-radius: 22px;
  }
  .hand:hover {
    border-color: var(--ink);
  }
  .service {
    position: absolute;
    inset-block: 0;
    inset-inline-end: 0;
    display: grid;
    place-items: center;
    width: 44px;
    padding: 0;
    color: var(--hand);
    background: var(--card);
    border: 3px solid var(--hand);
    border-radius: 12px;
  }
  .service.broken {
    color: var(--held-ink);
    background: var(--held-soft);
    border-style: dashed;
  }
  .service svg {
    width: 26px;
    fill: none;
    stroke: currentColor;
    stroke-width: 2.5;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .letter-sign {
    width: 24px;
    height: 18px;
  }
`;

/** A letter with a cross. */
const crossed = svg`<rect x="-12" y="-9" width="24" height="18" rx="2" /><path d="M-11 -8 0 0 11 -8M-3 2l6 5M3 2l-6 5" />`;

export const badLetter = html`<svg class="letter-sign" viewBox="-14 -11 28 22" aria-hidden="true"><g class="bad">${crossed}</g></svg>`;

interface Showing {
  frames: Frames;
  time: number;
  /** How long a letter is on its way, in milliseconds of the run. */
  travel: number;
  width: number;
  scale: Scale;
  /** Uses thin rows at any width. */
  isDense: boolean;
}

/** What can be pressed. */
export interface Pressing {
  kill: ((worker: number) => void) | undefined;
  /** The service breaks, or is there again; none where it stays as it is. */
  turn: ((isBroken: boolean) => void) | undefined;
}

/** Two machines, the lower one crossed out where they are broken. */
const service = (isBroken: boolean) => svg`<rect x="3" y="3" width="18" height="7" rx="1.5" /><rect x="3" y="14" width="18" height="7" rx="1.5" />${isBroken ? svg`<path d="M1 1 23 23" />` : svg`<path d="M7 6.500h.01M7 17.500h.01" />`}`;

const isSmall = ({ frames: { lanes }, width, isDense }: Showing): boolean => lanes > MOST_HANDS || (lanes > 1 && (isDense || width < NARROW));

export function lanesOf(showing: Showing, pressing: Pressing, words: FlowText, units: Units): TemplateResult {
  const { frames, time, width } = showing;
  const { kill = () => {}, turn } = pressing;
  const isBroken = frames.isBroken(time);
  const { lanes } = frames;
  const isNarrow = showing.isDense || width < NARROW;
  const row = lanes > MOST_HANDS ? Math.max(8, (isNarrow ? 128 : 184) / lanes) : isSmall(showing) ? 22 : 46;
  const workers = frames.workers(time);
  const numbers = [...Array(lanes).keys()];
  return html`<div class="columns" aria-hidden="true">
    <span>${frames.isShared && !frames.view.merged ? words.stage.queue : words.plan.partitions}</span>
    <span>${words.groups.workers}</span>
    <span>${turn ? 'API' : nothing}</span>
  </div>
  <div class="lanes">
    <svg height=${row * lanes} aria-hidden="true">${numbers.map((lane) => laneOf(showing, lane, row, workers, units))}</svg>
    <div class="hands" ?inert=${!pressing.kill}>
      ${isSmall(showing) || frames.isShared
        ? together(workers, lanes, kill, words, units)
        : numbers.map((lane) => {
            const { worker } = frames.lane(lane, time);
            return worker === null ? html`<span class="empty"></span>` : hand(worker, workers[worker] ?? 'gone', kill, words);
          })}
    </div>
    ${turn
      ? html`<button class=${`service ${isBroken ? 'broken' : ''}`} aria-label=${words.stage.service(isBroken)} title=${words.stage.service(isBroken)} @click=${() => turn(!isBroken)}>
          <svg viewBox="0 0 24 24" aria-hidden="true">${service(isBroken)}</svg>
        </button>`
      : nothing}
  </div>`;
}

const hand = (worker: number, stand: Stand, kill: (worker: number) => void, words: FlowText): TemplateResult =>
  html`<button class=${`hand ${stand}`} aria-label=${words.stage.kill(worker, words.stage.stands[stand])} title=${words.stage.kill(worker, '')} @click=${() => kill(worker)}>
    ${stand === 'stuck' ? badLetter : `C${worker}`}
  </button>`;

/** One target for workers that are drawn too small for one each, or that share a queue: the next who lives is meant. */
function together(workers: Stand[], lanes: number, kill: (worker: number) => void, words: FlowText, units: Units): TemplateResult {
  const alive = workers.flatMap((stand, worker) => (stand === 'up' || stand === 'stuck' ? [worker] : []));
  const [next] = alive;
  if (next === undefined) return html`<span class=${lanes > 1 ? '' : 'empty'}></span>`;
  return html`<button class=${`hand ${lanes > 1 ? 'all' : 'several'}`} aria-label=${words.stage.killOne(alive.length)} @click=${() => kill(next)}>
    ${lanes > 1 ? nothing : `×${units.count(alive.length)}`}
  </button>`;
}

function laneOf(showing: Showing, lane: number, row: number, workers: Stand[], units: Units): SVGTemplateResult {
  const { frames, time, travel, width, scale } = showing;
  const { unit, pitch } = scale;
  const { came, waits, worker } = frames.lane(lane, time);
  const y = (lane + 0.5) * row;
  const thick = Math.min(18, row * 0.6);
  const middle = width - END;
  const head = middle - HEAD;
  const isOne = unit === 1;
  const size = Math.min(thick, isOne ? Math.min(10, pitch * 0.78) : 12);
  // A mark of several reaches back from where the first letter stands.
  const first = isOne ? head : head + 5;
  const tail = first - (waits / unit) * pitch;
  const isCounted = waits > 9 && row > 16;
  const door = tail - (isCounted ? NUMBER : 8);
  const poison = new Set(frames.view.poison.flatMap(([of, place]) => (of === lane ? [place] : [])));
  const coming = door < LABEL + 12 ? [] : frames.coming(lane, time, travel, unit).map(({ place, gone }) => ({ place, x: LABEL + 6 + (door - LABEL - 6) * gone }));
  const bad = [
    ...coming.filter(({ place }) => poison.has(place)).map(({ x }) => x),
    ...[...poison].map((place) => place - (came - waits)).filter((before) => before >= 0 && before < waits).map((before) => first - (before / unit) * pitch),
  ];
  const gone = frames.done(lane, time, travel, unit).map(({ gone }) => middle + 22 + gone * (END - 66));
  const dots = (xs: number[]) => xs.map((x) => `M${x.toFixed(1)} ${y}h.01`).join('');
  const radius = Math.min(3, thick / 2);
  const rings = (xs: number[]) => xs.map((x) => `M${x.toFixed(1)} ${y - radius}a${radius} ${radius} 0 1 0 .1 0z`).join('');
  const stand = worker === null ? undefined : workers[worker];
  return svg`<g>
    ${frames.isShared || lane % Math.ceil(14 / row) ? nothing : svg`<text class="partition" y=${y}>P${lane}</text>`}
    <path class="bed" d=${`M${LABEL + thick / 2} ${y}H${width - thick / 2}`} stroke-width=${thick} />
    <path class="incoming" d=${rings(coming.filter(({ place }) => !poison.has(place)).map(({ x }) => x))} />
    ${waits === 0
      ? nothing
      : svg`<path class="letters" fill="none"
          d=${isOne ? `M${head} ${y}h${-(waits - 1) * pitch - 0.01}` : `M${first} ${y}h${(-waits / unit) * pitch}`}
          stroke-linecap=${isOne ? 'round' : 'butt'} stroke-width=${size} stroke-dasharray=${isOne ? `0 ${pitch}` : `${pitch * 0.86} ${pitch * 0.14}`} />`}
    <path class="gone" d=${dots(gone)} stroke-linecap="round" stroke-width=${Math.min(9, size)} />
    ${row < 16 ? nothing : bad.map((x) => svg`<g class="bad" transform=${`translate(${x.toFixed(1)} ${y})`}>${crossed}</g>`)}
    ${isCounted ? svg`<text x=${Math.max(tail - 6, LABEL + NUMBER - 4)} y=${y}>${units.count(waits)}</text>` : nothing}
    ${isSmall(showing) && stand === 'stuck' && row > 20 ? svg`<g class="bad" transform=${`translate(${middle} ${y})`}>${crossed}</g>` : isSmall(showing) && stand ? svg`<circle class=${`small-worker ${stand}`} cx=${middle} cy=${y} r=${Math.min(14, row / 2 - 1.5)} />` : nothing}
  </g>`;
}
