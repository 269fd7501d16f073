// Turns one action of the core's trace into one step of a sequence diagram.
import { html } from 'lit';
import type { DeliveryView, TraceEntry } from '../../../core/types/delivery.ts';
import type { SequenceStep } from '../../../ui/picture/sequence/model.ts';
import { note, record, type Thing } from '../../../ui/picture/sequence/things.ts';
import { baht, isRun } from '../wording.ts';
import type { DeliveryText } from '../words.en.ts';
import type { DiagramText } from './words.en.ts';

/** The consumer may be an agent, which has no broker. */
export type Actor = 'broker' | 'consumer' | 'database' | 'bank' | 'customer';

type Step = SequenceStep<Actor>;

export interface RunContext {
  view: DeliveryView;
  words: DeliveryText;
  own: DiagramText;
}

/** Four hexadecimal digits, which differ for different keys. */
export const keyName = (key: number): string => (0x1000 + ((key * 0x6f3a) % 0xefff)).toString(16);

/** A message is drawn with its operation's ID, which survives a second publish and a redrive. */
export const messageName = (message: number): string => `r${message}`;

export const setsBalance = ({ effect }: DeliveryView): boolean => effect === 'set' || effect === 'guarded_set';

function idOf({ key, message }: TraceEntry, view: DeliveryView): string {
  if (!key) return messageName(message);
  // The trace numbers the broker's IDs from 2.
  return view.key === 'broker' ? `m${key - 1}` : keyName(key);
}

/** An arrow from the consumer. What it writes is dashed until its commit, and struck out after a rollback. */
function send(to: Actor, label: unknown, lands: Thing, { result }: TraceEntry): Step {
  const state = result === 'uncommitted' || result === 'rolled_back' ? result : undefined;
  const tone = result === 'duplicate' || result === 'stale' || result === 'unapproved' ? 'bad' : undefined;
  return { from: 'consumer', to, label, tone, lands: { ...lands, tone: tone ?? lands.tone, state } };
}

const skipTone = ({ result }: TraceEntry): 'good' | 'bad' => (result === 'found' ? 'good' : 'bad');

function payment(entry: TraceEntry, { view, own }: RunContext): Step {
  const { step, message, answer, result, key } = entry;
  const amount = baht(view.messages[message - 1]?.amount ?? 0);
  const to = step === 'call' ? 'bank' : 'database';
  const isSet = setsBalance(view);
  const action = (isSet ? own.set : isRun(view.name) ? own.refund : own.pay)(amount);
  const labels = { duplicate: own.again(action), stale: own.overwrites, unapproved: `${action} ${own.unapproved}` };
  const said = labels[result as keyof typeof labels] ?? action;
  const label = key === null ? said : html`${said} <b>key=${isRun(view.name) && !key ? 'op1' : idOf(entry, view)}</b>`;
  if (answer === 'failed') return send(to, label, note(`✕ ${own.fails}`, 'bad'), entry);
  if (result === 'ignored') return send(to, label, note(isSet ? own.older : own.alreadyPaid, 'good'), entry);
  if (result === 'uncounted') return send(to, label, note(own.uncounted, 'bad'), entry);
  return send(to, label, { kind: isSet ? 'record' : 'coin', text: amount }, entry);
}

/** A side effect that is no payment. */
function published(to: Actor, label: string, lands: Thing, entry: TraceEntry, own: DiagramText): Step {
  const { result } = entry;
  if (result === 'uncounted') return send(to, label, note(own.uncounted, 'bad'), entry);
  return send(to, result === 'duplicate' ? own.again(label) : label, result === 'ignored' ? note(own.known, 'good') : lands, entry);
}

function consumerStep(entry: TraceEntry, previous: TraceEntry | undefined, context: RunContext): Step | undefined {
  const { view, words, own } = context;
  const { step, message, attempt, answer } = entry;
  const name = messageName(message);
  const label = step ? words.column[step] : '';
  const skip = answer === 'swallowed' && note(own.exists(idOf(entry, view)), skipTone(entry));
  switch (step) {
    case 'fetch': {
      const deliver = attempt === 1 ? own.deliver : previous?.answer === 'delivered' ? own.deliverAgain : own.noAck;
      return {
        from: 'broker',
        to: 'consumer',
        label: deliver(name),
        lands: { kind: view.messages[message - 1]?.is_poison ? 'poison' : 'message' },
      };
    }
    case 'look_up':
      return send('database', label, skip || note(own.notFound(idOf(entry, view))), entry);
    case 'record':
      return send('database', own.saveId, skip || record(idOf(entry, view)), entry);
    case 'apply':
    case 'call':
      return payment(entry, context);
    case 'acknowledge':
      return send('broker', label, note(own.deleted(name)), entry);
    case 'store_offset':
      return send('database', label, record(own.offset(name)), entry);
    case 'dead_letter':
    case 'dead_letter_row':
      return published(step === 'dead_letter' ? 'broker' : 'database', label, record(own.deadLetter(name)), entry, own);
    default:
      return undefined;
  }
}

function agentStep(entry: TraceEntry, context: RunContext): Step | undefined {
  const { words, own } = context;
  const { step, answer, result, wording } = entry;
  const label = step ? words.column[step] : '';
  const reason = words.picture.wordings[wording - 1];
  const stored = (lands: Thing, action = label) => send('database', action, lands, entry);
  if (typeof answer === 'object' && 'held' in answer)
    return stored(note(own.held[answer.held], 'partial'), step === 'note' ? label : own.checkApproval);
  if (answer === 'swallowed') return { from: 'consumer', label, lands: note(own.recorded, skipTone(entry)) };
  switch (step) {
    case 'fetch':
      return { from: 'consumer', label, lands: { kind: 'message' } };
    case 'ask_model':
      return { from: 'consumer', label: own.reason, lands: note(reason ?? '', wording > 1 ? 'partial' : undefined) };
    case 'ask_person':
      return answer === 'asked'
        ? stored(record(`${own.approved} ${reason ?? ''}`), own.pauses)
        : stored(note(own.approved), own.checkApproval);
    case 'ask_provider':
      return send('bank', label, result === 'found' ? note(own.alreadyPaid, 'good') : note(own.notPaid), entry);
    case 'note':
      return stored(answer === 'failed' ? note(`✕ ${own.fails}`, 'bad') : record(words.kept.note));
    case 'save':
      return stored(record('checkpoint'));
    case 'spend':
      return stored(record(words.kept.spent_yes));
    case 'call':
      return payment(entry, context);
    case 'notify':
      return published('customer', label, { kind: 'message' }, entry, own);
    default:
      return { from: 'consumer', lands: note(label) };
  }
}

/** Undefined for Begin and Commit, which a frame shows, and for a refused action. `next` names the step that a crash prevents. */
export function stepOf(entry: TraceEntry, previous: TraceEntry | undefined, next: string, context: RunContext): Step | undefined {
  const { view, own } = context;
  if (entry.step) return isRun(view.name) ? agentStep(entry, context) : consumerStep(entry, previous, context);
  switch (entry.answer) {
    case 'crashed':
      return { from: 'consumer', fault: 'crash', label: own.crash(next) };
    case 'delivered':
      return { from: 'broker', lands: note((entry.is_redriven ? own.redriven : own.requeued)(messageName(entry.message)), 'partial') };
    case 'forgotten':
      return { from: 'database', lands: { ...note(own.expired, 'partial'), sign: 'clock' } };
    case 'overtaken':
      return { from: 'broker', lands: note(own.overtakes, 'partial') };
    case 'reworded':
      return { from: 'consumer', label: own.reworded, tone: 'partial' };
    default:
      return undefined;
  }
}
