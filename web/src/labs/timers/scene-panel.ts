// The rows of the timers table, and the workers with their actions.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { RowView, Scene, TimersView } from '../../core/types/timers.ts';
import type { LabAction } from '../../ui/shell/control-bar.ts';
import type { Text } from '../../ui/text/en.ts';
import type { Pictured } from './lanes.ts';
import type { TimersText } from './words.en.ts';
import { clock, nextMove, signs, tones } from './wording.ts';

export const sceneStyles = css`
  .rows :is(th, td, caption) {
    padding: 0.15rem 0.4rem 0.15rem 0;
    font-size: clamp(0.75rem, 2cqi, 0.9rem);
    text-align: start;
  }
  .rows :is(caption, .held, .good) {
    font-weight: 700;
  }
  .rows .held,
  .late {
    color: var(--held-ink);
  }
  .rows .good {
    color: var(--pass);
  }
  .workers {
    display: grid;
    gap: 0.25rem;
    margin: 0;
    padding: 0;
  }
  .workers li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto;
    gap: 0.3rem;
    align-items: center;
    font-size: clamp(0.8rem, 2cqi, 0.9rem);
  }
  .workers button {
    padding-inline: 0.5rem;
    font-weight: 600;
  }
  .workers button:first-of-type {
    min-width: 7.5em;
  }
  @container (width < 560px) {
    .rows .secondary {
      display: none;
    }
  }
  @container (590px <= width < 900px) {
    :host([dense]) .workers {
      grid-template-columns: 1fr 1fr;
      column-gap: 1rem;
    }
    :host([dense]) .rows :is(th, td) {
      padding-block: 0;
    }
  }
  :host([dense]) .card.picture {
    row-gap: 0.15rem;
    padding-block: 0.25rem;
  }
  :host([dense]) .workers button:first-of-type {
    min-width: 5em;
  }
`;

/** The rows at the pictured scene. `isDetailed` adds the columns that are known only for the last scene. */
export function rowsTable(view: TimersView, { scenes, at, timers }: Pictured, isDetailed: boolean, words: TimersText): TemplateResult {
  const { columns, none } = words;
  const { status, leases } = scenes[at] as Scene;
  const code = (name = '') => html`<code>${name}</code>`;
  const time = (tick: number | null = null) => (tick === null ? none : clock(tick));
  const result = (row: RowView) => {
    const verdict = at === scenes.length - 1 ? row.verdict : 'open';
    return html`<span class=${tones[verdict]}>${signs[verdict]} ${words.short[verdict]}</span>`;
  };
  type Column = [name: unknown, value: (row: RowView, timer: number) => unknown, kind?: 'secondary'];
  const shown: Column[] = [
    [code('due_at'), (row) => time(row.due_at), 'secondary'],
    [code('status'), (_, timer) => code(status[timer])],
  ];
  if (view.schema[0]?.includes('lease_expires_at')) shown.push([html`<code>lease_<wbr />expires_at</code>`, (_, timer) => time(leases[timer])]);
  if (isDetailed) {
    shown.push([code('attempts'), (row) => row.attempts]);
    shown.push([columns.locked_by, (row) => (row.locked_by === null ? none : words.worker(row.locked_by + 1)), 'secondary']);
  }
  shown.push([columns.verdict, result]);
  const cells = (timer: number) => shown.map(([, value, kind]) => html`<td class=${kind ?? ''}>${value(view.rows[timer] as RowView, timer)}</td>`);
  return html`<table class="rows">
    <caption class=${isDetailed ? 'unseen' : ''}>${words.rows}</caption>
    <thead><tr><th scope="col">${columns.timer}</th>${shown.map(([name, , kind]) => html`<th scope="col" class=${kind ?? ''}>${name}</th>`)}</tr></thead>
    <tbody>${timers.map((timer) => html`<tr><th scope="row">${timer + 1}</th>${cells(timer)}</tr>`)}</tbody>
  </table>`;
}

/** A worker's next step, and its crash. Both stay enabled: the core explains why one does not apply. */
export function workerActions(view: TimersView, worker: number, act: (action: string) => void, words: TimersText, text: Text): [LabAction, LabAction] {
  const move = { poll: 'p', return: 'r', wait: 's', claim: 's', work: 's', mark: 's' }[view.workers[worker]?.next ?? 'poll'];
  return [
    { name: 'move', label: nextMove(view, worker, words), run: () => act(`${move}${worker}`) },
    { name: 'crash', label: text.actions.crash, run: () => act(`x${worker}`) },
  ];
}

export const workerList = ({ workers }: TimersView, actionsOf: (worker: number) => LabAction[], words: TimersText): TemplateResult =>
  html`<ul class="workers">
    ${workers.map(({ next, hand, left }, worker) => {
      const name = words.worker(worker + 1);
      return html`<li>
        <p><b>${name}</b> ${words.state[next](hand.map((timer) => timer + 1).join(', '))} ${left > 0 ? words.left(left) : nothing}</p>
        ${actionsOf(worker).map(({ label, run }) => html`<button aria-label=${words.by(name, label)} @click=${run}>${label}</button>`)}
      </li>`;
    })}
  </ul>`;
