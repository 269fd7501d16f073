// The pictures of the second scene: the held order's facts, and what the next engineer does with a note.
import type { NoteReview } from '../../../core/types/lesson-scenes.ts';
import type { NoteView } from '../../../core/view.ts';
import { REASON_GATES } from '../../../exercises/dlq/reasons.ts';
import { gateNumber } from '../../../ui/picture/gate-number.ts';
import type { Sequence, SequenceStep } from '../../../ui/picture/sequence/model.ts';
import { note, record, type Thing, type Tone } from '../../../ui/picture/sequence/things.ts';
import { type Actor, actorsOf } from './actors.ts';
import { firstGate, type NoteReason } from './decisions.ts';
import { PRICE } from './price.ts';
import type { ScenesText } from './words.en.ts';

type Step = SequenceStep<Actor>;

export type Ending = keyof ScenesText['note']['endings'];

/** The truth is always the same: the bank did charge, and the customer has given up on the order. */
export function endingOf({ lacking, needless }: NoteReview): Ending {
  const asksBank = !lacking.includes('unknown_effect');
  const asksCustomer = !lacking.includes('expired');
  if (asksBank && asksCustomer) return needless.length > 0 ? 'waiting' : 'refunded';
  if (asksBank) return 'unwanted';
  return asksCustomer ? 'dropped' : 'forgotten';
}

/** With `checked`, that gate's fact is highlighted, and a last row has its result. */
export function factsSequence(facts: NoteView, checked: NoteReason | undefined, all: ScenesText): Sequence<Actor> {
  const words = all.note.facts;
  const fails = checked !== undefined && facts.evidence_needed.includes(checked);
  const result: Tone = fails ? 'partial' : 'good';
  const toneOf = (reason: NoteReason): Tone => (reason === checked ? result : undefined);
  const rows: Step[] = [
    { from: 'consumer', to: 'bank', label: words.charge, lands: note(words.timeout, toneOf('unknown_effect')) },
    { from: 'consumer', lands: record(words.fixed, toneOf('unfixed')) },
    { from: 'dlq', lands: record(words.approved, toneOf('approval_required')) },
    { from: 'dlq', label: words.expiry(facts.policy.ttl), lands: note(words.age(facts.age), toneOf('expired')) },
  ];
  if (checked) {
    const gate = gateNumber[REASON_GATES[checked]];
    const label = (fails ? words.fails : words.passes)(gate);
    rows.push({ from: 'dlq', label, tone: fails ? 'partial' : undefined, lands: { kind: 'message', text: words.order, tone: 'partial' } });
  }
  return { title: words.title, actors: actorsOf(['dlq', 'consumer', 'bank'], all), rows };
}

function writtenNote(from: Actor, asked: NoteReason[], { written }: ScenesText['note']): Step {
  const gate = gateNumber[REASON_GATES[firstGate.right as NoteReason]];
  const questions = asked.map((reason) => written.items[reason]).join(', ') || written.nothing;
  return { from, label: written.label, lands: record(`${written.reason(gate)}\n${written.open(questions)}`) };
}

/** The facts, and beneath them the note as far as it is written. */
export function draftSequence(facts: NoteView, asked: NoteReason[], all: ScenesText): Sequence<Actor> {
  const sequence = factsSequence(facts, undefined, all);
  return { ...sequence, rows: [...sequence.rows, writtenNote('consumer', asked, all.note)] };
}

const coin = (tone: Tone): Thing => ({ kind: 'coin', text: PRICE, tone });

function lastRows(ending: Ending, words: ScenesText['note']['story']): Step[] {
  const keptByBank: Step = { from: 'bank', label: words.unnoticed, tone: 'bad', lands: coin('bad') };
  switch (ending) {
    case 'dropped':
      return [{ from: 'engineer', label: words.drops, lands: { kind: 'message', state: 'rolled_back' } }, keptByBank];
    case 'unwanted':
      return [
        { from: 'engineer', to: 'customer', label: words.delivers, lands: { kind: 'parcel', text: words.order, tone: 'bad' } },
        { from: 'customer', label: words.gaveUp, tone: 'bad', lands: note(words.unwanted, 'bad') },
      ];
    case 'forgotten':
      return [{ from: 'engineer', label: words.leaves, lands: { kind: 'message', text: words.order, tone: 'partial' } }, keptByBank];
    case 'waiting':
      return [{ from: 'bank', label: words.notRefunded, tone: 'partial', lands: coin('partial') }];
    case 'refunded':
      return [
        { from: 'engineer', to: 'bank', label: words.refunds },
        { from: 'bank', to: 'customer', label: words.returned, tone: 'good', lands: coin('good') },
      ];
  }
}

export function storySequence(asked: NoteReason[], review: NoteReview, all: ScenesText): Sequence<Actor> {
  const words = all.note.story;
  const rows: Step[] = [writtenNote('engineer', asked, all.note)];
  if (!review.lacking.includes('unknown_effect'))
    rows.push({ from: 'engineer', to: 'bank', label: words.askBank, lands: note(words.bankAnswer) });
  if (!review.lacking.includes('expired'))
    rows.push({ from: 'engineer', to: 'customer', label: words.askCustomer, lands: note(words.customerAnswer) });
  if (review.needless.length > 0) {
    const wait: Thing = { ...note(words.waits[awaited(review)], 'partial'), sign: 'clock' };
    rows.push({ from: 'engineer', label: words.alreadyThere, tone: 'partial', lands: wait });
  }
  rows.push(...lastRows(endingOf(review), words));
  return { title: words.title, actors: actorsOf(['customer', 'engineer', 'bank'], all), rows };
}

/** What a note with needless questions makes the engineer wait for. */
export function awaited({ needless }: NoteReview): 'approval' | 'fix' | 'both' {
  if (needless.length > 1) return 'both';
  return needless.includes('approval_required') ? 'approval' : 'fix';
}
