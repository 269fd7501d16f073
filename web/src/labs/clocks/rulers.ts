// Each server's clock as a ruler. A write is a vertical line through all rulers, which read differently there by their skew.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { ScreenView } from '../../core/types/clocks.ts';
import { letterOf, priceOf, skewWords, timeOf, timestampOf } from './wording.ts';
import type { ClocksText } from './words.en.ts';

export const rulerStyles = css`
  /* A label, then one column for each write. */
  .columns {
    display: grid;
    grid-template-columns: clamp(24%, 10.2em, 42%);
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    line-height: 1.35;
    font-variant-numeric: tabular-nums;
  }
  .columns > :first-child {
    align-self: center;
  }
  [data-server] {
    --tone: var(--strong);
  }
  [data-server='B'] {
    --tone: var(--focus);
  }
  .write {
    display: grid;
    justify-self: center;
    padding: 0.1em 0.5em;
    text-align: center;
    border: 2px solid var(--tone);
    border-radius: 8px;
    background: var(--paper);
  }
  .write.pending {
    border-style: dashed;
  }
  .server {
    display: flex;
    gap: 0.35em;
    align-items: center;
    padding-block: 0.5em;
    white-space: nowrap;
  }
  .server b {
    display: block;
  }
  .server svg {
    flex: none;
    width: 3.3em;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
  }
  .instant {
    display: grid;
    place-items: center;
    background:
      linear-gradient(var(--tone) 0 0) center / 2px 100% no-repeat,
      linear-gradient(var(--line-strong) 0 0) center / 100% 2px no-repeat,
      linear-gradient(to right, var(--line-strong) 1px, transparent 0) left / 10% 0.7em repeat-x;
  }
  .instant span {
    padding: 0.15em 0.4em;
    border-radius: 1em;
    background: var(--card);
    color: var(--ink-soft);
  }
  .instant .stamp {
    background: var(--tone);
    color: var(--on-strong);
    font-weight: 700;
  }
  /* A phone compares the clocks only at the last write; earlier readings are dots. */
  @container (width < 560px) {
    .instant:not(:last-child) .crossed {
      border-radius: 50%;
      padding: 4px;
      font-size: 0;
      background: var(--tone);
    }
  }
`;

/** Exaggerated, so that half a second is visible on a small clock. */
const DEGREES_PER_TICK = 30;

export interface Write {
  server: number;
  number: number;
  /** The real time. */
  at: number;
  /** The skew of its server's clock at that time. */
  offset: number;
  isPending: boolean;
}

/** Each server's latest write, oldest first. The write of `nextWriter` is shown before it is made. */
export function latestWrites({ view, path }: ScreenView, nextWriter: number | undefined): Write[] {
  const writes = view.writers.flatMap(({ offset }, server): Write[] => {
    if (server === nextWriter) return [{ server, number: view.writes.length, at: view.now, offset, isPending: true }];
    const number = view.writes.findLastIndex(({ writer }) => writer === server);
    const write = view.writes[number];
    return write ? [{ server, number, at: write.at, offset: timestampOf(number, path) - write.at, isPending: write.fate === 'sent' }] : [];
  });
  return writes.sort((one, other) => one.number - other.number);
}

export function clockIcon(offset: number): TemplateResult {
  const angle = offset * DEGREES_PER_TICK;
  return html`<svg viewBox="-20 -20 40 40" aria-hidden="true">
    <circle r="18" />
    <circle r="15" pathLength="12" stroke-dasharray="0.1 0.9" />
    <circle r="7" pathLength="360" stroke-width="14" opacity="0.3" stroke-dasharray="${Math.abs(angle)} 360" transform="rotate(${Math.min(0, angle)})" />
    <path d="M0 0V-9" stroke-linecap="round" />
    <path d="M0 0H14" transform="rotate(${angle})" />
  </svg>`;
}

function ruler(server: number, offset: number, instants: { at: number; server: number }[], words: ClocksText): TemplateResult {
  return html`<div class="columns">
    <div class="server ${offset === 0 ? '' : 'off'}">
      ${clockIcon(offset)} <span><b>${words.rulers.clock(letterOf(server))}</b> ${skewWords(offset, words)}</span>
    </div>
    ${instants.map(
      (instant) => html`<div class="instant" data-server=${letterOf(instant.server)}>
        <span class=${instant.server === server ? 'stamp' : 'crossed'}>${timeOf(instant.at + offset)}</span>
      </div>`,
    )}
  </div>`;
}

export function rulers({ view }: ScreenView, writes: Write[], words: ClocksText): TemplateResult {
  const text = words.rulers;
  const offsets = view.writers.map(({ offset }, server) => writes.find((write) => write.server === server)?.offset ?? offset);
  const isTied = (write: Write) => writes.some((other) => other !== write && other.at === write.at);
  const when = (write: Write) => text.order[isTied(write) ? 'same' : write === writes[0] ? 'first' : 'later'];
  const action = ({ server, number, isPending }: Write) =>
    text[isPending ? 'willWrite' : 'writes'](letterOf(server), priceOf(number, words));
  const description = [
    ...offsets.map((offset, server) => text.skew(letterOf(server), skewWords(offset, words))),
    ...writes.map((write) => `${when(write)} ${action(write)}, ${words.stamp.wall_clock(timeOf(write.at + write.offset))}`),
  ];
  return html`<div role="img" aria-label=${description.join(', ')}>
    <div class="columns">
      <span>${writes.some(isTied) ? nothing : `${words.trueTime} →`}</span>
      ${writes.map((write) => html`<span class="write ${write.isPending ? 'pending' : ''}" data-server=${letterOf(write.server)}>${when(write)} <b>${action(write)}</b></span>`)}
    </div>
    ${offsets.map((offset, server) => ruler(server, offset, writes.length > 0 ? writes : [{ at: view.now, server }], words))}
  </div>`;
}
