// Turns a handler's run into the rows of a sequence diagram.
import { html, nothing } from 'lit';
import type { HandlerCounterexample, HandlerMoney, HandlerService, HandlerStep } from '../../core/types/code-handler.ts';
import { type CastName, cast } from '../../ui/picture/cast.ts';
import type { SequenceStep } from '../../ui/picture/sequence.ts';
import { texts } from '../../ui/text/language.ts';
import { playedSequence } from './played-sequence.ts';
import type { ResultContext } from './result-context.ts';
import type { CodeWords } from './words.en.ts';

/** A service, or a worker's index. */
type Participant = HandlerService | number;

const ORDER: Participant[] = ['broker', 0, 1, 'db', 'payments'];

const ICONS: Record<HandlerService, CastName> = { broker: 'queue', db: 'database', payments: 'bank' };

/** The sender and then the receiver; only one of them if nothing is sent. */
function participantsOf({ worker, service, event }: HandlerStep): Participant[] {
  const isCall = event.kind === 'call' || event.kind === 'blocked';
  const ends = isCall ? [worker, service] : event.kind === 'deliver' ? [service, worker] : [service ?? worker];
  return ends.filter((end) => end !== null);
}

/** A read that finds nothing has no JSON value, yet it often explains the run. */
const isRead = (name: string): boolean => /\.(get|find)$/.test(name);

function describe({ event, fault }: HandlerStep, words: CodeWords): unknown {
  const { events } = words.handler;
  switch (event.kind) {
    case 'call':
    case 'blocked': {
      const empty = !fault && isRead(event.name) ? `→ ${events.notFound}` : nothing;
      const result =
        event.kind === 'blocked'
          ? html`<b class="changed">${events.blocked}</b>`
          : event.result
            ? html`→ <code>${event.result}</code>`
            : empty;
      return html`<code><b>${event.name}</b>(${event.args})</code> ${result} ${event.line ? html`<small>${words.line(event.line)}</small>` : nothing}`;
    }
    case 'deliver':
      return events.deliver(event.subject, event.id, event.attempt);
    case 'duplicate':
      return events.duplicate(event.subject, event.id);
    case 'payment_lands':
      return events.payment_lands(event.subject);
    case 'dead_letter':
      return events.dead_letter(event.id);
    default:
      return events[event.kind];
  }
}

/** The steps that pay too much. Any other harm shows only when the run ends. */
export function harmfulSteps({ steps, money: owed }: HandlerCounterexample): HandlerStep[] {
  const isTooMuch = ({ subject, actual }: HandlerMoney): boolean => subject === owed?.subject && Number(actual) > owed.expected;
  const overpaying = steps.filter(({ money }) => money.some(isTooMuch));
  return overpaying.length > 0 ? overpaying : steps.slice(-1);
}

function row(step: HandlerStep, isHarmful: boolean, words: CodeWords): SequenceStep {
  const { handler } = words;
  const { event, fault, money, thrown, reason, refused } = step;
  const [from = 'broker', to] = participantsOf(step).map(String);
  const details = [
    reason && html`<p class="wording">${cast('agent', 20)} ${handler.modelWrites(reason)}</p>`,
    refused && html`<p class="fault">${handler.refused(refused)}</p>`,
    // Any other event with a fault is that fault, and says so itself.
    fault && event.kind === 'call' && html`<p class="fault">${handler.fault(handler.faults[fault])}</p>`,
    thrown &&
      html`<p class="thrown">${handler.threw(thrown.message)} ${thrown.line ? html`<small>${words.line(thrown.line)}</small>` : nothing}</p>`,
    ...money.map(({ subject, actual }) => html`<p class="money">${handler.total(subject, actual)}</p>`),
  ].filter(Boolean);
  const isLost = fault === 'timeout_not_done' || fault === 'late_payment' || event.kind === 'blocked';
  return {
    from,
    to,
    label: describe(step, words),
    token: money.length > 0 ? 'coin' : 'message',
    isCrash: event.kind === 'crash',
    line: isLost ? 'lost' : undefined,
    tone: isHarmful ? 'bad' : undefined,
    detail: details.length > 0 && details,
  };
}

function actor(participant: Participant, steps: HandlerStep[], { handler }: CodeWords): { icon: CastName; name: string } {
  if (typeof participant === 'number') return { icon: 'worker', name: handler.worker(participant + 1) };
  // A broker would deliver the same body again. Only an agent rewords it.
  if (participant === 'broker' && steps.some(({ reason }) => reason)) return { icon: 'agent', name: handler.agent };
  return { icon: ICONS[participant], name: handler.services[participant] };
}

export function handlerSequence(steps: HandlerStep[], { words, language }: ResultContext, harmful: HandlerStep[] = []): unknown {
  const involved = new Set(steps.flatMap(participantsOf));
  const actors = ORDER.filter((it) => involved.has(it)).map((it) => ({ id: String(it), ...actor(it, steps, words) }));
  return playedSequence(
    steps,
    { title: words.steps, actors, rows: steps.map((step) => row(step, harmful.includes(step), words)) },
    texts[language],
  );
}
