// The rows of a rebalance: each consumer's records on its own lifeline, and the committed offset on Kafka's.
import { html } from 'lit';
import type { Mark } from '../../../core/types/patterns.ts';
import type { SequenceBox, SequenceStep } from '../../../ui/sequence.ts';
import { endOf, eventsOf, itemsOf, type Run, uses } from '../run.ts';
import type { PatternsText } from '../words.en.ts';

type Consumer = 'consumer_a' | 'consumer_b';
type Step = SequenceStep<Consumer | 'kafka'>;
type Words = PatternsText['diagram'];
type Result = keyof Words['records'];

const recordsBox = (offsets: number[], result: Result, words: Words): SequenceBox => ({
  caption: words.records[result],
  value: offsets.map((offset) => html`<span class="record ${result}">${offset}</span> `),
  tone: result === 'duplicate' || result === 'lost' ? 'bad' : result === 'skipped' ? 'good' : undefined,
});

/** A finished run leaves out the routine polls and commits after its last takeover. */
function shownEvents(run: Run): ReturnType<typeof eventsOf> {
  const events = eventsOf(run);
  const takeover = events.map(({ kind }) => kind).lastIndexOf('rebalanced');
  if (takeover < 0 || !endOf(run).is_finished) return events;
  return events.filter(({ kind }, index) => index <= takeover + 1 || kind === 'applied' || kind === 'record_skipped');
}

export function rebalance(run: Run, words: Words): Step[] {
  const rows: Step[] = [];
  const events = shownEvents(run);
  const applied = uses(run[0], 'idempotent-handler') ? 'saved' : 'processed';
  let owner: Consumer = 'consumer_a';
  let offsets: number[] = [];
  for (const [index, { kind, number, screen }] of events.entries()) {
    const last = rows.at(-1);
    const offset: SequenceBox = { caption: words.nextToRead, value: number };
    // A commit shares the row of the records before it.
    const takeRecords = () => (last?.fromBox && !last.to ? rows.pop()?.fromBox : undefined);
    if (kind === 'polled') {
      rows.push({ from: 'kafka', to: owner, label: words.read, fromBox: offset });
    } else if (kind === 'offset_committed') {
      rows.push({ from: owner, to: 'kafka', label: words.commit, fromBox: takeRecords(), toBox: offset });
    } else if (kind === 'rebalanced') {
      if (itemsOf(screen, owner).some((record) => record.number >= number))
        rows.push({ from: owner, to: 'kafka', label: words.noCommit, line: 'lost', tone: 'bad', fromBox: takeRecords() });
      const before = itemsOf(run[index] ?? screen, 'partition');
      const lost = itemsOf(screen, 'partition').flatMap((it, at) => (it.mark === 'lost' && before[at]?.mark !== 'lost' ? it.number : []));
      if (lost.length > 0) rows.push({ from: owner, label: '', fromBox: recordsBox(lost, 'lost', words) });
      owner = owner === 'consumer_a' ? 'consumer_b' : 'consumer_a';
      rows.push({ from: 'kafka', label: words.rebalanced(words.actors[owner]), tone: 'bad' });
    } else {
      offsets.push(number);
      const mark: Mark | undefined = itemsOf(screen, owner).at(-1)?.mark;
      const next = events[index + 1];
      if (next?.kind === kind && itemsOf(next.screen, owner).at(-1)?.mark === mark) continue;
      const isRepeat = mark === 'duplicate' || mark === 'skipped';
      const box = recordsBox(offsets, isRepeat ? mark : applied, words);
      if (isRepeat && last?.to === owner && !last.toBox) last.toBox = box;
      else rows.push({ from: owner, label: '', fromBox: box });
      offsets = [];
    }
  }
  return rows;
}
