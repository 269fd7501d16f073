// The frame around a transaction's rows.
import { html, type TemplateResult } from 'lit';
import type { Text } from '../../text/en.ts';
import type { Columns } from './columns.ts';
import type { PlacedStep } from './layout.ts';
import type { SequenceTransaction } from './model.ts';

export class Frame {
  readonly first: PlacedStep;
  readonly last: PlacedStep;

  readonly #transaction: SequenceTransaction;
  readonly #rows: PlacedStep[];
  readonly #columns: Columns;
  /** The grid line at its bottom. */
  readonly #end: number;

  constructor(transaction: SequenceTransaction, steps: PlacedStep[], columns: Columns) {
    this.#transaction = transaction;
    this.#rows = steps.filter((row) => row.transaction === transaction);
    this.#columns = columns;
    this.first = this.#rows[0] as PlacedStep;
    this.last = this.#rows.at(-1) as PlacedStep;
    this.#end = transaction.state === 'open' || this.last.step.control?.isBeforeCommit ? this.last.end : this.last.top + 2;
  }

  /** What the frame makes room for beside a process. */
  get #aroundProcess(): 'bar' | 'button' {
    return this.#rows.some(({ step, controlTop }) => step.control && controlTop < this.#end) ? 'button' : 'bar';
  }

  /** Which edge the row's arrow crosses, so that its label can avoid it. */
  crossing({ step: { from, to = from } }: PlacedStep): 'bar' | 'button' | undefined {
    return this.#transaction.covers.includes(to) ? undefined : this.#aroundProcess;
  }

  /** Its label is beside the first rows that leave that side free. */
  render(isShown: boolean, hasEnded: boolean, text: Text): TemplateResult {
    const columns = this.#columns;
    const [left, right] = this.#transaction.covers;
    const isOnRight = columns.x(left) < 1;
    const isInTheWay = ({ step: { from, to = from } }: PlacedStep) =>
      isOnRight ? columns.x(to) > columns.x(right) : columns.x(to) < columns.x(left);
    const outset = (id: string, forButton: string) =>
      `var(${!columns.actor(id).isProcess ? '--seq-thing-outset' : this.#aroundProcess === 'bar' ? '--seq-bar-outset' : forButton})`;
    const state = hasEnded ? this.#transaction.state : 'open';
    const { top, isShaded } = this.first;
    return html`<li class="seq-transaction" data-state=${state} ?data-reversed=${!isOnRight} ?data-shaded=${isShaded} ?data-pending=${!isShown}
      .style=${`--left: calc(${columns.x(left)} * var(--seq-column) - ${outset(left, '--seq-button-half')}); --right: calc(${columns.x(right)} * var(--seq-column) + ${outset(right, '--seq-button-outset')})`}>
      <i .style=${`grid-row: ${top} / ${this.#end}`}></i>
      <span .style=${`grid-row: ${top} / ${this.#rows.find(isInTheWay)?.top ?? this.#end}`}>${text.sequence.transaction[state]}</span>
    </li>`;
  }
}
