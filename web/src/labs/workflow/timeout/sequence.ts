// A payout's events as a sequence diagram, with the workflow's and the bank's records in their cards.
import { html } from 'lit';
import type { TimeoutEvent, TimeoutView } from '../../../core/types/workflow.ts';
import { coin } from '../../../ui/picture/cast.ts';
import type { Sequence, SequenceStep } from '../../../ui/picture/sequence.ts';
import type { WorkflowText } from '../words.en.ts';

type Actor = 'workflow' | 'bank';
type Step = SequenceStep<Actor>;
type Words = WorkflowText['timeout'];

const request = { from: 'workflow', to: 'bank', token: 'message' } as const;
const reply = { from: 'bank', to: 'workflow', line: 'reply', token: 'message' } as const;
const lost = { line: 'lost', tone: 'bad' } as const;

const shapes: Record<TimeoutEvent, Omit<Step, 'label'>> = {
  requested: request,
  request_lost: { ...request, ...lost },
  paid: { from: 'bank', isMinor: true },
  response_lost: { ...reply, ...lost },
  rejected: reply,
  timed_out: { from: 'workflow' },
  assumed_unpaid: { from: 'workflow', tone: 'bad' },
  retried: request,
  deduplicated: { from: 'bank', tone: 'good' },
  queried: { ...request, tone: 'good' },
  confirmed_paid: reply,
  confirmed_unpaid: reply,
  released: { ...request, isMinor: true },
  notified: { from: 'workflow', isMinor: true },
  declined: { from: 'workflow' },
};

export const payoutsIn = (events: TimeoutEvent[]): number => events.filter((event) => event === 'paid').length;

function bankRecord(payouts: number, words: Words): unknown {
  const coins = Array.from({ length: payouts }, (_, index) => coin('', index > 0 ? 'extra' : ''));
  return html`${coins} ${words.payouts[payouts]}`;
}

/** `controls` has the buttons that go below an event's arrow. */
export function sequenceOf(view: TimeoutView, words: Words, controls: Partial<Record<TimeoutEvent, unknown>> = {}): Sequence<Actor> {
  const { events, is_keyed, place, verdict } = view;
  const record = (name: keyof Words['recorded']) =>
    html`<span class="seq-record" ?data-wrong=${name === 'undone' && verdict === 'half_done'}>${words.recorded[name]}</span>`;
  const statesAt = (index: number): Step['states'] => {
    if (index === events.length - 1 && typeof place === 'string') return { workflow: record(place) };
    if (events[index] === 'timed_out') return { workflow: record('unknown') };
    return { bank: bankRecord(payoutsIn(events.slice(0, index + 1)), words) };
  };
  const step = (event: TimeoutEvent, index: number): Step => {
    const states = statesAt(index);
    if (event === 'paid' && events.indexOf(event) < index) return { from: 'bank', tone: 'bad', label: words.paidAgain, states };
    const key = is_keyed && (event === 'requested' || event === 'retried') ? ` ${words.withKey}` : '';
    return { ...shapes[event], label: `${words.events[event]}${key}`, detail: controls[event], states };
  };
  return {
    title: words.picture,
    actors: [
      { id: 'workflow', name: words.actors.workflow, icon: 'worker', state: record('due') },
      { id: 'bank', name: words.actors.bank, icon: 'bank', state: bankRecord(0, words) },
    ],
    rows: events.map(step),
  };
}
