// The labels of the mechanism pictures, in English.
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  offsets: {
    queue: 'An ack deletes the message.',
    log: 'An ack only moves an offset. The records stay.',
    billing: 'billing is here',
    atOffset: (offset: string) => `billing: offset ${offset}`,
    gone: (count: string) => `analytics joined here: the first ${count} are gone`,
    catchingUp: 'analytics started at 0, still catching up →',
    caughtUp: 'analytics has replayed every earlier message',
    remaining: (count: string) => `Nothing is lost: it will read the other ${count} next.`,
    repeated: (offset: string, count: string) => `Rewound to ${offset}: ${count} processed twice`,
    skipped: (offset: string, count: string) => `Rewound to ${offset}: ${count} known IDs skipped`,
    skip: 'skip',
    queueScale: (count: string) => `1 box = ${count} messages. Dashed boxes are deleted.`,
    logScale: (count: string) => `1 box = ${count} records, summed over all partitions.`,
  },
  keys: {
    hot: 'Key = merchant: merchant A fills one partition.',
    hotKey: 'Hot key: A',
    spread: 'Key = account: merchant A uses every partition.',
    account: 'Account A sends messages #1, #2, #3… in order.',
    moved: (partition: number) => `Account A’s key now maps to P${partition}. Other new partitions are not shown.`,
    added: 'new',
    idle: 'idle',
    busy: 'busy',
    waiting: (count: string) => `${count} waiting`,
    processed: 'Finish order:',
    inOrder: 'A’s messages stay in order.',
    overtook: (later: number, earlier: number) => `#${later} ran before #${earlier}, like a withdrawal before its deposit.`,
    tradeOff: (later: number, earlier: number) => `Trade-off: message #${later} ran before #${earlier}.`,
  },
  alert: {
    oldest: 'Oldest unreviewed dead letter',
    none: 'none',
    alert: 'Alert',
    silent: (depth: string) => `silent, with ${depth} in the DLQ`,
    fired: (time: string) => `first fired at ${time}`,
    response: 'Response (office hours)',
    nobody: 'nobody has looked',
    reviewed: (count: string, due: string) => `${count} reviewed, ${due} still waiting`,
    day: (number: number) => `Day ${number}`,
  },
};

export type MechanismText = Shape<typeof words>;
export const mechanismTexts = translated<MechanismText>(words);
