// Retry storm: calls travel between the waiting retries and the API, above a chart of each second's calls.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Snapshot } from '../../../core/types/flow.ts';
import { cast } from '../../../ui/picture/cast.ts';
import { callsChart } from './calls-chart.ts';
import { envelope, pile, pileViewBox } from './envelopes.ts';
import type { SceneFrame } from './frame.ts';

const COLUMNS = 7;
const ROWS = 4;

/** A call takes this many frames each way. */
const TRAVEL = 7;

export const stormStyles = css`
  .storm .system {
    display: grid;
    grid-template-columns: minmax(0, 5fr) minmax(0, 3fr) auto minmax(auto, 4fr);
    gap: var(--space-1);
    min-height: calc(var(--unit) * 8);
  }
  .storm .retries {
    display: grid;
    grid-template-rows: auto 1fr;
  }
  .storm .envelopes {
    height: 0;
    min-height: 100%;
  }
  .storm .api {
    display: grid;
    place-content: center;
    justify-items: center;
    width: 5.6em;
    text-align: center;
    & span {
      min-height: 2lh;
    }
    & .cast {
      width: calc(var(--unit) * 3.6);
      height: calc(var(--unit) * 3.6);
    }
  }
  .storm .results {
    display: grid;
    gap: var(--space-1);
    & .box {
      flex-wrap: nowrap;
      align-items: center;
      min-width: 7.6em;
      padding-block: 0;
      white-space: nowrap;
    }
    & .box:has(.traffic) {
      display: grid;
      grid-template-columns: 1fr auto;
      align-content: center;
    }
    & .traffic {
      grid-column: 1 / -1;
    }
  }
`;

/** Calls are drawn on their way in before the frame that counts them, and refused ones on their way back after it. */
function traffic({ snapshots, index, setting }: SceneFrame, field: 'attempts' | 'throttled'): string {
  const isInbound = field === 'attempts';
  return Array.from({ length: TRAVEL }, (_, distance) => {
    const frame = index + (isInbound ? distance : -distance);
    const [from, to] = [snapshots[frame - 1], snapshots[frame]];
    if (!from || !to || to[field] === from[field]) return '';
    const load = ((to[field] - from[field]) * 1000) / (to.at - from.at) / (setting('limit') || Number.POSITIVE_INFINITY);
    const count = load > 0.5 ? Math.min(4, Math.ceil(Math.sqrt(load))) : Number(frame % 4 === 0);
    const y = (row: number) => (isInbound ? 42 - row * 14 : 64 + row * 14);
    return Array.from({ length: count }, (_, row) => envelope((TRAVEL - 1 - distance) * 16, y(row))).join('');
  }).join('');
}

function results({ census, late }: Snapshot, { words: { storm }, units }: SceneFrame): TemplateResult[] {
  const rows = [
    ['done', census.done - late, 'good'],
    ['late', late, 'bad'],
    ['dead', census.dead, 'bad'],
  ] as const;
  return rows.map(
    ([name, value, tone]) =>
      html`<p class="box ends" data-tone=${value > 0 ? tone : nothing}>${storm[name]} <b data-count=${name}>${units.count(value)}</b>${name === 'done' ? html`<span class="traffic">${storm.withUsual}</span>` : nothing}</p>`,
  );
}

export function storm(frame: SceneFrame): TemplateResult {
  const { snapshots, index, now, last, setting, words, units } = frame;
  const { delayed } = now.census;
  const isOverloaded = now !== last && now.throttled > (snapshots[index - 4] ?? now).throttled;
  const heap = Math.min(COLUMNS * ROWS, Math.ceil((2 * delayed) / Math.max(2, setting('limit'))));
  return html`<div class="scene storm">
    <div class="system">
      <div class="box retries" data-tone=${delayed > 0 ? 'aside' : nothing}>
        <p class="ends">${words.storm.waiting} <b data-count="delayed">${units.count(delayed)}</b></p>
        <svg class="envelopes" viewBox=${pileViewBox(COLUMNS, ROWS)} preserveAspectRatio="xMidYMax" aria-hidden="true"><path d=${pile(0, heap, COLUMNS)} /></svg>
      </div>
      <svg class="envelopes" viewBox="0 0 120 124" aria-hidden="true">
        <path class="arrow" d="M2 51h116l-5-4 5 4-5 4M118 73H2l5-4-5 4 5 4" />
        <path d=${traffic(frame, 'attempts')} /><path data-tone="bad" d=${traffic(frame, 'throttled')} />
      </svg>
      <p class="api" data-tone=${isOverloaded ? 'bad' : nothing}>
        ${cast('bank', 48, isOverloaded)}<b>API</b> <span>${words.storm[isOverloaded ? 'overloaded' : now === last && now.throttled > 0 ? 'wasOverloaded' : 'normal']}</span>
      </p>
      <div class="results">${results(now, frame)}</div>
    </div>
    ${frame.hasChart ? callsChart(frame) : undefined}
  </div>`;
}
