// The words of the lesson's two scenes, in English.
import type { LateRedrive } from '../../../core/types/lesson-scenes.ts';
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  actors: { dlq: 'DLQ', consumer: 'Consumer', bank: 'Bank', customer: 'Customer', engineer: 'Next engineer' },
  expiry: {
    headline: 'Charges for expired orders',
    unfixed: 'Age from the timestamp',
    setup: ({ ttl }: LateRedrive) =>
      `An order expires at age ${ttl}. [#gate:Gate] 5 checks that, and so does the [worker#consumer:consumer] one tick later, but from the queue’s timestamp.`,
    ask: 'Can you get it charged too late? Choose when to [#redrive:redrive].',
    redrive: 'Redrive now',
    tried: { inTime: 'No harm', refused: 'Refused' },
    inTime: ({ real_age, age_read }: LateRedrive) => `No harm yet: charged at age ${real_age}. But the consumer read ${age_read}.`,
    refused: ({ created_at, age_at_redrive }: LateRedrive) =>
      `No harm yet: [#gate:gate] 5 counts from ${created_at}, reads ${age_at_redrive}, and keeps it in the DLQ.`,
    failure: ({ age_read }: LateRedrive) =>
      `The [#redrive:redrive] reset the timestamp, as [#sqs:SQS] does. So the consumer read ${age_read}, and charged a customer who had stopped waiting.`,
    question: 'What stops the next one?',
    lowerLimit: {
      label: ({ consumer_limit }: LateRedrive) => `Lower the consumer’s limit to ${consumer_limit}`,
      verdict: 'Still charged.',
      why: ({ age_read, consumer_limit }: LateRedrive) => `It reads ${age_read} again, which is under ${consumer_limit} too.`,
    },
    creationTime: {
      label: 'Put the creation time in the order',
      verdict: 'A redrive does not make an order younger.',
      why: ({ age_read }: LateRedrive) =>
        `The [#producer:producer] wrote that time, so no queue resets it. The consumer reads ${age_read}, and refuses.`,
    },
    takeaway: {
      summary: 'The customer has waited since the order was created.',
      systems: {
        SQS: 'A redriven message is a new message, with a new message ID and enqueue time. Put your own creation time in the message.',
      },
    },
    diagram: {
      title: 'The order, its redrive and its two ages',
      tick: (tick: number) => `tick ${tick}`,
      order: 'A ฿100 order fails',
      newOrder: 'A new order',
      datedOrder: 'Inside a new order',
      created: (tick: number) => `Created at ${tick}`,
      timestamp: (tick: number) => `Timestamp ${tick}`,
      redrive: 'Redrive',
      restamped: 'Reset by the queue',
      ignored: 'Not read',
      age: (age: number) => `Age ${age}`,
      refused: 'Gate 5 refuses: expired',
      realAge: (age: number) => `Real age ${age}`,
      reads: (age: number) => `Reads age ${age}`,
      limit: (limit: number) => `Limit ${limit}`,
      charged: 'Charge',
      chargedLate: 'Charges too late',
      notCharged: 'No charge',
      held: 'Held',
    },
  },
  note: {
    headline: 'The customer’s loss',
    unknown: '฿?',
    onHold: 'On hold',
    nextShift: 'The next shift',
    opening: 'Another order is on [#hold:hold], and your shift ends. The next engineer will do only what your note says.',
    question: 'Which [#gate:gate] fails first?',
    gates: {
      unfixed: { verdict: 'It passes.', why: 'The cause is fixed.' },
      unknown_effect: { verdict: 'Right.', why: 'After a timeout, nobody knows whether the bank charged.' },
      expired: { verdict: 'Another fails first.', why: 'If your note says only “expired”, nobody asks the bank.' },
    },
    results: { passes: 'Not this', later: 'Not first' },
    write: 'Write the note',
    ask: 'What is still unknown? Select all that apply.',
    items: {
      approval_required: 'Is it approved?',
      unfixed: 'Is the cause fixed?',
      unknown_effect: 'Did the bank charge?',
      expired: 'Is the order still wanted?',
    },
    written: {
      label: 'Your note',
      reason: (gate: number) => `Hold: gate ${gate}`,
      open: (items: string) => `Check: ${items}`,
      items: { approval_required: 'approval', unfixed: 'fix', unknown_effect: 'bank', expired: 'customer' },
      nothing: 'nothing',
    },
    handOver: 'Hand over the note',
    endings: {
      dropped: { verdict: 'Paid ฿100 for nothing.', why: 'The order was dropped, but nobody asked the bank, which had charged.' },
      unwanted: { verdict: 'Delivered, and nobody wants it.', why: 'An expired order needs its customer’s word, and nobody asked.' },
      forgotten: { verdict: 'Nothing happens.', why: 'Nobody asks the bank or the customer, who is still out of ฿100.' },
      waiting: { verdict: 'The refund is late.', why: (what: string) => `The engineer waits for ${what} that you already had.` },
      refunded: { verdict: 'The ฿100 is refunded.', why: 'The bank had charged, and the customer had given up.' },
    },
    takeaway: 'A hold note lists what is still unknown, so that someone else can finish.',
    facts: {
      title: 'The held order’s facts',
      order: 'The order',
      charge: 'Charge ฿100',
      timeout: 'Timeout: no answer',
      fixed: 'Cause fixed',
      approved: 'Redrive approved',
      expiry: (ttl: number) => `Expires at age ${ttl}`,
      age: (age: number) => `Age ${age}`,
      passes: (gate: number) => `Gate ${gate} passes`,
      fails: (gate: number) => `Gate ${gate} fails`,
    },
    story: {
      title: 'What the next engineer does',
      order: 'The order',
      askBank: 'Did you charge?',
      bankAnswer: 'Yes, ฿100',
      askCustomer: 'Still want it?',
      customerAnswer: 'No',
      waits: { approval: 'Waits for an approval', fix: 'Waits for a fix', both: 'Waits for an approval and a fix' },
      awaited: { approval: 'an approval', fix: 'a fix', both: 'an approval and a fix' },
      alreadyThere: 'Already there',
      drops: 'Drops the order',
      leaves: 'Leaves it in the DLQ',
      unnoticed: 'Had charged, and keeps the money',
      delivers: 'Delivers it',
      gaveUp: 'Had given up on it',
      unwanted: 'Unwanted',
      notRefunded: 'No refund yet',
      refunds: 'Refund it',
      returned: '฿100 back',
    },
  },
};

export type ScenesText = Shape<typeof words>;
export const scenesTexts = translated<ScenesText>(words);
