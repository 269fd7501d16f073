// Turns a handler's run into the rows of a sequence diagram.
import { html, nothing } from 'lit';
import type { HandlerCounterexample, HandlerMoney, HandlerService, HandlerStep } from '../../core/types/code-handler.ts';
import { type CastName, cast } from '../../ui/picture/cast.ts';
import { foldRepeats, type SequenceStep } from '../../ui/picture/sequence/model.ts';
import { note, type Thing } from '../../ui/picture/sequence/things.ts';
import { texts } from '../../ui/text/language.ts';
import { playedSequence } from './played-sequence.ts';
import type { ResultContext } from './result-context.ts';
import type { CodeWords } from './words.en.ts';

/** A service, or a worker's index. */
type Participant = HandlerService | number;

/** The workers' calls are written between their bars. */
const ORDER: Participant[] = ['broker', 0, 'db', 'payments', 1];

const ICONS: Record<HandlerService, CastName> = { broker: 'queue', db: 'database', payments: 'bank' };

/** The sender and then the receiver; only one of them if nothing is sent. */
function participantsOf({ worker, service, event }: HandlerStep): Participant[] {
  const isCall = event.kind === 'call' || event.kind === 'blocked';
  const ends = isCall ? [worker, service] : event.kind === 'deliver' ? [service, worker] : [service ?? worker];
  return ends.filter((end) => end !== null);
}

/** A read that finds nothing has no JSON value, yet it often explains the run. */
const isRead = (name: string): boolean => /\.(get|find)$/.test(name);

/** Whether a transaction's write is followed by a rollback, a crash or the end of its delivery, before any commit. */
function isRolledBack(step: HandlerStep, steps: HandlerStep[]): boolean {
  const nameOf = ({ event }: HandlerStep): string => (event.kind === 'call' ? event.name : event.kind);
  const end = steps
    .slice(steps.indexOf(step))
    .find((it) => it.worker === step.worker && /^(tx\.(commit|rollback)|crash|deliver)$/.test(nameOf(it)));
  return (
    /^tx\.(put|insert|add|delete)$/.test(nameOf(step)) &&
    end !== undefined &&
    (nameOf(end) !== 'tx.commit' || end.fault === 'timeout_not_done')
  );
}

function describe({ event, money }: HandlerStep, undone: string | undefined, words: CodeWords): unknown {
  const { events } = words.handler;
  switch (event.kind) {
    case 'call':
    case 'blocked': {
      const [verb, ...rest] = event.args.split(' ');
      const call =
        event.name === 'sql' ? html`<code><b>${verb}</b> ${rest.join(' ')}</code>` : html`<code><b>${event.name}</b>(${event.args})</code>`;
      // The coin and the total say what a payment did.
      const returned = event.kind === 'call' && money.length === 0 ? event.result : null;
      const result =
        event.kind === 'blocked' ? html`<b class="changed">${events.blocked}</b>` : returned && html`→ <code>${returned}</code>`;
      return html`${undone ? html`<s>${call}</s>` : call} ${result} ${undone && html`<b class="fault">${undone}</b>`}
        ${event.line ? html`<small>${words.line(event.line)}</small>` : nothing}`;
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

/** A refund's ID, or the account of a balance's row. */
export const subjectOf = ({ subject }: HandlerMoney, { handler }: CodeWords): string =>
  subject.startsWith('balance:') ? handler.account(subject.slice('balance:'.length)) : subject;

/** The call with a shared key, or the steps that pay too much. Any other harm shows only when the run ends. */
export function harmfulSteps({ steps, money: owed, shared_key }: HandlerCounterexample): HandlerStep[] {
  if (shared_key) return steps.slice(shared_key.step, shared_key.step + 1);
  const isTooMuch = ({ subject, actual }: HandlerMoney): boolean => subject === owed?.subject && Number(actual) > owed.expected;
  const overpaying = steps.filter(({ money }) => money.some(isTooMuch));
  return overpaying.length > 0 ? overpaying : steps.slice(-1);
}

function landed({ event, fault, money }: HandlerStep, isHarmful: boolean, { handler }: CodeWords): Thing | undefined {
  if (money.length > 0) return { kind: 'coin', tone: isHarmful ? 'bad' : undefined };
  if (event.kind === 'deliver' || event.kind === 'duplicate' || event.kind === 'dead_letter') return { kind: 'message' };
  return event.kind === 'call' && !fault && !event.result && isRead(event.name) ? note(handler.events.notFound) : undefined;
}

function row(step: HandlerStep, isHarmful: boolean, undone: string | undefined, words: CodeWords): SequenceStep {
  const { handler } = words;
  const { event, fault, money, thrown, reason, refused, repeated, worker } = step;
  const [from = 'broker', to] = participantsOf(step).map(String);
  const details = [
    reason && html`<p class="wording">${cast('agent', 20)} ${handler.modelWrites(reason)}</p>`,
    refused && html`<p class="fault">${handler.refused(refused)}</p>`,
    // Any other event with a fault is that fault, and says so itself.
    fault && fault !== 'timeout_done' && event.kind === 'call' && html`<p class="fault">${handler.fault(handler.faults[fault])}</p>`,
    ...money.map((it) => html`<p class="money">${handler.total(subjectOf(it, words), it.actual)}</p>`),
    thrown &&
      html`<p class="thrown">${handler.threw(thrown.message)} ${thrown.line ? html`<small>${words.line(thrown.line)}</small>` : nothing}</p>`,
    repeated && html`<p class="repeated">${handler.repeated(repeated.steps, repeated.times)}</p>`,
  ].filter(Boolean);
  const isLost = fault === 'timeout_not_done' || fault === 'late_payment' || event.kind === 'blocked';
  return {
    from,
    to,
    label: [describe(step, undone, words), details],
    labelBeside: String(worker ?? 0),
    lands: landed(step, isHarmful, words),
    fault: event.kind === 'crash' ? 'crash' : undefined,
    line: isLost ? 'lost' : undefined,
    tone: isHarmful ? 'bad' : undefined,
  };
}

const lostResponse = ({ from, to = from, labelBeside }: SequenceStep, { handler }: CodeWords): SequenceStep => ({
  from: to,
  to: from,
  label: html`<p class="fault">${handler.fault(handler.faults.timeout_done)}</p>`,
  labelBeside,
  line: 'lost',
});

/** Each begins with a delivery, except for anything before the first. */
function deliveriesOf(steps: HandlerStep[]): HandlerStep[][] {
  const starts = steps.flatMap(({ event }, index) => (index === 0 || event.kind === 'deliver' ? [index] : []));
  return starts.map((start, index) => steps.slice(start, starts[index + 1]));
}

function actor(participant: Participant, steps: HandlerStep[], { handler }: CodeWords): { icon: CastName; name: string } {
  if (typeof participant === 'number') return { icon: 'worker', name: handler.worker(participant + 1) };
  // A broker would deliver the same body again. Only an agent rewords it.
  if (participant === 'broker' && steps.some(({ reason }) => reason)) return { icon: 'agent', name: handler.agent };
  return { icon: ICONS[participant], name: handler.services[participant] };
}

export function handlerSequence(steps: HandlerStep[], { words, language }: ResultContext, harmful: HandlerStep[] = []): unknown {
  const text = texts[language];
  const involved = new Set([0, ...steps.flatMap(participantsOf)]);
  const actors = ORDER.filter((it) => involved.has(it)).map((it) => ({
    id: String(it),
    isProcess: typeof it === 'number',
    ...actor(it, steps, words),
  }));
  const signature = (delivery: HandlerStep[]) =>
    delivery.some((it) => it.money.length > 0 || harmful.includes(it))
      ? undefined
      : JSON.stringify(delivery, (key, value) => (key === 'attempt' ? 0 : value));
  const rows = foldRepeats(deliveriesOf(steps), signature).flatMap(([delivery = [], ...repeats]) =>
    delivery.flatMap((step): SequenceStep | SequenceStep[] => {
      const drawn = row(
        step,
        harmful.includes(step),
        step.rolled_back || isRolledBack(step, steps) ? text.sequence.states.rolled_back : undefined,
        words,
      );
      if (step.fault === 'timeout_done') return [drawn, lostResponse(drawn, words)];
      if (step.event.kind !== 'deliver') return drawn;
      const { attempt } = step.event;
      return {
        ...drawn,
        attempt: {
          isRetry: attempt > 1,
          label: repeats.length > 0 ? text.sequence.attempts(attempt, attempt + repeats.length) : undefined,
        },
      };
    }),
  );
  return playedSequence(steps, { title: words.steps, actors, rows }, text, words.wholeRun);
}
