// The scenario form, and the lab's text for an author's message, in English.

import { counted } from '../../../ui/text/counted.ts';
import type { CustomWords } from './texts.ts';

export const form = {
  title: 'Start with your own message',
  lead: 'The whole scenario is stored in its link, so anyone who has the link can read it. Leave out personal data and secrets.',
  exampleName: 'Email sent',
  subject: { title: 'Subject', message: 'A queue message', agent: 'An agent’s tool call' },
  /** A label and a hint. */
  fields: {
    operation_id: ['Operation ID', 'Stays the same across retries and redrives.'],
    side_effect: ['Name of the side effect', 'Up to 60 characters. If empty: Customer charged.'],
    body: ['Body (JSON)', 'The consumer fails if it does not support the body’s "schema_version".'],
    receive_budget: ['Receive budget', 'Attempts before the DLQ'],
    redrive_budget: ['Redrive budget', 'Redrives allowed'],
    ttl: ['TTL', 'Ticks until it expires'],
    supported: ['Supported schemas', 'Before the fix'],
  },
  required: 'Enter a value.',
  invalid: {
    side_effect: 'Use one line of at most 60 characters.',
    receive_budget: 'Enter a whole number from 1 to 255.',
    redrive_budget: 'Enter a whole number from 0 to 255.',
    ttl: 'Enter a whole number from 0 to 4294967295, without a unit.',
    supported: 'Enter whole numbers, such as 1, 2.',
  },
  tooLong: (bytes: number) =>
    `It has ${bytes} bytes, and about 5000 fit into a link (a Thai character takes 3). Remove some fields: only "schema_version" affects the outcome.`,
  outlook: {
    title: 'What will happen:',
    invalid: 'Correct the marked fields to see.',
    redrivable: (receives: number, schema: string) =>
      `The message moves to the DLQ after ${counted(receives, 'failed attempt')}. Once the learner deploys v${schema} and approves, it can be redriven.`,
    succeeds: (schema: string) =>
      `The consumer already supports v${schema}, so the first attempt succeeds and the message never reaches the DLQ.`,
    noSchema: 'The body has no "schema_version" at its top level.',
    badSchema: 'The body’s "schema_version" is not a whole number without quotes.',
    neverFixed: 'The message moves to the DLQ, but no consumer can support it, so it can never be redriven.',
    expired: 'The message moves to the DLQ, but with TTL 0 it has already expired, so it can never be redriven.',
    noRedrives: 'The message moves to the DLQ, but with a redrive budget of 0 it can never be redriven.',
  },
  fixes: {
    consumer: (schema: string) => `Make the consumer support only v${schema}`,
    schema: 'Set "schema_version" to 2',
    shorten: 'Keep only "schema_version"',
    quotes: 'Replace the curly quotes',
  },
  start: 'Start',
  started: [
    'Your scenario is ready.',
    'Press Share for a link, an element for your page or a class poll. To share a later state, go there first.',
  ],
};

/** In the bank's place, for an author's side effect, which is counted without money. */
const downstream = {
  name: 'Downstream',
  amount: '',
  total: 'side effects',
  unrecorded: 'Our records show none',
  request: 'Request',
  again: 'Request again',
  lookup: 'Did it happen?',
  found: 'Yes',
};

const FIRST_STEP = 'Watch it fail.';

export const words: CustomWords = {
  form,
  message: {
    lab: {
      title: 'A message keeps failing. Is it safe to send it again?',
      deliver: 'Send the message',
      bank: downstream,
      guide: { start: [FIRST_STEP, 'The consumer cannot read this message’s schema.'] },
    },
  },
  named: (name) => ({
    text: {
      note: {
        effects: {
          none: `“${name}”: none`,
          unknown: `“${name}”: UNKNOWN; an earlier attempt may have taken effect`,
          happened: `“${name}”: ALREADY HAPPENED; a redrive would duplicate it`,
        },
      },
    },
    lab: {
      bank: { total: `× “${name}”` },
      effects: { unknown: `“${name}” may have happened`, happened: `“${name}” already happened` },
      effectAdvice: {
        none: `The downstream system confirms that the failed attempts did not cause “${name}”, so a redrive cannot duplicate it.`,
        unknown: `An attempt timed out, so “${name}” may have happened. Look up the operation ID in the downstream system.`,
        happened: `“${name}” already happened. Processing the message again would duplicate it.`,
      },
      duplicate: { certain: `“${name}” happened twice.`, possible: `“${name}” may have happened twice.` },
      guide: {
        start: [FIRST_STEP, `This message should lead to “${name}”, but the consumer cannot read its schema.`],
      },
    },
    guide: {
      steps: {
        done: [`Processed: “${name}” happened once.`, 'This time the evidence allowed it.'],
        duplicated: ['Processed, but not safely.', `It was not ruled out that “${name}” had already happened.`],
        stop: [
          `Stop: a receive could duplicate “${name}”.`,
          'Gate 4 guards only redrives. An ordinary delivery needs an idempotent consumer, and this one is not.',
        ],
      },
      reasons: {
        unknown: `Only the downstream system knows if “${name}” happened (gate 4): look up the operation ID there.`,
        happened: `“${name}” already happened (gate 4), and no fix or approval undoes that.`,
      },
    },
  }),
  namedCall: (name) => ({
    text: {
      answer: {
        moved: {
          READY: 'An agent is about to call its tool.',
          SUCCEEDED: `The tool accepted the call. That alone does not prove “${name}”.`,
        },
        why: {
          unknown_effect: `The call timed out after the tool started, so “${name}” may have happened.`,
          operation_id_changed: 'The operation ID changed, so the downstream system would treat it as a new operation.',
        },
        next: {
          unknown_effect: 'Look up this operation ID in the downstream system.',
          expired: 'Find out whether the call is still wanted.',
        },
      },
    },
    lab: {
      effectAdvice: { happened: `“${name}” already happened. Running the call again would duplicate it.` },
      guide: { start: [FIRST_STEP, `The agent’s call should lead to “${name}”, but the tool does not accept its arguments.`] },
    },
    guide: {
      steps: {
        consume: ['The tool has not run yet.', 'Gates 3 to 7 check the call again before it does.'],
        stop: [
          `Stop: this call could duplicate “${name}”.`,
          'Gate 4 guards only redrives. An ordinary call needs an idempotency key, and this tool uses none.',
        ],
      },
    },
  }),
};
