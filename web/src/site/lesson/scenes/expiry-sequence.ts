// Turns the core's late redrive into a sequence diagram.
import { css } from 'lit';
import type { ExpiryCheck, LateRedrive } from '../../../core/types/lesson-scenes.ts';
import type { Sequence, SequenceStep } from '../../../ui/picture/sequence/model.ts';
import { note, record } from '../../../ui/picture/sequence/things.ts';
import { type Actor, actorsOf } from './actors.ts';
import { PRICE } from './price.ts';
import type { ScenesText } from './words.en.ts';

type Step = SequenceStep<Actor>;
type Words = ScenesText['expiry']['diagram'];

/** A moment's button is its row's label, and is higher than one. */
export const momentStyles = css`
  .seq-grid:has(.cause) {
    --row-height: 5.5rem;
    --above: minmax(1.375rem, auto);
    --below: minmax(1.5rem, auto);
  }
  .seq-near > .seq-label:has(.cause, .cause-tried) {
    margin: -1rem var(--space-2);
    background: none;
  }
`;

/** The rows with which every picture begins. */
export const SHARED_ROWS = 1;

function arrival({ created_at }: LateRedrive, check: ExpiryCheck, words: Words): Step {
  const created = { from: 'dlq', time: words.tick(created_at) } as const;
  if (check === 'creation_time') return { ...created, label: words.datedOrder, lands: record(words.created(created_at)) };
  return { ...created, label: check === 'lower_limit' ? words.newOrder : words.order, lands: record(words.timestamp(created_at)) };
}

function redrive({ outcome, redriven_at, age_at_redrive }: LateRedrive, check: ExpiryCheck, words: Words): Step[] {
  const fromDlq = { from: 'dlq', time: words.tick(redriven_at) } as const;
  if (outcome === 'refused')
    return [{ ...fromDlq, label: words.refused, tone: 'partial', lands: note(words.age(age_at_redrive), 'partial') }];
  const timestamp = words.timestamp(redriven_at);
  return [
    { ...fromDlq, to: 'consumer', label: words.redrive, lands: { kind: 'message', text: words.order } },
    check === 'creation_time'
      ? { from: 'consumer', label: words.ignored, lands: note(timestamp) }
      : { from: 'consumer', label: words.restamped, lands: record(timestamp, 'partial') },
  ];
}

function consumption(facts: LateRedrive, check: ExpiryCheck, words: Words): Step[] {
  const { outcome, consumed_at, age_read, real_age, consumer_limit } = facts;
  if (outcome === 'refused') return [];
  const harm = outcome === 'too_late' ? 'bad' : undefined;
  const limit = check === 'lower_limit' ? `\n${words.limit(consumer_limit)}` : '';
  const lands = note(words.reads(age_read) + limit, harm);
  const ages: Step = { from: 'consumer', time: words.tick(consumed_at), label: words.realAge(real_age), tone: harm, lands };
  if (outcome === 'held') return [ages, { from: 'consumer', label: words.notCharged, tone: 'good', lands: note(words.held, 'good') }];
  const label = harm ? words.chargedLate : words.charged;
  return [ages, { from: 'consumer', to: 'bank', label, tone: harm, lands: { kind: 'coin', text: PRICE, tone: harm } }];
}

const diagram = (rows: Step[], words: ScenesText): Sequence<Actor> => ({
  title: words.expiry.diagram.title,
  actors: actorsOf(['dlq', 'consumer', 'bank'], words),
  rows,
});

export function redriveSequence(facts: LateRedrive, check: ExpiryCheck, all: ScenesText): Sequence<Actor> {
  const words = all.expiry.diagram;
  return diagram([arrival(facts, check, words), ...redrive(facts, check, words), ...consumption(facts, check, words)], all);
}

/** The order ages in the DLQ, with a button at each moment. */
export function waitingSequence(order: LateRedrive, moments: { facts: LateRedrive; button: unknown }[], all: ScenesText): Sequence<Actor> {
  const words = all.expiry.diagram;
  const waiting = moments.map(
    ({ facts, button }): Step => ({
      from: 'dlq',
      time: words.tick(facts.redriven_at),
      label: button,
      lands: note(words.age(facts.age_at_redrive)),
    }),
  );
  return diagram([arrival(order, 'queue_timestamp', words), ...waiting], all);
}
