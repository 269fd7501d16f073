// The rows of a rebalance. Consecutive records with the same result share one.
import { note, record, type Tone } from '../../../ui/picture/sequence/things.ts';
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
    const show = (result: keyof Words['records'], records: number[], tone?: Tone) =>
      rows.push({ at, from: owner, lands: record(`${words.records[result]} ${records.join(', ')}`, tone) });
    if (kind === 'polled') {
      rows.push({ at, from: 'kafka', to: owner, label: words.read(number), lands: { kind: 'message' } });
    } else if (kind === 'offset_committed') {
      rows.push({ at, from: owner, to: 'kafka', label: 'Commit', lands: record(words.nextToRead(number)) });
    } else if (kind === 'rebalanced') {
      if (itemsOf(screen, owner).some((it) => it.number >= number))
        rows.push({ at, from: owner, to: 'kafka', label: words.noCommit, line: 'lost', tone: 'bad' });
      const before = itemsOf(run[index] ?? screen, 'partition');
      const lost = itemsOf(screen, 'partition').flatMap((it) =>
        it.mark === 'lost' && before[it.number]?.mark !== 'lost' ? it.number : [],
      );
      if (lost.length > 0) show('lost', lost, 'bad');
      owner = owner === 'consumer_a' ? 'consumer_b' : 'consumer_a';
      rows.push({ at, from: 'kafka', lands: note(words.rebalanced(words.actors[owner]), 'partial') });
    } else {
      offsets.push(number);
      const mark = itemsOf(screen, owner).at(-1)?.mark;
      const next = events[at];
      if (next?.kind === kind && itemsOf(next.screen, owner).at(-1)?.mark === mark) continue;
      if (mark === 'duplicate' || mark === 'skipped') show(mark, offsets, mark === 'skipped' ? 'good' : 'bad');
      else show(applied, offsets);
      offsets = [];
    }
  }
  return rows;
}
