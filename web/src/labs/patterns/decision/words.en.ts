// The words of the patterns' decisions, in English.
import { counted } from '../../../ui/text/counted.ts';
import { city } from '../diagram/words.en.ts';
import type { Facts } from './facts.ts';

const KEY = 'Have the bank skip repeats (idempotency key)';

const paymentSentence = ({ payments, receipts }: Facts): string =>
  `The bank makes ${counted(payments, 'payment')}, and the reader gets ${counted(receipts, 'receipt')}.`;

export const decisions = {
  questions: {
    outbox: {
      unfixed: 'Save the order, then publish',
      cause: {
        setup:
          '[worker:A service] saves an order in [database:its database], then [#publish:publishes] [message#event:an event] to have it shipped.',
        ask: 'Crash the service between the two writes.',
      },
      failure: () =>
        'The service saved the order, but crashed before publishing its [#event:event]: a [#dualWrite:dual write] that ships nothing.',
      question: 'What ships every saved order, and nothing without an order?',
      result: ({ orders }: Facts) => (orders > 0 ? 'No parcel' : 'No order'),
      options: {
        outbox: {
          label: 'Save both, and publish later',
          verdict: 'This is a [#outbox:transactional outbox].',
          isPartial: true,
          why: () =>
            'No [#event:event] is lost. But the process that [#publish:publishes] them (the [#relay:relay]) can repeat one after a crash, so the [#consumer:consumer] must skip duplicates.',
        },
        publishFirst: {
          label: 'Publish before the commit',
          verdict: 'The gap only moved.',
          why: ({ parcels, orders }: Facts) =>
            `A crash between the two writes now ships ${counted(parcels, 'parcel')} for ${counted(orders, 'order')}.`,
        },
        dedup: {
          label: 'Make the consumer idempotent',
          verdict: 'No change.',
          why: ({ parcels }: Facts) => `The [#event:event] was never published, so ${counted(parcels, 'parcel')} ship.`,
        },
      },
    },
    upsert: {
      unfixed: 'Upsert: insert the row, or overwrite it',
      cause: {
        setup: `[customer:A customer] moves to ${city(1)}, then to ${city(2)}. Each [message:update] overwrites the address in [database:the database].`,
        ask: 'Delay the first update, as a stay in a [#dlq:DLQ] would.',
      },
      failure: ({ version }: Facts) =>
        `A customer moved twice, and the first update arrived last. The address goes back to ${city(version)}.`,
      question: 'What keeps the newest address?',
      result: ({ version }: Facts) => city(version),
      options: {
        pruned: {
          label: 'Remember each ID for four days',
          verdict: 'It is not a duplicate.',
          why: ({ version }: Facts) => `The late update has never been processed, so its ID is new, and ${city(version)} returns.`,
        },
        forever: {
          label: 'Remember each ID forever',
          verdict: 'An ID says nothing about order.',
          why: ({ gigabytes, messagesPerSecond, version }: Facts) =>
            `At ${messagesPerSecond} messages a second, the table gains ${gigabytes} GB a year, and ${city(version)} still returns.`,
        },
        guard: {
          label: 'Compare versions on write',
          verdict: 'This is a [#versionGuard:version guard].',
          why: ({ version }: Facts) =>
            `Only a newer version is written, so ${city(version)} stays, with no table of IDs. It suits messages that carry the whole new state.`,
        },
      },
    },
    'exactly-once-receipts': {
      unfixed: 'Kafka transactions are on',
      cause: {
        setup:
          '[worker#worker:A worker] pays through [bank:a bank], and writes a receipt to [queue#kafka:Kafka], a [#broker:broker]. A [#kafkaTransaction:transaction] saves the receipt and marks the message as read: both, or neither.',
        ask: 'Crash it so that the receipts’ reader gets two.',
        harmless: (facts: Facts) => `${paymentSentence(facts)} No receipt had been written yet, so try a later crash.`,
      },
      failure: ({ receipts, payments }: Facts) =>
        `The crash cancelled the first receipt, and the [#worker:worker] ran again. Yet the reader gets ${receipts} receipts, and there are ${payments} payments.`,
      question: 'First, what makes readers see one receipt?',
      result: ({ receipts }: Facts) => `Still ${receipts}`,
      options: {
        key: {
          label: KEY,
          verdict: 'That fixes the other half.',
          why: ({ payments, receipts }: Facts) =>
            `The bank makes ${counted(payments, 'payment')}, but the reader still gets ${receipts} receipts, including the cancelled one.`,
        },
        isolation: {
          label: 'Hide cancelled receipts (read_committed)',
          verdict: 'This is read_committed.',
          isPartial: true,
          why: ({ payments }: Facts) =>
            `The reader now skips what a cancelled [#kafkaTransaction:transaction] wrote. But the bank still made ${payments} payments.`,
        },
      },
    },
    'exactly-once-payments': {
      unfixed: 'Transactions, with read_committed',
      failure: ({ receipts, payments }: Facts) =>
        `The reader now gets ${counted(receipts, 'receipt')}, but the bank made ${payments} payments.`,
      question: 'What leaves one payment?',
      result: ({ payments }: Facts) => `Still ${payments}`,
      options: {
        key: {
          label: KEY,
          verdict: 'This is [#effectivelyOnce:effectively-once].',
          why: ({ payments }: Facts) =>
            `The retry calls again, but there is ${counted(payments, 'payment')}. [#exactlyOnce:Exactly-once] ends at [#kafka:Kafka]: every call outside it must be [#idempotent:idempotent].`,
        },
        idempotence: {
          label: 'Have Kafka skip repeats (enable.idempotence)',
          verdict: 'No change.',
          why: ({ payments }: Facts) =>
            `[#kafkaTransaction:Transactions] already turn that on, and it covers only writes to [#kafka:Kafka]. The bank makes ${payments} payments.`,
        },
      },
    },
  },
  points: {
    before: (operation: string) => `Before ${operation}`,
    after: (operation: string) => `After ${operation}`,
    operations: {
      commit_order: 'saving',
      commit_order_and_event: 'saving',
      read_outbox: 'reading',
      publish: 'publishing',
      mark_sent: 'marking',
      poll: 'polling',
      call_bank: 'paying',
      produce_receipt: 'the receipt',
      commit_offset: 'the offset',
      commit: 'the commit',
    },
    outbox: {
      result: ({ orders, parcels }: Facts) => `${counted(orders, 'order')}, ${counted(parcels, 'parcel')}`,
      sentence: ({ orders, parcels }: Facts): string => {
        if (parcels > 1)
          return `The row was not marked as sent, so the [#relay:relay] [#publish:publishes] it again: ${parcels} parcels ship.`;
        if (parcels === orders)
          return 'The unsent row survives the crash, so the [#relay:relay] [#publish:publishes] it, and the order ships once.';
        return orders > 0
          ? 'The [#event:event] was never published, so the order never ships.'
          : 'A parcel ships for an order that was never saved.';
      },
    },
    payment: {
      result: ({ receipts, payments }: Facts) => `${counted(receipts, 'receipt')}, ${counted(payments, 'payment')}`,
      sentence: paymentSentence,
    },
  },
};
