// Turns the events of each pattern's run into the rows of a sequence diagram.
import type { Event, EventKind, Screen, StoreKind } from '../../../core/types/patterns.ts';
import type { SequenceRow, SequenceStep, SequenceTone, SequenceTransaction } from '../../../ui/picture/sequence.ts';
import { endOf, eventsOf, itemsOf, type Run, uses } from '../run.ts';
import type { PatternsText } from '../words.en.ts';
import { rebalance } from './rebalance.ts';

export type Words = PatternsText['diagram'];
export type Actor = keyof Words['actors'];
type Drawn = SequenceStep<Actor>;
/** With the index of the screen that it leads to. */
export type Step = Drawn & { at: number };
type Adapter = (event: Event & { screen: Screen }, words: Words, isBrief: boolean) => Partial<Record<EventKind, Drawn | Drawn[]>>;

const arrow = (from: Actor, to: Actor, label: string, tone?: SequenceTone): Drawn => ({ from, to, label, tone, token: 'message' });

const note = (from: Actor, label: string, tone?: SequenceTone): Drawn => ({ from, label, tone });

const crash = (from: Actor, words: Words): Drawn => ({ from, label: words.crash, isCrash: true });

export const senderOf = ({ log }: Screen): Actor => (log.some(({ kind }) => kind === 'outbox_read') ? 'relay' : 'service');

/** The label and tone of the latest side effect in a store. */
function effect(screen: Screen, store: StoreKind, label: string, words: Words): [string, SequenceTone] {
  const mark = itemsOf(screen, store).at(-1)?.mark;
  const call = uses(screen, 'stable-key') ? words.keyed(label) : label;
  return mark === 'duplicate' ? [words.again(call), 'bad'] : mark === 'orphan' ? [words.withoutOrder, 'bad'] : [call, undefined];
}

const outbox: Adapter = ({ number, screen }, words) => {
  const sender = senderOf(screen);
  const hasDedup = uses(screen, 'dedup');
  const lost = (to: Actor, label: string): Drawn => ({ from: sender, to, label: words.never(label), tone: 'bad', line: 'lost' });
  const [order] = itemsOf(screen, 'orders');
  const crashed = [crash(sender, words)];
  if (!order) crashed.push(lost('database', words.insertOrder));
  if (order?.mark === 'lost')
    crashed.push(lost('broker', words.event), note('consumer', hasDedup ? words.nothingToDeduplicate : words.neverShipped, 'bad'));
  const [ship, tone] = effect(screen, 'shipments', words.ship, words);
  return {
    order_committed: arrow('service', 'database', words.insertOrder),
    order_and_event_committed: [arrow('service', 'database', words.cards.order), arrow('service', 'database', words.cards.unsent)],
    outbox_read: arrow('database', 'relay', words.unsentRow),
    published: arrow(sender, 'broker', words.publish(number)),
    marked_sent: arrow('relay', 'database', words.markSent),
    shipped: arrow('broker', 'consumer', hasDedup ? words.idIsNew(number, ship) : `m${number}: ${ship}`, tone),
    duplicate_skipped: arrow('broker', 'consumer', words.idIsKnown(number), 'good'),
    service_crashed: crashed,
    relay_crashed: crashed,
  };
};

const upsert: Adapter = ({ number, screen }, words, isBrief) => {
  const write = (label: string, tone?: SequenceTone) => arrow('consumer', 'database', label, tone);
  const address = `${words.city(number)}${uses(screen, 'version-guard') ? ` (v${number})` : ''}`;
  const isOld = screen.log.some((it) => it.kind === 'address_written' && it.number > number);
  const written = (isOld ? words.overwrite : words.write)(address);
  const details = {
    id_saved: write(words.saveId(number)),
    sms_sent: arrow('consumer', 'sms', ...effect(screen, 'sms', words.sms(number), words)),
    key_recognized: arrow('consumer', 'sms', words.keyRecognized, 'good'),
    committed: write('COMMIT'),
    acknowledged: arrow('consumer', 'queue', 'ack'),
  };
  return {
    ...(isBrief ? {} : details),
    received: arrow('queue', 'consumer', `m${number}: ${address}`),
    address_written: write(uses(screen, 'no-table') ? written : words.idIsNew(number, written), isOld ? 'bad' : undefined),
    duplicate_skipped: write(words.idIsKnown(number), 'good'),
    write_rejected: { ...write(words.notNewer(number, itemsOf(screen, 'customers')[0]?.number ?? 0), 'good'), line: 'lost' },
    consumer_crashed: crash('consumer', words),
    transaction_aborted: crash('consumer', words),
    redriven: note('queue', words.redriven, 'bad'),
    delayed: note('queue', words.delayed, 'bad'),
  };
};

const exactlyOnce: Adapter = ({ number, screen }, words, isBrief) => {
  const hasAborted = itemsOf(screen, 'output_topic').some(({ mark }) => mark === 'aborted');
  const read = !hasAborted ? words.receipts : uses(screen, 'read-committed') ? words.skipsAborted : words.readsAborted;
  const details = {
    polled: arrow('kafka', 'worker', words.request),
    offset_added: arrow('worker', 'kafka', words.commitOffset),
    offset_committed: arrow('worker', 'kafka', words.commitOffset),
    committed: arrow('worker', 'kafka', 'COMMIT'),
  };
  return {
    ...(isBrief ? {} : details),
    bank_paid: { ...arrow('worker', 'bank', ...effect(screen, 'bank', words.pay, words)), token: 'coin' },
    key_recognized: arrow('worker', 'bank', words.keyRecognized, 'good'),
    receipt_produced: arrow('worker', 'kafka', words.receipt),
    receipts_read: arrow('kafka', 'downstream', read(number), number > 1 ? 'bad' : 'good'),
    consumer_crashed: crash('worker', words),
    transaction_aborted: crash('worker', words),
  };
};

const ADAPTERS = { outbox, upsert, 'exactly-once': exactlyOnce };

/** A finished run leaves these out, unless it ends with one. */
const ROUTINE: EventKind[] = ['committed', 'acknowledged'];

const ROLLBACKS: EventKind[] = ['transaction_aborted', 'duplicate_skipped', 'write_rejected'];

export function rowsOf(run: Run, words: Words, isBrief: boolean): SequenceRow<Actor>[] {
  const [{ pattern }] = run;
  if (pattern === 'rebalance') return rebalance(run, words);
  const rows: SequenceRow<Actor>[] = [];
  let open: SequenceTransaction<Actor> | undefined;
  const begin = (...covers: [Actor, Actor]) => {
    open = { label: words.transaction.open, openLabel: words.transaction.open, covers, steps: [] };
    rows.push(open);
  };
  const end = (label: string) => {
    if (open) open.label = label;
    open = undefined;
  };
  for (const [index, event] of eventsOf(run).entries()) {
    const { kind, screen } = event;
    const steps = [ADAPTERS[pattern](event, words, isBrief)[kind] ?? []].flat().map((step): Step => ({ ...step, at: index + 1 }));
    if (kind === 'order_and_event_committed') rows.push({ label: words.oneTransaction, covers: ['service', 'database'], steps });
    else if (!endOf(run).is_finished || screen === endOf(run) || !ROUTINE.includes(kind)) (open?.steps ?? rows).push(...steps);
    if (kind === 'received' && !isBrief) begin('consumer', 'database');
    if (kind === 'polled' && uses(screen, 'transaction')) begin('kafka', 'worker');
    if (kind === 'committed') end(words.transaction.committed);
    if (ROLLBACKS.includes(kind)) end(words.transaction.aborted);
  }
  return rows;
}
