// A run as a table that fills from the top: a column for each actor, and a row for each event.
import { css, html, nothing, type TemplateResult } from 'lit';
import { type CastName, cast, castStyles, type Mood } from '../picture/cast.ts';
import { keepInView } from '../shell/stop-layout.ts';
import { bolt, signStyles } from '../signs.ts';
import { MARKS } from './crash-points.ts';

export const eventTableStyles = css`
  ${castStyles}
  ${signStyles}
  .card.events {
    padding: clamp(var(--space-2), 1.5cqi, var(--space-4));
  }
  .event-table {
    --row: clamp(30px, var(--picture-height, 0px) * 0.09, 84px);
    --sign: clamp(18px, var(--row) * 0.5, 30px);
    width: 100%;
    height: var(--drawing-height);
    font-size: clamp(var(--text-xs), 1.8cqi, var(--text-md));
    line-height: 1.3;
    table-layout: fixed;
    border-collapse: collapse;
    & :is(th, td) {
      position: relative;
      box-sizing: border-box;
      height: var(--row);
      padding: 2px;
      text-align: center;
      vertical-align: middle;
      border: 0;
    }
    /* The last event stays at the bottom. */
    & tbody tr:not(:last-child) > * {
      height: max(var(--row), (var(--drawing-height) - 2.5 * var(--row)) / (var(--rows) - 1));
    }
    & tr > :first-child {
      width: var(--time-width);
      padding: 0;
      font-weight: 400;
      font-variant-numeric: tabular-nums;
      color: var(--ink-soft);
      text-align: start;
    }
    & thead th {
      font-size: inherit;
      font-weight: 700;
      color: var(--ink);
    }
    & thead .cast {
      width: calc(var(--sign) * 1.25);
      height: calc(var(--sign) * 1.25);
      margin-inline: 2px;
      vertical-align: middle;
    }
    &:has(th:nth-child(5)) thead .cast {
      display: block;
      margin-inline: auto;
    }
    & th[data-wide] {
      width: 38%;
    }
    & tr[data-future] {
      visibility: hidden;
    }
    & tbody td::before,
    & tbody td[data-arrow]::after {
      position: absolute;
      content: '';
    }
    & tbody td::before {
      inset: 0 calc(50% - 1px);
      background: var(--line);
    }
    & td[data-state='leading']::before {
      inset-inline: calc(50% - 2px);
      background: var(--pass);
    }
    & td[data-state='frozen']::before {
      inset-inline: calc(50% - 2px);
      background: repeating-linear-gradient(var(--aside) 0 4px, transparent 4px 8px);
    }
    & td[data-state='crashed']::before {
      display: none;
    }
    & td[data-arrow]::after {
      inset: calc(50% - 1px) 0;
      background: var(--line-strong);
    }
    & td[data-arrow='from']::after {
      inset-inline-start: 50%;
    }
    & td[data-arrow='to']::after {
      inset-inline-end: 50%;
    }
  }
  .event-table .event {
    position: relative;
    z-index: 1;
    display: inline-flex;
    gap: 0.3em;
    align-items: center;
    padding: 1px 0.45em;
    vertical-align: middle;
    white-space: pre-line;
    background: var(--card);
    border: 1px solid var(--line-strong);
    border-radius: 10px;
    & svg {
      width: var(--sign);
      height: var(--sign);
    }
    &[data-tone] {
      font-weight: 700;
      border-color: color-mix(in srgb, currentColor 35%, transparent);
    }
    &[data-tone='good'] {
      color: var(--pass);
      background: var(--pass-soft);
    }
    &[data-tone='partial'] {
      color: color-mix(in srgb, var(--aside) 70%, var(--ink));
      background: var(--aside-soft);
    }
    &[data-tone='bad'] {
      color: var(--held-ink);
      background: var(--held-soft);
    }
    [data-arrow='to'] > &::before {
      position: absolute;
      inset-inline-end: 100%;
      content: '';
      border: 5px solid transparent;
      border-inline: 7px solid var(--line-strong);
      border-inline-end: 0;
    }
  }
  .card.events .causes {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1);
    justify-content: center;
  }
  @container (width >= 700px) {
    .event-table .event {
      padding: 0.3em 0.8em;
    }
  }
  @media (prefers-reduced-motion: no-preference) {
    [data-playing] .event-table tbody tr:not([data-future]) {
      transition: opacity 0.3s;
    }
    [data-playing] .event-table tr[data-future] {
      opacity: 0;
    }
  }
`;

export interface Actor {
  name: string;
  cast: CastName;
  mood?: Mood;
  isWide?: boolean;
}

export interface Cell {
  text?: string;
  /** Read by a screen reader in place of a sign without text. */
  label?: string;
  sign?: 'message' | 'crash' | 'mark';
  tone?: keyof typeof MARKS | undefined;
}

export type ActorState = 'leading' | 'frozen' | 'crashed';

export interface EventRow {
  time: string;
  cells: (Cell | undefined)[];
  /** The columns of a message's sender and its receiver, which is to the right. */
  arrow?: [from: number, to: number] | undefined;
  states?: (ActorState | undefined)[];
}

function event({ text, label, sign, tone }: Cell): TemplateResult {
  const drawn = sign === 'message' ? cast('message', 20) : sign === 'crash' ? bolt(16) : nothing;
  const said = sign === 'mark' && tone ? `${MARKS[tone]} ${text}` : text;
  return html`<span class="event" data-tone=${tone ?? nothing}>${drawn}<span class=${said ? '' : 'unseen'}>${said ?? label}</span></span>`;
}

function arrowPart(column: number, [from, to] = [-1, -1]): string | undefined {
  if (column < from || column > to) return undefined;
  return column === from ? 'from' : column === to ? 'to' : 'through';
}

/** Rows from `shown` on are invisible but keep their room, so that the table keeps still while it plays. */
export function eventTable(label: string, actors: Actor[], rows: EventRow[], shown: number): TemplateResult {
  const timeWidth = Math.max(...rows.flatMap(({ time }) => time.split('\u200b').map(({ length }) => length)));
  const row = ({ time, cells, arrow, states }: EventRow, index: number) => html`<tr ?data-future=${index >= shown}>
    <th scope="row"><span class=${time === rows[index - 1]?.time ? 'unseen' : ''}>${time}</span></th>
    ${actors.map((_, column) => {
      const cell = cells[column];
      return html`<td data-arrow=${arrowPart(column, arrow) ?? nothing} data-state=${states?.[column] ?? nothing}>${cell && event(cell)}</td>`;
    })}
  </tr>`;
  return html`<table class="event-table" aria-label=${label} .style=${`--time-width: ${timeWidth}ch; --rows: ${rows.length}`} ${keepInView()}>
    <thead>
      <tr>
        <td></td>
        ${actors.map((it) => html`<th scope="col" ?data-wide=${it.isWide}>${cast(it.cast, 28, it.mood)}<span class="cast-name">${it.name}</span></th>`)}
      </tr>
    </thead>
    <tbody>${rows.map(row)}</tbody>
  </table>`;
}
