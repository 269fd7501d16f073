// The text of a group's card in English.
import { translated } from '../../../ui/text/language.ts';

export const words = {
  attempt: 'The attempt that failed',
  /** What a message type's call asks for, where that is not the type's meaning. */
  calls: {
    'card.charge': 'Charge',
    'invoice.create': 'Issue',
    'parcel.ship': 'Ship',
    'refund.pay': 'Refund',
  } as Record<string, string>,
  noReply: 'Timeout',
  reply: 'OK',
  done: 'Done',
  writes: { saved: 'Saved', unanswered: 'No reply', not_reached: 'Not reached' },
  log: 'Log',
  transcript: 'Transcript',
  report: 'Report',
  lookup: 'Lookup',
  database: 'Our DB',
  deploys: 'Deploys',
  key: 'Key',
  deadline: 'Deadline',
  status: 'Provider',
  recovered: (time: string) => `Recovered at ${time}`,
  failedRate: (rate: number) => `Timed out at your ${rate} a minute`,
  rateLimit: (limit: number) => `(limit: ${limit} a minute)`,
  message: (operation: string) => `Message ${operation}`,
  read: {
    logs: 'Read the logs',
    transcripts: 'Read transcripts',
    deploys: 'List the deploys',
    report: 'Request the report',
    database: 'Query our database',
  },
  executed: (count: number) => `${count} done`,
  notExecuted: (count: number) => `${count} not done`,
  noRow: 'No row',
  listsOnlyDone: '(it lists only what was done)',
  lastWrite: '(last write only)',
  coverage: (cutoff: string, account: string | null) => `(${account ? `${account} account, ` : ''}up to ${cutoff})`,
  accounts: { main: 'Main account', fallback: 'Fallback account' },
  covered: (cutoff: string) => `Report, up to ${cutoff}`,
  notCovered: 'Not covered',
  callTimes: (period: string) => `This group’s calls: ${period}`,
  keySent: (age: string) => `Sent ${age} ago.`,
  keyKept: (hours: number) => `Keys are kept for ${hours} h, per account.`,
  noKey: 'The calls had no idempotency key',
  lookupFailed: 'Failed with 503: the service is down',
  noGroup: 'No message is left in the DLQ.',
};

export type CardText = typeof words;
export const cardTexts = translated<CardText>(words);
