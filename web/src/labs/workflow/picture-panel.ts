// The picture: the loan's steps, and beside each what a worker has in hand, what is stored, and what happened outside.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Event as HistoryEvent, Place, SceneView, Task, Which, WorkerView, WorkflowView } from '../../core/types/workflow.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import type { WorkflowText } from './words.en.ts';
import { type Playing, playhead } from './playhead.ts';
import { stepNumber } from './wording.ts';

export const pictureStyles = css`
  .picture {
    --rail: 52px;
    position: relative;
    padding: 0.5rem 0.75rem 0.5rem 0;
  }
  .steps {
    position: relative;
  }
  .picture table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
  }
  .picture :is(th, td) {
    box-sizing: border-box;
    height: var(--row, 2.75rem);
    padding: 0.15rem 0.5rem;
    text-align: start;
    font-weight: 400;
    font-size: 0.92rem;
    line-height: 1.3;
    vertical-align: middle;
    overflow-wrap: anywhere;
  }
  .picture thead th {
    height: 2rem;
    font-weight: 700;
  }
  .picture small {
    display: block;
    font-size: max(0.75rem, 0.88em);
    font-weight: 400;
    color: var(--ink-soft);
  }
  .picture th:first-child {
    width: 28%;
    padding-inline-start: calc(var(--rail) + 0.4rem);
  }
  .picture .outside {
    width: 27%;
  }
  .station {
    display: flex;
    gap: 0.45rem;
    align-items: center;
  }
  .picture tbody tr {
    border-block-start: 1px solid var(--line);
  }
  /* What a crash wipes is drawn as what will not last; what it keeps stands on firm ground. */
  .picture .hand {
    border-inline: 2px dashed var(--aside);
    background: repeating-linear-gradient(135deg, var(--aside-soft) 0 6px, transparent 6px 12px);
  }
  .picture thead .hand {
    border-block-start: 2px dashed var(--aside);
  }
  .picture .stored {
    border-inline-end: 2px solid var(--line-strong);
    background: var(--page);
  }
  .picture thead .stored {
    border-block-start: 2px solid var(--line-strong);
  }
  .picture .number {
    display: inline-grid;
    place-items: center;
    flex: none;
    width: 1.45rem;
    height: 1.45rem;
    box-sizing: border-box;
    border: 2px solid var(--line-strong);
    border-radius: 50%;
    font-size: 0.8rem;
    font-weight: 700;
    line-height: 1;
  }
  .picture .back .number {
    border-style: dashed;
  }
  .picture .here th {
    font-weight: 700;
  }
  .picture .here .number {
    background: var(--strong);
    border-color: var(--strong);
    color: var(--on-strong);
  }
  .picture .turn th {
    height: 1.6rem;
    color: var(--ink-soft);
    font-size: 0.82rem;
    border-block-start: 2px dashed var(--line-strong);
  }
  .picture .end th {
    color: var(--ink-soft);
  }
  .picture .end.here th {
    color: inherit;
  }
  .chip {
    display: inline-block;
    margin: 1px 0.2rem 1px 0;
    padding: 0 0.4rem;
    border: 1.5px solid var(--line-strong);
    border-radius: 6px;
    background: var(--card);
    color: var(--ink);
  }
  .picture .pending {
    color: var(--ink-soft);
    font-size: 0.9em;
  }
  .picture .saved {
    color: var(--ink-soft);
  }
  .picture td.call {
    font: 0.8rem / 1.3 var(--mono);
    color: var(--ink-soft);
  }
  .chip.bad {
    border-color: var(--held);
    background: var(--held-soft);
    color: var(--held-ink);
    font-weight: 700;
  }
  .chip.once {
    border-color: var(--pass);
  }
  .chip.status {
    border-color: var(--strong);
    font-weight: 700;
  }
  .chip.status code {
    display: inline-block;
  }
  .hand .chip {
    border-style: dashed;
    border-color: var(--aside);
  }
  .hand .replay {
    border-color: var(--strong);
  }
  .hand .dead {
    border-color: var(--held);
    color: var(--held-ink);
    font-weight: 700;
  }
  .chip b {
    margin-inline-end: 0.25rem;
  }
  .coins {
    display: inline-flex;
    vertical-align: middle;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.5rem;
    font-weight: 700;
  }
  .picture .coin {
    --coin-size: 1.75rem;
    animation: land 520ms cubic-bezier(0.3, 0.1, 0.3, 1.2);
  }
  .twice {
    color: var(--held-ink);
  }
  @keyframes land {
    from {
      translate: -14rem 0;
      opacity: 0.3;
    }
  }
  @container (width < 1000px) {
    .picture .call {
      display: none;
    }
  }
  @container (width >= 1000px) {
    .picture th:first-child {
      width: 22%;
    }
    .picture .call {
      width: 25%;
    }
    .picture :is(.hand, .outside) {
      width: 16%;
    }
  }
  @container (max-width: 700px) {
    .picture {
      --rail: 46px;
      padding: 0.3rem 0.3rem 0.3rem 0;
    }
    .picture :is(th, td) {
      height: var(--row, 2.4rem);
      padding: 0 0.2rem;
      font-size: 0.8rem;
    }
    .picture thead th {
      height: 2.2rem;
    }
    .picture th:first-child {
      width: 32%;
      padding-inline-start: calc(var(--rail) + 0.1rem);
    }
    .picture .outside {
      width: 23%;
    }
    .picture .number {
      display: none;
    }
    .picture .chip {
      padding-inline: 0.2rem;
      margin-inline-end: 0;
      font-size: 0.75rem;
    }
    .coins {
      gap: 0.15rem 0.25rem;
      font-size: 0.75rem;
    }
    .picture .coin {
      --coin-size: 1rem;
    }
  }
  @media (prefers-reduced-motion: reduce) {
    .picture * {
      animation: none !important;
      transition: none !important;
    }
  }
`;

/** Where a history's entry stands: only the money's code takes a branch, and only the signature is waited for. */
function taskOf(event: HistoryEvent): Task {
  if (typeof event === 'string') return event === 'non_deterministic' ? 'reserve_money' : 'await_signature';
  if ('took' in event) return 'reserve_money';
  return 'completed' in event ? event.completed : event.failed;
}

const workerNumber = (which: Which) => (which === 'first' ? 1 : 2);

/** What a row says: of the moment that is shown, and of the crashes before it. */
interface Shown {
  scene: SceneView;
  dead: WorkerView[];
  /** The steps whose retry was stopped by an idempotency key. */
  deduplicated: Task[];
  /** The steps whose result has been written to the status column. */
  saved: Task[];
  lines: WorkflowView['lines'];
  /** Compensation has started. */
  isUndone: boolean;
  /** What claims a row: a mark in its status, or a lease beside it. */
  isMarked: boolean;
  /** Whether the picture scrolls to a row. */
  isFollowed(row: Task | 'done' | 'undone'): boolean;
}

/** `followed`: the row to keep in view, which is the current step's or that of the last crash. */
export function picturePanel({ process, needs, lines }: WorkflowView, playing: Playing, followed: 'step' | 'crash' | undefined, words: WorkflowText): TemplateResult {
  const { scenes, at } = playing;
  const scene = scenes[at] as SceneView;
  const past = scenes.slice(0, at + 1);
  const dead = past.flatMap(({ answer }, step) => (answer === 'crashed' ? (past[step - 1]?.workers ?? []) : [])).flatMap((worker) => worker ?? []);
  const deduplicated = past.flatMap(({ answer }) => (answer && typeof answer === 'object' && 'known' in answer ? [answer.known] : []));
  const saved = past.flatMap(({ answer }) => (answer && typeof answer === 'object' && 'wrote' in answer ? [answer.wrote] : []));
  const isRow = 'row' in scene.stored;
  // What undoes the loan is shown once it is needed.
  const isUndone = typeof scene.place === 'string' ? scene.place === 'undone' : process.undo.some(({ task }) => isHere(scene.place, task));
  const crashed = followed === 'crash' ? dead.at(-1)?.task : undefined;
  const isFollowed: Shown['isFollowed'] = (row) => followed !== undefined && (crashed ? row === crashed : isHere(scene.place, row));
  const shown = { scene, dead, deduplicated, saved, lines, isUndone, isMarked: needs.includes('mark'), isFollowed };
  const heading = (lane: keyof WorkflowText['columns'], name: string) => html`<th class=${lane} scope="col" role="columnheader">${name} <small>${words.columns[lane]}</small></th>`;
  return html`<section class="card picture" aria-label=${words.picture}>
    <table role="table" aria-label=${words.picture}>
      <thead role="rowgroup">
        <tr role="row">
          <th scope="col" role="columnheader">${words.step}</th>
          <th class="call" scope="col" role="columnheader">${words.code}</th>
          ${heading('hand', words.hand)} ${heading('stored', isRow ? words.stored.row : words.stored.history)} ${heading('outside', words.outside)}
        </tr>
      </thead>
      <tbody role="rowgroup">
        ${process.steps.map(({ task }) => stepRow(task, '', shown, words))} ${endRow('done', shown, words)}
        ${isUndone
          ? html`<tr class="turn" role="row"><th colspan="4" role="rowheader">${words.undoing}</th><td class="call" role="cell"></td></tr>
              ${process.undo.map(({ task }) => stepRow(task, 'back', shown, words))} ${endRow('undone', shown, words)}`
          : nothing}
      </tbody>
    </table>
    ${playhead(playing, words)}
  </section>`;
}

const isHere = (place: Place, at: Task | 'done' | 'undone') => (typeof place === 'string' ? place : place.next) === at;

function stepRow(task: Task, kind: string, shown: Shown, words: WorkflowText): TemplateResult {
  const { scene, dead } = shown;
  const here = isHere(scene.place, task);
  const isCrowded = scene.workers.every((worker) => worker !== null);
  const hand = scene.workers.flatMap((worker, at) => (worker?.task === task ? [inHand(worker, isCrowded ? at + 1 : 0, words)] : []));
  const account = scene.outside.find((it) => it.task === task);
  const isToCome = account && scene.verdict === 'running' && (!shown.isUndone || here);
  return html`<tr class="${kind} ${here ? 'here' : ''}" role="row" data-spot=${task} aria-current=${here ? 'step' : nothing} ${keepInView(shown.isFollowed(task))}>
    <th scope="row" role="rowheader"><span class="station"><span class="number">${stepNumber(task)}</span>${words.task[task]}</span></th>
    <td class="call" role="cell">${shown.lines.find((line) => line.task === task)?.code}</td>
    <td class="hand" role="cell">${dead.some((worker) => worker.task === task) ? html`<span class="chip dead">✕ ${words.dead}</span>` : nothing} ${hand}</td>
    <td class="stored" role="cell">${stored(task, shown, words)}</td>
    <td class="outside" role="cell">${account && (account.times > 0 || account.is_refused) ? happened(account, words) : html`<span class="pending">${isToCome ? words.notYet : words.noEffect}</span>`}
      ${shown.deduplicated.includes(task) ? html`<span class="chip once">${words.deduplicated}</span>` : nothing}</td>
  </tr>`;
}

function endRow(end: 'done' | 'undone', shown: Shown, words: WorkflowText): TemplateResult {
  const here = isHere(shown.scene.place, end);
  return html`<tr class="end ${here ? 'here' : ''}" role="row" data-spot=${end} aria-current=${here ? 'step' : nothing} ${keepInView(shown.isFollowed(end))}>
    <th scope="row" role="rowheader"><span class="station"><span class="number">${end === 'done' ? '✓' : '←'}</span>${words.ends[end]}</span></th>
    <td class="call" role="cell"></td>
    <td class="hand" role="cell"></td>
    <td class="stored" role="cell">${here ? status(shown, words) : nothing}</td>
    <td class="outside" role="cell">${end === 'done' && shown.scene.is_closed ? html`<span class="chip">${words.closed}</span>` : nothing}</td>
  </tr>`;
}

/** `number` tells two workers apart. */
function inHand({ next, is_refused, is_replaying }: WorkerView, number: number, words: WorkflowText): TemplateResult {
  const does = is_replaying ? words.replays : is_refused ? words.wasRefused : words.does[next];
  return html`<span class="chip ${is_replaying ? 'replay' : ''}">${number > 0 ? html`<b>${words.worker(number)}</b>` : nothing} ${does}</span>`;
}

/** What a crash keeps of a step: the row has one status, the history an entry for each that was completed. */
function stored(task: Task, shown: Shown, words: WorkflowText): TemplateResult[] {
  const { place, stored } = shown.scene;
  if ('row' in stored) {
    if (isHere(place, task)) return status(shown, words);
    return shown.saved.includes(task) ? [html`<span class="saved">✓ ${words.saved}</span>`] : [];
  }
  const { events, claimed_by } = stored.history;
  const entries = events.flatMap((event) => (taskOf(event) === task ? [entry(event, words)] : []));
  const lease = claimed_by && isHere(place, task) ? [html`<span class="chip">${words.lease(workerNumber(claimed_by))}</span>`] : [];
  return [...entries, ...lease];
}

function entry(event: HistoryEvent, words: WorkflowText): TemplateResult {
  const isBad = event === 'non_deterministic';
  let says: string;
  if (typeof event === 'string') says = words.mark[event];
  else if ('took' in event) says = `${words.entry.took}: ${words.branch[event.took]}`;
  else says = 'completed' in event ? words.entry.completed : words.entry.failed;
  return html`<span class="chip ${isBad ? 'bad' : ''}">${says}</span>`;
}

/** The columns of the row, as they stand in the table. */
function status({ scene: { stored }, isMarked }: Shown, words: WorkflowText): TemplateResult[] {
  if (!('row' in stored)) return [];
  const { status, claimed_by, tries, reply } = stored.row;
  const name = (typeof status === 'string' ? status : status.next).toUpperCase();
  const parts = `${claimed_by && isMarked ? 'DOING_' : ''}${name}`.split('_');
  return [
    // A long status breaks between its words.
    html`<span class="chip status">${typeof status === 'string' || (claimed_by && isMarked) ? nothing : words.nextStep} <code>${parts.map((part, at) => (at === 0 ? part : html`_<wbr />${part}`))}</code></span>`,
    ...(claimed_by && !isMarked ? [html`<span class="chip">${words.lease(workerNumber(claimed_by))}</span>`] : []),
    ...(tries > 0 ? [html`<span class="chip">${words.tries(tries)}</span>`] : []),
    ...(reply === 'none' ? [] : [html`<span class="chip">${words.reply[reply]}</span>`]),
  ];
}

function happened({ task, times, is_refused }: SceneView['outside'][number], words: WorkflowText): TemplateResult {
  if (times === 0) return html`<span class="chip">${is_refused ? words.refusedOutside : nothing}</span>`;
  const isTwice = times > 1;
  const deed = words.deed[task as keyof WorkflowText['deed']];
  // Money that went out is a coin each time.
  if (task !== 'pay_out') return html`<span class="chip ${isTwice ? 'bad' : 'once'}">${deed} ${isTwice ? words.twice : nothing}</span>`;
  return html`<span class="coins"><span class="coin"></span>${isTwice ? html`<span class="coin extra"></span>` : nothing} <span class=${isTwice ? 'twice' : ''}>${deed} ${isTwice ? words.twice : nothing}</span></span>`;
}
