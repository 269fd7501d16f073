// The main lab's own text, in English.
import type { Checkpoint } from '../../core/view.ts';
import type { Shape } from '../../ui/text/en.ts';
import { translated } from '../../ui/text/language.ts';

export const words = {
  title: 'A message keeps failing. When is it safe to redrive?',
  setup: 'A dead-letter queue (DLQ) holds messages that keep failing. A redrive sends one back for another attempt.',
  menu: {
    numbered: (number: number, title: string) => `Case ${number} of 6: ${title}`,
    first: 'A dead letter',
    scenarios: 'Other messages',
    agent: 'Agent tool call',
    own: 'Your own message',
    edit: 'Edit the scenario',
    original: 'The original scenario',
  },
  provider: {
    name: 'Payment provider',
    /** Empty where the side effect is counted without money. */
    amount: '100',
    total: (count: number | null) => (count === null ? 'May have charged already' : `${count ? `Charged ${count * 100} baht` : 'Nothing charged'} for a 100 baht order`),
    unwanted: 'Charged 100 baht in error',
    coins: { unknown: 'timed-out call', happened: 'timed-out call', redrive: 'redrive', delivery: 'delivery' },
  },
  diagram: {
    wide: {
      main: 'Main queue',
      dlq: 'Dead-letter queue',
      fails: 'attempt fails',
      retries: 'fails again',
      exhausted: 'attempts exhausted',
      succeeds: 'first attempt succeeds',
      recovers: 'retry succeeds',
      receive: 'receive: gates 6, 7',
      hold: 'Hold',
      redrive: 'redrive: 8 gates',
      refused: 'stopped: needs a person',
      consume: 'consume: 5 final gates',
      skipped: 'gates skipped, as in a broker’s console',
    },
    narrow: { dlq: 'DLQ', receive: 'gates 6, 7', fails: 'fails', retries: 'retry', succeeds: 'succeeds', recovers: 'succeeds', redrive: 'redrive', consume: 'consume', skipped: 'gates skipped' },
  },
  charged: 'Customer charged',
  times: (count: number | null) => (count === null ? 'unknown' : count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`),
  gatesOrder: 'The first failing gate decides',
  gatesAtReceive: 'A receive checks only 6 and 7',
  gatesLater: 'They matter once the message is in the DLQ.',
  gatesBefore: 'As they were before your redrive',
  allGates: (count: number) => `All ${count} gates`,
  wouldRefuse: 'Would have refused',
  wouldRefuseLater: 'Would have refused at consume',
  kinds: 'Gates 2 and 3 take work, 4 takes a lookup. 5 to 8 are facts.',
  changingFacts: 'Changing one makes a new case.',
  checkedAgain: 'Brokers do not run these checks; your code must.',
  whyFinal: 'A redriven message waits in the queue, and these inputs can change meanwhile. The consumer checks 4 to 7 again, then the schema from gate 3.',
  turnOff: 'Turn gates off',
  verdicts: { passes: 'Passes', fails: 'Fails', off: 'Turned off', hidden: 'Verdict hidden' },
  inputs: {
    approved: 'Approved',
    fixed: 'Fixed',
    schemas: 'Schemas that the consumer supports',
    effects: { none: 'None', unknown: 'Unknown', happened: 'Happened' },
    clock: 'Clock',
    original: 'Original',
    changed: 'Changed',
    edit: 'Edit the message',
  },
  effects: { none: 'No earlier side effect', unknown: 'May have charged already', happened: 'Already charged' },
  effectAdvice: {
    none: 'The payment provider confirms that the failed attempts charged nothing, so a redrive cannot duplicate the charge.',
    unknown: 'An attempt timed out, so the customer may have been charged. Look up the operation ID at the payment provider.',
    happened: 'The customer was already charged. Processing the message again would charge them twice.',
  },
  attemptFailed: (attempt: number, budget: number) => `Attempt ${attempt} of ${budget} failed: the consumer does not support this schema. The queue will deliver the message again.`,
  holding: 'On hold: it stays in the DLQ and no counter moves.',
  refusedAt: (at: Checkpoint, gate: string) => ({ receive: `Refused before the receive, at ${gate}.`, redrive: `Refused at ${gate}.`, consume: `Refused at final ${gate}.` })[at],
  notInDlq: 'It is not in the DLQ, so gate 1 would refuse a redrive. Press the key again to see that.',
  handlerFailed: 'The handler failed.',
  rewind: 'Go back and try again',
  goBack: 'Go back',
  writeNote: 'Write the hold note',
  exploreCase: 'Explore this case',
  stillHeld: 'Go back to try again with this change.',
  differentCase: 'This is now a different case. The refusal was correct for the original one.',
  duplicate: {
    certain: 'The customer was charged twice.',
    possible: 'The customer may have been charged twice.',
    atReceive: 'Gate 4 guards only redrives; an ordinary delivery needs an idempotent consumer.',
  },
  passedAltered: 'Every gate that is turned on passed.',
  guide: {
    title: 'Task',
    start: ['Watch it fail.', 'This message charges a customer, but the consumer cannot read its schema (v2). Press Receive until it moves to the DLQ.'],
  },
};

export type LabWords = Shape<typeof words>;
export const labWords = translated<LabWords>(words);
