// A pattern's run as a sequence diagram: its actors, its rows, and what is stored at its end.
import type { Item, PatternName, Screen } from '../../../core/types/patterns.ts';
import type { Sequence } from '../../../ui/sequence.ts';
import { endOf, isBroken, itemsOf, type Run } from '../run.ts';
import type { PatternsText } from '../words.en.ts';
import { type Actor, rowsOf } from './rows.ts';

const ACTORS: Record<PatternName, Actor[]> = {
  outbox: ['service', 'database', 'relay', 'broker', 'consumer'],
  upsert: ['consumer', 'database', 'sms'],
  'exactly-once': ['downstream', 'kafka', 'worker', 'bank'],
  rebalance: ['consumer_a', 'kafka', 'consumer_b'],
};

function outcome(screen: Screen, { totals, harms }: PatternsText['diagram']): string {
  const withHarm = (total: string, items: Item[]) => {
    const found = Object.entries(harms).flatMap(([harm, describe]) => {
      const count = items.filter(({ mark }) => mark === harm).length;
      return count > 0 ? `(${describe(count)})` : [];
    });
    return [total, ...found].join(' ');
  };
  const total = (store: Exclude<keyof typeof totals, 'address' | 'credits' | 'smsPerMove'>) => {
    const items = itemsOf(screen, store);
    return withHarm(totals[store](items.length), items);
  };
  const customers = itemsOf(screen, 'customers');
  const credits = [...itemsOf(screen, 'consumer_a'), ...itemsOf(screen, 'consumer_b')].filter(({ mark }) => mark !== 'skipped');
  const parts: Record<PatternName, string[]> = {
    outbox: [totals.orders(itemsOf(screen, 'orders').length), total('shipments')],
    upsert: [
      withHarm(totals.address(customers[0]?.number ?? 0), customers),
      screen.is_finished && !isBroken(screen) ? totals.smsPerMove : total('sms'),
    ],
    'exactly-once': [total('downstream'), total('bank')],
    rebalance: [total('partition'), withHarm(totals.credits(credits.length), credits)],
  };
  return parts[screen.pattern].join(' · ');
}

export function sequence(run: Run, title: string, { diagram }: PatternsText): Sequence<Actor> {
  const end = endOf(run);
  const hasRelay = end.stores.some(({ kind }) => kind === 'outbox');
  return {
    title,
    actors: ACTORS[end.pattern].filter((id) => hasRelay || id !== 'relay').map((id) => ({ id, name: diagram.actors[id] })),
    rows: rowsOf[end.pattern](run, diagram),
    outcome: {
      label: run.length > 1 ? outcome(end, diagram) : diagram.notRun,
      tone: isBroken(end) ? 'bad' : end.is_finished ? 'good' : undefined,
    },
  };
}
