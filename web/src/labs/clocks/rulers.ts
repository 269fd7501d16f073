// Each server's clock as a numbered ruler, shifted by its skew. A write is a vertical line through all rulers at its real time.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { ScreenView } from '../../core/types/clocks.ts';
import { letterOf, priceOf, shortTime, skewWords, timeOf, timestampOf } from './wording.ts';
import type { ClocksText } from './words.en.ts';

export const rulerStyles = css`
  .skew {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1rem;
    align-items: baseline;
    justify-content: space-between;
    margin: 0;
  }
  .skew strong {
    font-size: 1.15em;
  }
  .rulers {
    --card-height: 3.9em;
    --height: 2.5em;
    position: relative;
    display: grid;
    gap: 0.7em;
    margin-inline-start: 3.6em;
    font-variant-numeric: tabular-nums;
  }
  [data-server] {
    --tone: var(--strong);
  }
  [data-server='B'] {
    --tone: var(--focus);
  }
  .server {
    position: relative;
    height: var(--height);
    margin-block: 0 var(--card-height);
  }
  .server:first-of-type {
    margin-block: var(--card-height) 0;
  }
  .server > *,
  .instant {
    position: absolute;
    box-sizing: border-box;
    text-align: center;
    transition: left 500ms, width 500ms;
  }
  .server > b {
    top: 50%;
    right: 100%;
    width: 3.6em;
    padding-inline-end: 0.5em;
    translate: 0 -50%;
    line-height: 1.3;
  }
  .ruler {
    display: flex;
    height: 100%;
    border-radius: 4px;
    outline: 1.5px solid var(--line-strong);
    background: var(--page);
  }
  .ruler > span {
    flex: 1;
    display: flex;
    align-items: center;
    justify-content: center;
    min-width: 0;
    background: linear-gradient(var(--line-strong) 18%, transparent 0 82%, var(--line-strong) 0) center / 2px 100% no-repeat;
  }
  .ruler :is(.stamp, .crossed) {
    z-index: 1;
    padding-inline: 0.3em;
    line-height: 1.5;
    border-radius: 1em;
    outline: 1.5px solid var(--tone);
    background: var(--page);
  }
  .ruler .stamp {
    background: var(--tone);
    color: var(--on-strong);
    font-weight: 700;
  }
  .shift {
    display: grid;
    place-content: center;
    height: 100%;
    line-height: 1.2;
    border: 1.5px dashed;
    border-inline-end: 0;
    background: var(--held-soft);
  }
  .instant {
    inset-block: var(--card-height);
    margin-left: -1px;
    border-left: 2px solid var(--tone);
  }
  .write {
    top: calc(100% + 0.6em);
    display: grid;
    padding: 0.1em 0.5em;
    translate: -50%;
    line-height: 1.4;
    white-space: nowrap;
    border: 2px solid var(--tone);
    border-radius: 8px;
    background: var(--paper);
  }
  .write::after {
    content: '';
    position: absolute;
    inset: auto auto 100% calc(50% - 1px);
    height: 0.8em;
    border-left: 2px solid var(--tone);
  }
  .server:first-of-type .write {
    inset-block: auto calc(100% + 0.6em);
  }
  .server:first-of-type .write::after {
    top: 100%;
  }
  .write.pending {
    border-style: dashed;
  }
  @media (prefers-reduced-motion: reduce) {
    .server > *,
    .instant {
      transition: none;
    }
  }
`;

/** Ticks that are drawn before the first write and after the last. */
const MARGIN = 2;
/** More numbers than this do not fit across a phone. */
const MAX_LABELS = 8;

/** A server's latest write, and its clock at that time. */
interface Server {
  letter: string;
  offset: number;
  write?: { number: number; at: number; isPending: boolean };
}

function serversOf({ view, path }: ScreenView, nextWriter: number | undefined): Server[] {
  return view.writers.map(({ offset }, server) => {
    const letter = letterOf(server);
    if (server === nextWriter) return { letter, offset, write: { number: view.writes.length, at: view.now, isPending: true } };
    const number = view.writes.findLastIndex(({ writer }) => writer === server);
    const write = view.writes[number];
    if (!write) return { letter, offset };
    return { letter, offset: timestampOf(number, path) - write.at, write: { number, at: write.at, isPending: write.fate === 'sent' } };
  });
}

/** The readings that every ruler has, and where a real time is drawn. */
interface Scale {
  readings: number[];
  /** The real times of the writes. */
  instants: number[];
  /** The offset of the leftmost ruler. */
  fastest: number;
  labelEvery: number;
  left(time: number): string;
  width(ticks: number): string;
}

function scaleOf(servers: Server[], now: number): Scale {
  const instants = servers.flatMap(({ write }) => (write ? [write.at] : []));
  const offsets = servers.map(({ offset }) => offset);
  const [slowest, fastest] = [Math.min(...offsets), Math.max(...offsets)];
  const low = Math.min(now, ...instants) + Math.min(slowest, fastest - MARGIN);
  const high = now + Math.max(fastest, slowest + MARGIN);
  const start = low - fastest;
  const columns = high - slowest - start + 1;
  return {
    readings: Array.from({ length: high - low + 1 }, (_, index) => low + index),
    instants,
    fastest,
    labelEvery: Math.ceil(columns / MAX_LABELS),
    left: (time) => `left: ${((time - start + 0.5) / columns) * 100}%;`,
    width: (ticks) => `width: ${(ticks / columns) * 100}%;`,
  };
}

function writeLabels({ letter, offset, write }: Server, { instants }: Scale, words: ClocksText): string[] {
  if (!write) return [];
  const { order, writes, willWrite } = words.rulers;
  const isTied = instants.filter((at) => at === write.at).length > 1;
  const when = isTied ? order.same : write.at === Math.min(...instants) ? order.first : order.later;
  return [
    `${when} ${(write.isPending ? willWrite : writes)(letter, priceOf(write.number, words))}`,
    words.stamp.wall_clock(timeOf(write.at + offset)),
  ];
}

function ruler(server: Server, servers: Server[], scale: Scale, words: ClocksText): TemplateResult {
  const { letter, offset, write } = server;
  const { readings, fastest, labelEvery, left, width } = scale;
  const mark = (reading: number) => {
    const time = reading - offset;
    if ((time - (write?.at ?? 0)) % labelEvery !== 0) return html`<span></span>`;
    const writer = [server, ...servers].find((one) => one.write?.at === time);
    if (!writer) return html`<span>${shortTime(reading)}</span>`;
    return html`<span><span class=${writer === server ? 'stamp' : 'crossed'} data-server=${writer.letter}>${shortTime(reading)}</span></span>`;
  };
  const [action, timestamp] = writeLabels(server, scale, words);
  const lag = fastest - offset;
  return html`<div class="server" data-server=${letter}>
    <b>${words.rulers.clock(letter)}</b>
    ${lag > 0 ? html`<span class="shift off" .style=${width(lag)}>${lag > labelEvery ? skewWords(-lag, words) : nothing}</span>` : nothing}
    <div class="ruler" .style=${left((readings[0] ?? 0) - offset - 0.5) + width(readings.length)}>${readings.map(mark)}</div>
    ${write ? html`<span class="write ${write.isPending ? 'pending' : ''}" .style=${left(write.at)}><b>${action}</b> ${timestamp}</span>` : nothing}
  </div>`;
}

/** `nextWriter`: the server whose next write is shown before it is made. */
export function rulers(screen: ScreenView, nextWriter: number | undefined, words: ClocksText): TemplateResult {
  const servers = serversOf(screen, nextWriter);
  const scale = scaleOf(servers, screen.view.now);
  const skews = servers
    .filter(({ offset }) => offset !== 0)
    .map(({ letter, offset }) => words.rulers.skew(letter, skewWords(offset, words)));
  const description = servers.flatMap((server) => writeLabels(server, scale, words)).join(', ');
  return html`<p class="skew">
      <strong class=${skews.length > 0 ? 'off' : ''}>${skews.join(', ') || words.agree}</strong>
      <span aria-hidden="true">${words.trueTime} →</span>
    </p>
    <div class="rulers" role="img" aria-label=${description || words.scene}>
      ${servers.map((server) => ruler(server, servers, scale, words))}
      ${servers.map(({ letter, write }) => write && html`<span class="instant" data-server=${letter} .style=${scale.left(write.at)}></span>`)}
    </div>`;
}
