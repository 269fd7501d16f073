// The rows of a rebalance. Consecutive records with the same result share one.
import { endOf, eventsOf, itemsOf, type Run, uses } from '../run.ts';
import type { Step, Words } from './rows.ts';

export function rebalance(run: Run, words: Words): Step[] {
  const rows: Step[] = [];
  const events = eventsOf(run);
  const applied = uses(run[0], 'idempotent-handler') ? 'saved' : 'processed';
  const takeover = endOf(run).is_finished ? events.findLastIndex(({ kind }) => kind === 'rebalanced') : -1;
  let owner: 'consumer_a' | 'consumer_b' = 'consumer_a';
  let offsets: number[] = [];
  for (const [index, { kind, number, screen }] of events.entries()) {
    const at = index + 1;
    // A finished run leaves out the routine polls and commits between its last takeover and its end.
    if (takeover >= 0 && index > takeover + 1 && at < events.length && (kind === 'polled' || kind === 'offset_committed')) continue;
    const note = (result: keyof Words['records'], records: number[], tone?: Step['tone']) =>
      rows.push({ at, from: owner, label: `${words.records[result]} ${records.join(', ')}`, tone });
    if (kind === 'polled') {
      rows.push({ at, from: 'kafka', to: owner, label: words.read(number), token: 'message' });
    } else if (kind === 'offset_committed') {
      rows.push({ at, from: owner, to: 'kafka', label: `commit ${number}`, token: 'message' });
    } else if (kind === 'rebalanced') {
      if (itemsOf(screen, owner).some((record) => record.number >= number))
        rows.push({ at, from: owner, to: 'kafka', label: words.noCommit, line: 'lost', tone: 'bad' });
      const before = itemsOf(run[index] ?? screen, 'partition');
      const lost = itemsOf(screen, 'partition').flatMap((it) =>
        it.mark === 'lost' && before[it.number]?.mark !== 'lost' ? it.number : [],
      );
      if (lost.length > 0) note('lost', lost, 'bad');
      owner = owner === 'consumer_a' ? 'consumer_b' : 'consumer_a';
      rows.push({ at, from: 'kafka', label: words.rebalanced(words.actors[owner]), tone: 'bad' });
    } else {
      offsets.push(number);
      const mark = itemsOf(screen, owner).at(-1)?.mark;
      const next = events[at];
      if (next?.kind === kind && itemsOf(next.screen, owner).at(-1)?.mark === mark) continue;
      if (mark === 'duplicate' || mark === 'skipped') note(mark, offsets, mark === 'skipped' ? 'good' : 'bad');
      else note(applied, offsets);
      offsets = [];
    }
  }
  return rows;
}
