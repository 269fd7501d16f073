// The labels of a single run's sequence diagram, in English.
import type { Place } from '../../../core/types/delivery.ts';
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  headline: (expected: string) => `Balance (should be ${expected})`,
  refunded: (expected: string) => `Refunded (should be ${expected})`,
  inDlq: 'In the DLQ',
  actors: { broker: 'Broker', consumer: 'Consumer', agent: 'AI agent', database: 'Database', bank: 'Provider', customer: 'Customer' },
  places: { waiting: 'waiting', taken: 'not acked', done: 'acked', held: 'held' } satisfies Record<Place, string>,
  next: (step: string) => `Next: ${step}`,
  poison: 'poison',
  deliver: (message: string) => `Deliver ${message}`,
  deliverAgain: (message: string) => `Deliver ${message} again`,
  noAck: (message: string) => `No ack: deliver ${message} again`,
  crash: (step: string) => `Crash before “${step}”`,
  saveId: 'Save its ID',
  notFound: (id: string) => `No ${id}`,
  exists: (id: string) => `${id} exists: skip`,
  pay: (amount: string) => `Pay ${amount}`,
  refund: (amount: string) => `Refund ${amount}`,
  again: (label: string) => `${label} again`,
  set: (amount: string) => `Set to ${amount}`,
  overwrites: 'Overwrite',
  older: 'Older: ignored',
  alreadyPaid: 'Already paid',
  uncounted: 'Again (counts stop at 3)',
  unapproved: 'not approved',
  fails: 'Fails',
  deleted: (message: string) => `${message} deleted`,
  offset: (message: string) => `${message} done`,
  deadLetter: (message: string) => `DLQ: ${message}`,
  known: 'Known: ignored',
  requeued: (message: string) => `${message} returns to the queue`,
  redriven: (message: string) => `${message} is redriven, with a new broker ID`,
  expired: 'Saved IDs expire',
  overtakes: 'r2 overtakes r1',
  reworded: 'The model will reword it',
  reason: 'The model’s reason',
  approved: 'Approved',
  pauses: 'Wait for approval',
  checkApproval: 'Check approval',
  notPaid: 'Not paid',
  recorded: 'Already recorded: skip',
  held: { unknown_effect: 'Result unknown: hold', body_changed: 'Other arguments: hold', approval_required: 'Already used: hold' },
  neverPaid: (message: string) => `${message}: never paid`,
  neverInDlq: (message: string) => `${message} never reaches the DLQ`,
};

export type DiagramText = Shape<typeof words>;
export const diagramTexts = translated<DiagramText>(words);
