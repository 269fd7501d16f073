// The live status of a run that is stepped by hand: what the queue and the database hold now.
import { html } from 'lit';
import type { Mark, Screen, StoreKind } from '../../../core/types/patterns.ts';
import { idOf, itemsOf, uses } from '../run.ts';
import type { Actor, Words } from './rows.ts';

export function statesOf(screen: Screen, words: Words): Partial<Record<Actor, unknown>> {
  const { things } = words;
  const list = (store: StoreKind, label: (number: number, mark: Mark) => string): string =>
    itemsOf(screen, store)
      .map(({ number, mark }) => label(number, mark))
      .join(', ');
  const messages = (store: StoreKind) => list(store, (number) => idOf(screen, number)) || things.empty;
  const lines = (...all: (string | false)[]) => all.map((line) => (line ? html`<span>${line}</span>` : ''));
  switch (screen.pattern) {
    case 'outbox':
      return { database: list('outbox', (_, mark) => (mark === 'done' ? things.sent : things.unsent)), broker: messages('broker') };
    case 'upsert':
      return {
        queue: messages('queue'),
        database: lines(list('customers', words.city) || things.empty, !uses(screen, 'no-table') && `ID: ${messages('processed_ids')}`),
      };
    case 'exactly-once':
      return { kafka: list('input_topic', (_, mark) => (mark === 'done' ? things.read : things.unread)) };
    case 'rebalance':
      return { kafka: words.nextToRead(screen.log.findLast(({ kind }) => kind === 'offset_committed')?.number ?? 0) };
  }
}
