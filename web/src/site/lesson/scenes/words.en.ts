// The words of the lesson's two scenes, in English.
import type { LateRedrive } from '../../../core/types/lesson-scenes.ts';
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  actors: { dlq: 'DLQ', consumer: 'Consumer', bank: 'Bank', customer: 'Customer', engineer: 'Next engineer' },
  expiry: {
    headline: 'Charged after it expired',
    unfixed: 'Age from the timestamp',
    setup: ({ ttl }: LateRedrive) =>
      `This order expires at tick ${ttl}. The [worker#consumer:consumer] is one tick behind, and checks the age again, from the queue’s timestamp.`,
    ask: 'Can you get it charged too late? Choose when to [#redrive:redrive].',
    redrive: 'Redrive now',
    tried: { inTime: 'In time', refused: 'Refused' },
    inTime: ({ real_age, age_read }: LateRedrive) => `Charged in time, at age ${real_age}. But the consumer read ${age_read}.`,
    refused: ({ age_at_redrive }: LateRedrive) => `[#gate:Gate] 5 knows the real age, ${age_at_redrive}, so the order stays in the DLQ.`,
    failure: ({ real_age, age_read }: LateRedrive) =>
      `The [#redrive:redrive] reset its timestamp, so the consumer read an age of ${age_read}. It was really ${real_age}.`,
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
      summary: 'The customer has waited just as long.',
      systems: {
        SQS: 'A redriven message is a new message, with a new message ID and enqueue time. Put your own creation time in the message.',
      },
    },
    diagram: {
      title: 'The order, its redrive and its two ages',
      tick: (tick: number) => `tick ${tick}`,
      order: 'A ฿100 order fails',
      newOrder: 'A new order',
      datedOrder: 'Written into a new order',
      created: (tick: number) => `Created at ${tick}`,
      timestamp: (tick: number) => `Timestamp ${tick}`,
      redrive: 'Redrive',
      restamped: 'New',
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
    headline: 'The customer has paid',
    unknown: '฿?',
    onHold: 'On hold',
    nextShift: 'The next shift',
    opening: 'You [#hold:hold] this order, and your shift ends. The next engineer will do only what your note says.',
    question: 'Which [#gate:gate] fails first?',
    gates: {
      approval_required: { verdict: 'It passes.', why: 'The redrive is approved.' },
      unfixed: { verdict: 'It passes.', why: 'The cause is fixed.' },
      unknown_effect: { verdict: 'Right.', why: 'After a timeout, nobody knows whether the bank charged.' },
      expired: { verdict: 'Not first.', why: 'An earlier gate fails too.' },
    },
    results: { passes: 'Not this', later: 'Not first' },
    write: 'Write the note',
    ask: 'What must they still find out? Select each one.',
    items: {
      approval_required: 'Is it approved?',
      unfixed: 'Is the cause fixed?',
      unknown_effect: 'Did the bank charge?',
      expired: 'Is the order still wanted?',
    },
    handOver: 'Hand over the note',
    endings: {
      dropped: { verdict: 'Paid ฿100 for nothing.', why: 'The order was dropped, but nobody asked the bank, which had charged.' },
      unwanted: { verdict: 'Delivered, and nobody wants it.', why: 'It had expired, and nobody asked the customer.' },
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
      reads: 'Reads your note',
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
