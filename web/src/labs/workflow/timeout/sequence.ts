// A payout's events as a sequence diagram. A call lands as what the bank did with it.
import type { TimeoutEvent, TimeoutView } from '../../../core/types/workflow.ts';
import type { Sequence, SequenceStep } from '../../../ui/picture/sequence/model.ts';
import { note, record, type Thing } from '../../../ui/picture/sequence/things.ts';
import type { WorkflowText } from '../words.en.ts';

type Actor = 'workflow' | 'bank';
type Step = SequenceStep<Actor>;
type Words = WorkflowText['timeout'];

const message: Thing = { kind: 'message' };
const request = { from: 'workflow', to: 'bank' } as const;
const reply = { from: 'bank', to: 'workflow', line: 'reply', lands: message } as const;
const lost = { line: 'lost', tone: 'bad', lands: undefined } as const;

function call(event: 'requested' | 'retried', index: number, { events, is_keyed }: TimeoutView, words: Words): Step {
  const label = `${words.events[event]}${is_keyed ? ` ${words.withKey}` : ''}`;
  const result = events[index + 1];
  if (result !== 'paid') return { ...request, label, lands: result === 'deduplicated' ? note(words.events[result], 'good') : message };
  const tone = events.indexOf('paid') < index ? 'bad' : undefined;
  return { ...request, label, tone, lands: { kind: 'coin', text: tone ? words.paidAgain : words.events.paid, tone } };
}

function stepOf(event: TimeoutEvent, index: number, view: TimeoutView, words: Words): Step | undefined {
  const label = words.events[event];
  const books = (name: 'done' | 'undone') =>
    record(words.recorded[name], name === 'undone' && view.verdict === 'half_done' ? 'bad' : undefined);
  switch (event) {
    case 'requested':
    case 'retried':
      return call(event, index, view, words);
    case 'paid':
    case 'deduplicated':
      return undefined;
    case 'request_lost':
      return { ...request, ...lost, label };
    case 'response_lost':
      return { ...reply, ...lost, label };
    case 'timed_out':
      return { from: 'workflow', label: words.recorded.unknown, lands: { ...note(label, 'partial'), sign: 'clock' } };
    case 'assumed_unpaid':
      return { from: 'workflow', label, tone: 'bad' };
    case 'queried':
    case 'released':
      return { ...request, label, tone: event === 'queried' ? 'good' : undefined };
    case 'notified':
    case 'declined':
      return { from: 'workflow', label, lands: books(event === 'notified' ? 'done' : 'undone') };
    default:
      return { ...reply, label };
  }
}

/** `controls` has the buttons that follow an event's arrow. */
export function sequenceOf(view: TimeoutView, words: Words, controls: Partial<Record<TimeoutEvent, unknown>> = {}): Sequence<Actor, Step> {
  const rows = view.events.flatMap((event, index): Step[] => {
    const [step, button] = [stepOf(event, index, view, words), controls[event]];
    return step ? [{ ...step, control: button ? { on: ['workflow', 'bank'], button } : undefined }] : [];
  });
  const actors = [
    { id: 'workflow', name: words.actors.workflow, icon: 'worker' },
    { id: 'bank', name: words.actors.bank, icon: 'bank' },
  ] as const;
  return { title: words.picture, actors, rows };
}
