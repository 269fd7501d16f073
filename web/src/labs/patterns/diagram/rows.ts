// Turns the events of each pattern's run into the rows of a sequence diagram.
import type { Event, EventKind, Screen, StoreKind } from '../../../core/types/patterns.ts';
import type { SequenceRow, SequenceStep, SequenceTransaction } from '../../../ui/picture/sequence/model.ts';
import { note, record, type Thing, type Tone } from '../../../ui/picture/sequence/things.ts';
import type { Text } from '../../../ui/text/en.ts';
import { endOf, eventsOf, idOf, itemsOf, type Run, uses } from '../run.ts';
import type { PatternsText } from '../words.en.ts';
import { rebalance } from './rebalance.ts';

export type Words = PatternsText['diagram'];
export type Actor = keyof Words['actors'];
type Drawn = SequenceStep<Actor>;
/** With the index of the screen that it leads to. */
export type Step = Drawn & { at: number };
type Adapter = (event: Event & { screen: Screen }, words: Words, isBrief: boolean) => Partial<Record<EventKind, Drawn | Drawn[]>>;

const message: Thing = { kind: 'message' };

/** The arrow is red if what it leaves is. */
const arrow = (from: Actor, to: Actor, label: string, lands: Thing): Drawn => ({
  from,
  to,
  label,
  lands,
  tone: lands.tone === 'bad' ? 'bad' : undefined,
});

const crash = (from: Actor, words: Words): Drawn => ({ from, label: words.crash, fault: 'crash' });

const missing = (from: Actor, label: string, lands: Thing): Drawn => ({ from, label, tone: 'bad', lands: { ...lands, state: 'missing' } });

export const senderOf = ({ log }: Screen): Actor => (log.some(({ kind }) => kind === 'outbox_read') ? 'relay' : 'service');

/** Of the latest side effect in a store. */
const toneOf = (screen: Screen, store: StoreKind): Tone =>
  /duplicate|orphan/.test(itemsOf(screen, store).at(-1)?.mark ?? '') ? 'bad' : undefined;

function call(screen: Screen, label: string, tone: Tone, words: Words): string {
  const keyed = uses(screen, 'stable-key') ? words.keyed(label) : label;
  return tone ? words.again(keyed) : keyed;
}

const outbox: Adapter = ({ number, screen }, words) => {
  const { things } = words;
  const id = idOf(screen, number);
  const saveOrder = arrow('service', 'database', words.save, record(things.order));
  const crashed = crash(senderOf(screen), words);
  return {
    order_committed: saveOrder,
    order_and_event_committed: [saveOrder, arrow('service', 'database', words.saveEvent, message)],
    outbox_read: arrow('database', 'relay', words.unsentRow, message),
    published: arrow(senderOf(screen), 'broker', words.publish(id), message),
    marked_sent: arrow('relay', 'database', words.markSent, record(things.sent)),
    shipped: arrow('broker', 'consumer', words.deliver(id), { kind: 'parcel', text: things.parcel, tone: toneOf(screen, 'shipments') }),
    duplicate_skipped: { ...arrow('broker', 'consumer', words.deliver(id), note(words.known, 'good')), labelBeside: 'consumer' },
    service_crashed: crashed,
    relay_crashed: crashed,
  };
};

/** What a finished run of the outbox never did. */
function neverDone(end: Screen, words: Words): Drawn[] {
  const [order] = itemsOf(end, 'orders');
  if (end.pattern !== 'outbox' || !end.is_finished) return [];
  if (!order) return [missing('database', words.neverSaved, record(words.things.order))];
  const neverShipped = uses(end, 'dedup') ? words.nothingToDeduplicate : words.neverShipped;
  return order.mark === 'lost'
    ? [missing('broker', words.neverPublished, message), missing('consumer', neverShipped, { kind: 'parcel' })]
    : [];
}

const upsert: Adapter = ({ number, screen }, words, isBrief) => {
  const write = (label: string, lands: Thing) => arrow('consumer', 'database', label, lands);
  const id = idOf(screen, number);
  const address = `${words.city(number)}${uses(screen, 'version-guard') ? ` (v${number})` : ''}`;
  const isOld = screen.log.some((it) => it.kind === 'address_written' && it.number > number);
  const action = isOld ? words.overwrite : words.write;
  const tone = toneOf(screen, 'sms');
  const details = {
    id_saved: write(words.saveId, record(id)),
    sms_sent: arrow('consumer', 'sms', call(screen, 'SMS', tone, words), { kind: 'message', text: words.city(number), tone }),
    key_recognized: arrow('consumer', 'sms', call(screen, 'SMS', undefined, words), note(words.keyRecognized, 'good')),
    acknowledged: arrow('consumer', 'queue', 'Ack', note(words.things.deleted)),
  };
  return {
    ...(isBrief ? {} : details),
    received: arrow('queue', 'consumer', `${id}: ${address}`, message),
    address_written: write(
      isBrief && !uses(screen, 'no-table') ? words.idIsNew(id, action) : action,
      record(address, isOld ? 'bad' : undefined),
    ),
    duplicate_skipped: write(words.saveId, note(words.known, 'good')),
    write_rejected: write(words.write, note(words.notNewer(number, itemsOf(screen, 'customers')[0]?.number ?? 0), 'good')),
    consumer_crashed: crash('consumer', words),
    transaction_aborted: crash('consumer', words),
    redriven: { from: 'queue', lands: note(words.redriven, 'partial') },
    delayed: { from: 'queue', lands: note(words.delayed, 'partial') },
  };
};

const exactlyOnce: Adapter = ({ screen }, words, isBrief) => {
  const tone = toneOf(screen, 'bank');
  const action = call(screen, words.pay, tone, words);
  const payment = action === words.pay ? `${action} ${words.amount}` : action;
  const receipt: Thing = { kind: 'message', text: words.receipt };
  const read = itemsOf(screen, 'output_topic').map(({ mark }, index, all): Drawn => {
    const isRepeat = index > 0 && all[index - 1]?.mark !== 'aborted';
    const delivery = {
      ...arrow('kafka', 'downstream', words.receipt, { ...receipt, tone: isRepeat ? 'bad' : undefined }),
      attempt: { isRetry: false },
    };
    if (mark !== 'aborted') return delivery;
    if (uses(screen, 'read-committed'))
      return { ...delivery, ...arrow('kafka', 'downstream', words.abortedReceipt, note(words.hidden, 'good')) };
    return { ...delivery, ...arrow('kafka', 'downstream', words.readsAborted, { ...receipt, tone: 'bad' }), labelBeside: 'downstream' };
  });
  const offset = arrow('worker', 'kafka', words.commitOffset, record(words.things.read));
  return {
    ...(isBrief ? {} : { polled: arrow('kafka', 'worker', words.request, message), offset_added: offset, offset_committed: offset }),
    bank_paid: arrow('worker', 'bank', payment, { kind: 'coin', text: words.amount, tone }),
    key_recognized: arrow('worker', 'bank', call(screen, words.pay, undefined, words), note(words.keyRecognized, 'good')),
    receipt_produced: arrow('worker', 'kafka', words.receipt, receipt),
    receipts_read: read,
    consumer_crashed: crash('worker', words),
    transaction_aborted: crash('worker', words),
  };
};

const ADAPTERS = { outbox, upsert, 'exactly-once': exactlyOnce };

const ROLLBACKS: EventKind[] = ['transaction_aborted', 'duplicate_skipped', 'write_rejected'];

/** Dashes a transaction's writes until its commit, and strikes them out after a rollback. One that only finds a duplicate needs no frame. */
function withWrites(row: SequenceRow<Actor>): SequenceRow<Actor>[] {
  if (!('steps' in row) || row.state === 'committed') return [row];
  const isWrite = ({ to, lands }: Drawn) => to && row.covers.includes(to) && (lands as Thing).kind !== 'note';
  const state = row.state === 'open' ? 'uncommitted' : row.state;
  const steps = row.steps.map((step) => (isWrite(step) ? { ...step, lands: { ...(step.lands as Thing), state } as Thing } : step));
  return row.steps.every(({ lands }) => (lands as Thing).kind === 'note') ? steps : [{ ...row, steps }];
}

export function rowsOf(run: Run, words: Words, text: Text, isBrief: boolean): SequenceRow<Actor>[] {
  const [{ pattern }] = run;
  if (pattern === 'rebalance') return rebalance(run, words);
  const end = endOf(run);
  const rows: SequenceRow<Actor>[] = pattern === 'upsert' ? [{ from: 'queue', lands: note(words.updates), at: 0 } as Step] : [];
  let open: SequenceTransaction<Actor> | undefined;
  let crashed: Actor | undefined;
  let attempts = 1;
  for (const [index, event] of eventsOf(run).entries()) {
    const { kind, screen } = event;
    const steps = [ADAPTERS[pattern](event, words, isBrief)[kind] ?? []].flat().map((step): Step => ({ ...step, at: index + 1 }));
    const [first] = steps;
    if (first && crashed && [first.from, first.to].includes(crashed)) {
      attempts += 1;
      first.attempt = { isRetry: true, label: text.sequence.attempts(attempts, attempts) };
      crashed = undefined;
    } else if (first && (kind === 'received' || first.from === 'broker')) {
      first.attempt = { isRetry: false };
      attempts = 1;
    }
    if (first?.fault) crashed = first.from;
    if (open && (kind === 'committed' || ROLLBACKS.includes(kind))) open.state = kind === 'committed' ? kind : 'rolled_back';
    // A finished run leaves out its acks, unless it ends with one.
    if (kind === 'order_and_event_committed') rows.push({ state: 'committed', covers: ['service', 'database'], steps });
    else if (kind !== 'acknowledged' || !end.is_finished || screen === end) (open && !first?.fault ? open.steps : rows).push(...steps);
    if (open?.state !== 'open') open = undefined;
    if ((kind === 'received' && !isBrief) || (kind === 'polled' && uses(screen, 'transaction'))) {
      open = { state: 'open', covers: kind === 'polled' ? ['kafka', 'worker'] : ['consumer', 'database'], steps: [] };
      rows.push(open);
    }
  }
  return [...rows.flatMap(withWrites), ...neverDone(end, words).map((step): Step => ({ ...step, at: run.length - 1 }))];
}
