// What each actor's card shows of a screen's stores.
import { html, nothing } from 'lit';
import type { Mark, Screen, StoreKind } from '../../../core/types/patterns.ts';
import { coin } from '../../../ui/picture/cast.ts';
import { itemsOf, uses } from '../run.ts';
import type { Actor, Words } from './rows.ts';

const SIGNS: Partial<Record<Mark, string>> = { duplicate: '+', lost: '✕', stale: '✕', orphan: '+' };

export function statesOf(screen: Screen, words: Words): Partial<Record<Actor, unknown>> {
  const { cards } = words;
  const marks: Partial<Record<Mark, string>> = words.marks;
  const records = (store: StoreKind, label: (number: number, mark: Mark) => string, empty: unknown = cards.empty) => {
    const items = itemsOf(screen, store).map(
      ({ number, mark }) =>
        html`<span class="seq-record ${mark}"><span aria-hidden="true">${SIGNS[mark]}</span>${label(number, mark)}<span class="unseen"> ${marks[mark]}</span></span> `,
    );
    return items.length > 0 ? items : empty;
  };
  const [order] = itemsOf(screen, 'orders');
  const payments = itemsOf(screen, 'bank');
  switch (screen.pattern) {
    case 'outbox':
      return {
        database: [
          order ? html`<span class="seq-record">${cards.order}</span> ` : cards.noOrder,
          records('outbox', (_, mark) => (mark === 'done' ? cards.sent : cards.unsent), nothing),
        ],
        broker: records('broker', (id) => `m${id}`),
        consumer: records(
          'shipments',
          () => cards.parcel,
          order?.mark === 'lost' ? html`<span class="seq-record lost">${cards.noParcel}</span>` : cards.noParcel,
        ),
      };
    case 'upsert':
      return {
        queue: records('queue', (id) => `m${id}`),
        database: [
          records('customers', words.city),
          uses(screen, 'no-table') ? nothing : html`<span class="total">ID: ${records('processed_ids', (id) => `m${id}`)}</span>`,
        ],
        sms: records('sms', words.city),
      };
    case 'exactly-once':
      return {
        downstream: records('downstream', () => words.receipt),
        kafka: records('output_topic', () => words.receipt),
        worker: cards.attempt(Math.max(1, screen.log.filter(({ kind }) => kind === 'polled').length)),
        bank: [
          payments.map(({ mark }) => coin('', mark === 'duplicate' ? 'extra' : '')),
          html`<span class="total">${cards.paid(payments.length)}</span>`,
        ],
      };
    case 'rebalance':
      return {
        consumer_a: records('consumer_a', String),
        kafka: [
          records('partition', String),
          html`<span class="total">${words.nextToRead(screen.log.findLast(({ kind }) => kind === 'offset_committed')?.number ?? 0)}</span>`,
        ],
        consumer_b: records('consumer_b', String),
      };
  }
}
