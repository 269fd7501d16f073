// The handler listing's text in English.
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  title: 'A complete idempotent handler',
  setup:
    'It credits an account once per event ID, which the producer sets, however often the message is delivered. The SQL tab has the PostgreSQL tables.',
  rules: [
    { rule: 'One transaction.', why: 'The ID and the credit commit together, so a crash leaves both or neither.' },
    { rule: 'Insert the ID first.', why: 'The primary key stops a concurrent duplicate. A SELECT before the write would not.' },
    { rule: 'Roll back a duplicate or an error.', why: 'A duplicate is then acknowledged. An error is not, so the broker retries it.' },
    { rule: 'Check that a row changed.', why: 'An unknown account must fail and reach the DLQ, or the credit is silently lost.' },
    { rule: 'Acknowledge after the commit.', why: 'A crash between the two only causes a duplicate, which is skipped.' },
  ],
  limit: 'This protects writes to the same database only. A call to a bank or a mail provider needs its own idempotency key.',
  tabs: 'Programming language',
  code: (name: string) => `${name} source code`,
  copy: 'Copy code',
  copied: 'Copied.',
  notCopied: 'The browser blocked copying. Select the code and copy it manually.',
};

export type ListingText = Shape<typeof words>;
export const listingTexts = translated<ListingText>(words);
