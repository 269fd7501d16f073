// A wall seen from the front, as a table: the control that everybody has. Its columns are lanes, its rows are ages, its heads are gates.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Gate } from '../../core/types/lifecycle.ts';
import { type GateSwitch, lanes, type LivesView, type RowView, type WallView } from '../../core/types/walls.ts';
import { type Band, bands } from './bands.ts';
import type { Cell } from './scene.ts';
import type { WallsText } from './words.en.ts';

export const tableStyles = css`
  .front {
    display: grid;
    gap: 0.5rem;
    align-content: start;
    min-width: 0;
  }
  .front .buttons button {
    flex: 1;
    padding-inline: 0.4rem;
  }
  .count {
    margin: 0;
  }
  .scrolls {
    overflow-x: auto;
  }
  .front table {
    width: 100%;
    /* Seven heads for a finger. */
    min-width: 312px;
    border-spacing: 0;
    table-layout: fixed;
  }
  .front th {
    padding: 0;
    font-size: 0.8rem;
    line-height: 1.35;
    color: var(--ink-soft);
  }
  .front thead th {
    min-width: 44px;
    width: 44px;
    height: 52px;
    vertical-align: middle;
  }
  .front th button {
    width: 100%;
    padding: 0.1rem 0;
    border-color: transparent;
    background: none;
    font-weight: 700;
  }
  .front [role='switch']::before {
    content: '';
    display: block;
    width: 26px;
    height: 12px;
    margin: 0 auto 3px;
    border-radius: 6px;
    background: radial-gradient(circle at 20px 6px, var(--card) 4px, transparent 4.6px) var(--pass);
  }
  .front th [aria-checked='false'] {
    color: var(--held-ink);
    text-decoration: line-through;
  }
  .front th [aria-checked='false']::before {
    background: radial-gradient(circle at 6px 6px, var(--card) 4px, transparent 4.6px) var(--held);
  }
  .front td {
    height: var(--cell, 44px);
    padding: 0;
    position: relative;
    text-align: center;
    background: var(--wall);
    border: solid var(--card);
    border-width: 0 1px 1px 0;
    cursor: pointer;
  }
  /* Beside the picture all rows are in view; a finger needs more room. */
  @media (pointer: fine) {
    .front {
      --cell: 34px;
    }
  }
  .front td:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: -3px;
  }
  .front .old td {
    background: color-mix(in srgb, var(--wall) 80%, var(--shade));
  }
  .front .old.first td {
    border-block-start: 3px solid var(--ink);
  }
  .front td.open {
    background: var(--light);
    box-shadow:
      inset 3px 0 var(--pass),
      inset -3px 0 var(--pass);
  }
  .front td.wrong {
    background: repeating-linear-gradient(135deg, var(--held-soft) 0 7px, color-mix(in srgb, var(--held) 45%, var(--card)) 7px 14px);
    box-shadow:
      inset 3px 0 var(--held),
      inset -3px 0 var(--held);
  }
  .front td.part {
    background: linear-gradient(90deg, var(--light) 12%, var(--wall) 12%);
  }
  .front td.lives::after {
    content: '';
    position: absolute;
    inset: 0;
    margin: auto;
    width: 14px;
    height: 14px;
    border: 2px solid var(--coin-edge);
    border-radius: 50%;
    background: var(--coin);
  }
  .front td.painted {
    background: color-mix(in srgb, var(--focus) 55%, var(--card));
  }
  .front td.painted::before {
    content: '✓' / '';
    position: absolute;
    inset: 0 auto auto 0.25rem;
    font-weight: 700;
  }
  .front td.said {
    box-shadow: inset 0 0 0 4px var(--focus);
  }
  .front td.held {
    background: var(--held);
  }
  .front td svg {
    position: absolute;
    inset: 0;
    margin: auto;
    width: 34px;
    height: 24px;
    z-index: 1;
  }
`;

/** What a table shows beside its wall. */
export interface Front {
  /** Which wall, and its name. */
  number: number;
  wall: WallView;
  name: string;
  rows: RowView[];
  /** How many of those rows share a row of the table. */
  bandSize: number;
  lives: LivesView | null | undefined;
  /** Where the letter is, and whether it is held there. */
  letter: { cell: Cell; isHeld: boolean } | undefined;
  guess: Cell | undefined;
  /** The cell that the keys have come to. */
  point: Cell;
  /** Which cells are marked, where places are marked; the heads then mark a row or a lane. */
  painted: boolean[] | undefined;
}

export interface FrontDoing {
  switch(gate: Gate): void;
  pick(cell: Cell): void;
  point(cell: Cell): void;
  /** Marks these cells, or unmarks them where all of them are. */
  paint(cells: number[]): void;
}

const envelope = html`<svg viewBox="0 0 34 24" aria-hidden="true"><path d="M2 2h30v20H2zl15 12L32 2" fill="#fff" stroke="#1e2a47" stroke-width="2.4" stroke-linejoin="round" /></svg>`;

const steps: Record<string, readonly [number, number]> = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };

export function frontTable(front: Front, doing: FrontDoing, gates: Record<Gate, string>, words: WallsText): TemplateResult {
  const { wall, number, painted, bandSize } = front;
  const rows = bands(front.rows, bandSize);
  const isCell = (one: Cell | undefined, [, row, column]: Cell) => one?.[0] === number && one[1] - (one[1] % bandSize) === row && one[2] === column;
  // Voice control finds a button by its visible label, so the name has to include it.
  const spoken = (label: string, name: string) => (name.toLowerCase().includes(label.toLowerCase()) ? name : `${label} (${name})`);
  const whole = (label: string, name: string, cells: number[]) =>
    painted ? html`<button aria-label=${words.mark(spoken(label, name))} @click=${() => doing.paint(cells)}>${label}</button>` : undefined;
  const head = (own: GateSwitch | undefined, label: string) =>
    own
      ? html`<button role="switch" aria-checked=${own.is_off ? 'false' : 'true'} aria-label=${words.gate(gates[own.gate])} @click=${() => doing.switch(own.gate)}>${label}</button>`
      : label;
  const gateOf = (lane: GateSwitch['lane']) => wall.gates.find((gate) => gate.lane === lane);
  const cell = (row: Band, lane: (typeof lanes)[number], column: number) => {
    const at = row.first;
    const place: Cell = [number, at, column];
    const it = wall.cells[at * lanes.length + column];
    const isHere = isCell(front.letter?.cell, place);
    const isSaid = isCell(front.guess, place);
    const isPainted = painted?.[at * lanes.length + column] ?? false;
    const lives = front.lives?.walls[number]?.[at * lanes.length + column] ?? false;
    const told = it?.kind === 'open' ? words.passes : it?.kind === 'wrong' ? words.slips : it?.kind === 'part' ? words.part : it?.reason ? words.heldFor(it.reason) : words.heldThere;
    const more = [isHere && words.here, isSaid && words.said, isPainted && words.marked, lives && words.canSucceed].filter(Boolean);
    return html`<td
      tabindex=${isCell(front.point, place) ? 0 : -1}
      class="${it?.kind ?? ''} ${lives ? 'lives' : ''} ${isSaid ? 'said' : ''} ${isPainted ? 'painted' : ''} ${isHere && front.letter?.isHeld ? 'held' : ''}"
      aria-label=${[words.cell(words.lanes[lane], words.ages(row), told), ...more].join(', ')}
      @click=${() => doing.pick(place)}
      @focus=${() => doing.point(place)}
    >
      ${isHere ? envelope : nothing}
    </td>`;
  };
  const key = (event: KeyboardEvent) => {
    const [down, along] = steps[event.key] ?? [0, 0];
    const [, row, lane] = front.point;
    const isPress = event.key === 'Enter' || event.key === ' ';
    // A row's heading is a button of its own.
    if ((!isPress && !steps[event.key]) || (event.target as Element).closest('th')) return;
    event.preventDefault();
    if (isPress) return doing.pick(front.point);
    const body = event.currentTarget as HTMLTableSectionElement;
    body.rows[Math.floor(row / bandSize) + down]?.querySelectorAll('td')[lane + along]?.focus();
  };
  const count = `${words.open(wall.open, wall.of, wall.wrong)} ${words.covers(wall.cells.at(-1)?.of ?? 0)} ${wall.at === 'receive' ? words.wide : ''}`;
  return html`<p class="note count">${painted ? words.paintKey : count}</p>
    <div class="scrolls">
      <table role="grid" aria-label=${words.tableOf(front.name)}>
        <thead>
          <tr>
            <th scope="col">${head(gateOf(null), words.age)}</th>
            ${lanes.map(
              (lane, column) =>
                html`<th scope="col">
                  ${whole(words.heads[lane], words.lanes[lane], rows.flatMap(({ cells }) => cells[column] ?? [])) ?? head(gateOf(lane), words.heads[lane])}
                </th>`,
            )}
          </tr>
        </thead>
        <tbody @keydown=${key}>
          ${rows.map(
            (row, at) => html`<tr class="${row.is_old ? 'old' : ''} ${row.is_old && !rows[at - 1]?.is_old ? 'first' : ''}">
              <th scope="row">${whole(words.ages(row), `${words.age} ${words.ages(row)}`, row.cells.flat()) ?? words.ages(row)}</th>
              ${lanes.map((lane, column) => cell(row, lane, column))}
            </tr>`,
          )}
        </tbody>
      </table>
    </div>`;
}
