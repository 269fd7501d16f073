// Turns the events of each pattern's run into the rows of a sequence diagram.
import type { EventKind, PatternName, Screen, StoreKind } from '../../../core/types/patterns.ts';
import type { SequenceRow, SequenceStep, SequenceTone, SequenceTransaction } from '../../../ui/sequence.ts';
import { eventsOf, itemsOf, type Run, uses } from '../run.ts';
import type { PatternsText } from '../words.en.ts';
import { rebalance } from './rebalance.ts';

type Words = PatternsText['diagram'];
export type Actor = keyof Words['actors'];
type Step = SequenceStep<Actor>;
type Row = SequenceRow<Actor>;

const arrow = (from: Actor, to: Actor, label: string, tone?: SequenceTone): Step => ({ from, to, label, tone });

const fault = (from: Actor, label: string): Step => ({ from, label, tone: 'bad' });

/** The label and tone of the latest side effect in a store. */
function effect(screen: Screen, store: StoreKind, label: string, words: Words): [string, SequenceTone] {
  const mark = itemsOf(screen, store).at(-1)?.mark;
  const call = uses(screen, 'stable-key') ? words.keyed(label) : label;
  return mark === 'duplicate' ? [words.again(call), 'bad'] : [call, mark === 'orphan' ? 'bad' : undefined];
}

/** Collects rows, inside the open transaction if there is one. */
class RowBuilder {
  readonly rows: Row[] = [];
  #open: SequenceTransaction<Actor> | undefined;

  add(step: Step | undefined): void {
    if (step) (this.#open?.steps ?? this.rows).push(step);
  }

  /** Interrupts the open transaction's box, so that the step is drawn outside it. */
  addOutside(step: Step | undefined): void {
    if (step) this.rows.push(step);
    if (this.#open) this.begin(this.#open.label, this.#open.covers);
  }

  begin(label: string, covers: [Actor, Actor]): void {
    this.#open = { label, covers, steps: [] };
    this.rows.push(this.#open);
  }

  end(label: string): void {
    if (this.#open) this.#open.label = label;
    this.#open = undefined;
  }
}

function outbox(run: Run, words: Words): Row[] {
  const insertOrder = arrow('service', 'database', words.insertOrder);
  const lost = (from: Actor, to: Actor, label: string): Step => ({ ...arrow(from, to, words.never(label), 'bad'), line: 'lost' });
  return eventsOf(run).flatMap(({ kind, number, screen }) => {
    const sender = screen.log.some((event) => event.kind === 'outbox_read') ? 'relay' : 'service';
    const [order] = itemsOf(screen, 'orders');
    const crash = [fault(sender, words.crash)];
    if (!order) crash.push(lost(sender, 'database', words.insertOrder));
    if (order?.mark === 'lost') crash.push(lost(sender, 'broker', words.event));
    const inserts = [insertOrder, arrow('service', 'database', words.insertEvent)];
    const [ship, tone] = effect(screen, 'shipments', words.ship, words);
    const deliver = (label: string, result: SequenceTone): Step[] => [
      arrow('broker', 'consumer', `m${number}`),
      { from: 'consumer', label, tone: result },
    ];
    const rows: Partial<Record<EventKind, Row | Row[]>> = {
      order_committed: insertOrder,
      order_and_event_committed: { label: words.oneTransaction, covers: ['service', 'database'], tone: 'good', steps: inserts },
      outbox_read: arrow('database', 'relay', words.unsentRow),
      published: arrow(sender, 'broker', words.publish(number)),
      marked_sent: arrow('relay', 'database', words.markSent),
      shipped: uses(screen, 'dedup')
        ? deliver(words.idIsNew(number, ship), tone)
        : arrow('broker', 'consumer', `m${number}: ${ship}`, tone),
      duplicate_skipped: deliver(words.idIsKnown(number), 'good'),
      service_crashed: crash,
      relay_crashed: crash,
    };
    return rows[kind] ?? [];
  });
}

function upsert(run: Run, words: Words): Row[] {
  const builder = new RowBuilder();
  for (const { kind, number, screen } of eventsOf(run)) {
    const label = (state: keyof Words['transaction']) => words.message(itemsOf(screen, 'queue')[0]?.number ?? 0, words.transaction[state]);
    const [row] = itemsOf(screen, 'customers');
    const write = (text: string, tone?: SequenceTone): Step => ({
      ...arrow('consumer', 'database', text, tone),
      stored: row && words.row(row.number),
    });
    // The core marks a row as stale only once the write is committed.
    const settled = run
      .slice(screen.log.length)
      .flatMap((later) => itemsOf(later, 'customers'))
      .find(({ mark }) => mark !== 'uncommitted');
    const [sms, smsTone] = effect(screen, 'sms', words.sms(number), words);
    const steps: Partial<Record<EventKind, Step>> = {
      id_saved: arrow('consumer', 'database', words.saveId(number)),
      address_written: write(words.upsert(number), settled?.mark === 'stale' ? 'bad' : undefined),
      duplicate_skipped: write(words.knownId(number), 'good'),
      write_rejected: write(words.notNewer(number), 'good'),
      sms_sent: arrow('consumer', 'sms', words.outside(sms), smsTone),
      key_recognized: arrow('consumer', 'sms', words.keyRecognized, 'good'),
      consumer_crashed: fault('consumer', words.crash),
      transaction_aborted: fault('consumer', words.crash),
      redriven: fault('consumer', words.redriven),
    };
    if (kind === 'sms_sent' || kind === 'key_recognized') builder.addOutside(steps[kind]);
    else builder.add(steps[kind]);
    if (kind === 'transaction_aborted') builder.add(write(words.rollback));
    if (kind === 'received') builder.begin(label('open'), ['consumer', 'database']);
    if (kind === 'committed') builder.end(label('committed'));
    if (kind === 'transaction_aborted' || kind === 'duplicate_skipped' || kind === 'write_rejected') builder.end(label('aborted'));
  }
  return builder.rows;
}

function exactlyOnce(run: Run, words: Words): Row[] {
  const builder = new RowBuilder();
  for (const { kind, number, screen } of eventsOf(run)) {
    const isReadAgain = itemsOf(screen, 'downstream').some(({ mark }) => mark === 'duplicate');
    const steps: Partial<Record<EventKind, Step>> = {
      polled: arrow('kafka', 'worker', words.request),
      bank_paid: arrow('worker', 'bank', ...effect(screen, 'bank', words.pay, words)),
      key_recognized: arrow('worker', 'bank', words.keyRecognized, 'good'),
      receipt_produced: arrow('worker', 'kafka', words.receipt),
      offset_added: arrow('worker', 'kafka', words.commitOffset),
      offset_committed: arrow('worker', 'kafka', words.commitOffset),
      receipts_read: arrow('kafka', 'downstream', words.receipts(number), isReadAgain ? 'bad' : 'good'),
      consumer_crashed: fault('worker', words.crash),
      transaction_aborted: fault('worker', words.crash),
    };
    builder.add(steps[kind]);
    if (kind === 'polled' && uses(screen, 'transaction')) builder.begin(words.transaction.open, ['kafka', 'worker']);
    if (kind === 'committed') builder.end(words.transaction.committed);
    if (kind === 'transaction_aborted') builder.end(words.transaction.aborted);
  }
  return builder.rows;
}

export const rowsOf: Record<PatternName, (run: Run, words: Words) => Row[]> = { outbox, upsert, 'exactly-once': exactlyOnce, rebalance };
