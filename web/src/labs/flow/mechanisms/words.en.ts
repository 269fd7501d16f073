// The labels of the mechanism pictures, in English.
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  offsets: {
    atOffset: (offset: string) => `billing: offset ${offset}`,
    repeated: (offset: string, count: string) => `Rewound to ${offset}: ${count} processed twice`,
    skipped: (offset: string, count: string) => `Rewound to ${offset}: ${count} known IDs skipped`,
    skip: 'skip',
    logScale: (count: string) => `1 box = ${count} records, summed over all partitions.`,
  },
  keys: {
    account: 'Account A sends messages #1, #2, #3… in order.',
    moved: (partition: number) => `Account A’s key now maps to P${partition}. Other new partitions are not shown.`,
    added: 'new',
    idle: 'idle',
    busy: 'busy',
    waiting: (count: string) => `${count} waiting`,
    processed: 'Finish order:',
    inOrder: 'A’s messages stay in order.',
    overtook: (later: number, earlier: number) => `#${later} ran before #${earlier}, like a withdrawal before its deposit.`,
  },
};

export type MechanismText = Shape<typeof words>;
export const mechanismTexts = translated<MechanismText>(words);
