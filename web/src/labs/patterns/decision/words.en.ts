// The words of the patterns' decisions, in English.
import { counted } from '../../../ui/text/counted.ts';
import { city } from '../diagram/words.en.ts';
import type { Facts } from './facts.ts';

const KEY = 'Send the bank an idempotency key';

export const decisions = {
  questions: {
    outbox: {
      unfixed: 'Save the order, then publish',
      failure: () =>
        'A service saves an order, then publishes an event to have it shipped. It crashes between the two writes (a dual write).',
      question: 'What ships every saved order, and only those?',
      result: ({ orders }: Facts) => (orders > 0 ? 'No parcel' : 'No order'),
      options: {
        outbox: {
          label: 'Save both, and publish later',
          verdict: 'This is a transactional outbox.',
          isPartial: true,
          why: () =>
            'No event is lost, but the fix is partial: a relay that crashes can publish twice, so the consumer must skip duplicates.',
        },
        publishFirst: {
          label: 'Publish before the commit',
          verdict: 'The gap only moved.',
          why: ({ parcels, orders }: Facts) =>
            `No event is lost, but the same crash now ships ${counted(parcels, 'parcel')} for ${counted(orders, 'order')}.`,
        },
        dedup: {
          label: 'Make the consumer idempotent',
          verdict: 'No change.',
          why: ({ parcels }: Facts) => `That stops duplicates, but this event was never published, so ${counted(parcels, 'parcel')} ship.`,
        },
      },
    },
    upsert: {
      unfixed: 'Upsert: insert the row, or overwrite it',
      failure: ({ version }: Facts) =>
        `A customer moves twice. Then the first move’s message arrives again, and the address goes back to ${city(version)}.`,
      question: 'What stops any late message without an ever-growing table?',
      result: ({ version, gigabytes }: Facts) => (version === 1 ? 'Stale' : `${gigabytes} GB`),
      options: {
        pruned: {
          label: 'Remember each ID for four days',
          verdict: 'Not long enough.',
          why: ({ gigabytes, version }: Facts) =>
            `The table stays at ${gigabytes} GB, but a redrive from the DLQ can come later, and ${city(version)} returns.`,
        },
        forever: {
          label: 'Remember each ID forever',
          verdict: 'Correct, but it keeps growing.',
          why: ({ gigabytes, messagesPerSecond }: Facts) =>
            `At ${messagesPerSecond} messages a second, the table gains ${gigabytes} GB a year.`,
        },
        guard: {
          label: 'Compare versions on write',
          verdict: 'This is a version guard.',
          why: ({ version }: Facts) =>
            `Only a newer version is written, so ${city(version)} stays, with no table. It suits messages that carry the whole new state.`,
        },
      },
    },
    'exactly-once-receipts': {
      unfixed: 'Kafka transactions are on',
      failure: ({ receipts, payments }: Facts) =>
        `A worker pays a bank and writes a receipt to Kafka, with exactly-once transactions on. One crash still gives ${receipts} receipts and ${payments} payments.`,
      question: 'First, what makes readers see one receipt?',
      result: ({ receipts }: Facts) => `Still ${receipts}`,
      options: {
        key: {
          label: KEY,
          verdict: 'That fixes the other half.',
          why: ({ payments, receipts }: Facts) =>
            `The bank makes ${counted(payments, 'payment')}, but downstream still reads ${receipts} receipts, including the aborted one.`,
        },
        isolation: {
          label: 'Change readers’ isolation level',
          verdict: 'This is read_committed.',
          why: ({ payments }: Facts) =>
            `It hides aborted records, which readers see by default. But the bank still made ${payments} payments.`,
        },
      },
    },
    'exactly-once-payments': {
      unfixed: 'Transactions, with read_committed',
      failure: ({ receipts, payments }: Facts) =>
        `Downstream now reads ${counted(receipts, 'receipt')}, but the bank made ${payments} payments.`,
      question: 'What leaves one payment?',
      result: ({ payments }: Facts) => `Still ${payments}`,
      options: {
        key: {
          label: KEY,
          verdict: 'This is effectively-once.',
          why: ({ payments }: Facts) =>
            `The retry calls again, but there is ${counted(payments, 'payment')}. Exactly-once ends at Kafka: every call outside it must be idempotent.`,
        },
        idempotence: {
          label: 'Make the Kafka producer idempotent',
          verdict: 'No change.',
          why: ({ payments }: Facts) =>
            `Transactions already require that, and it covers only writes to Kafka. The bank makes ${payments} payments.`,
        },
      },
    },
  },
  picture: {
    parcels: 'Parcels shipped',
    orders: 'Orders saved',
    neverShipped: 'The saved order never ships',
    nothingToDeduplicate: 'No event to deduplicate: it never ships',
    withoutOrder: 'Shipped for an order that was never saved',
    address: 'Address on file',
    city,
    table: 'ID table',
    tableSize: 'Table after a year',
    moved: (version: number) => `Moves to ${city(version)}`,
    redriven: 'The first message arrives again',
    weekLater: 'A week later, the first message returns',
    overwritten: (version: number) => `Old ${city(version)} overwrites it`,
    idDeleted: 'ID already deleted',
    idFound: 'ID found: skip',
    growing: (gigabytes: number) => `The table grows by ${gigabytes} GB every year`,
    receipts: 'Receipts read',
    payments: 'Payments',
    readsAborted: (count: number) => `Reads ${count}: the aborted receipt too`,
    outsideKafka: 'Kafka’s idempotence does not reach the bank',
  },
};
