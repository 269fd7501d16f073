// The text around the incident's evidence in English.
import { counted } from '../../../ui/text/counted.ts';
import { translated } from '../../../ui/text/language.ts';

const duration = (minutes: number): string =>
  minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h${minutes % 60 ? ` ${minutes % 60} min` : ''}`;

export const words = {
  titles: { message: 'Message', log: 'Log', rows: 'The provider’s rows', database: 'Our database', deploys: 'Deploys' },
  transcript: 'Transcript',
  duration,
  previous: 'Previous message',
  next: 'Next message',
  position: (number: number, total: number) => `message ${number} of ${total}`,
  columns: { operation: 'Operation ID', time: 'Time', status: 'Status', amount: 'Amount' },
  message: {
    body: 'Message body',
    messageId: 'Message ID',
    copies: (count: number): string => (count > 0 ? `also in ${counted(count, 'other message')}` : 'no other message has it'),
    age: 'Age',
    ageAndTtl: (age: number, ttl: number, published: string) => `${duration(age)} (sent ${published}), TTL ${duration(ttl)}`,
    attempts: 'Failed receives',
    redrives: (count: number) => counted(count, 'redrive'),
    error: 'Last error',
    failedInRedrive: (time: string) => `Failed in your redrive, at ${time}:`,
  },
  sameStep: 'Every message of this group failed at the same step.',
  showing: (shown: number, rows: number) => `Showing ${shown} of ${counted(rows, 'row')}, from this message on.`,
  tokens: {
    '201 Created': 'the provider’s response to a call that it executed',
    'account=main': 'our usual account at the provider, which redrives use',
    'account=fallback': 'our backup account at the provider, with separate records',
    'Idempotency-Key': 'makes a call safe to repeat on the same account, while the provider keeps the key',
    'checkpoint saved': 'the run recorded its progress, and can resume from there',
  },
  deploys: {
    retried: (count: number) => `Messages that were still retrying, and have now succeeded: ${count}.`,
    firstException: (time: string, error: string) => `First ${error} at ${time}.`,
    otherError: (error: string) => `Another error: ${error}.`,
    newFailures: (rate: number): string => (rate > 0 ? `It continues: ${rate} a minute.` : 'No new failures with it.'),
    noFailures: 'No new failures.',
    change: (description: string): string => description,
    rollBack: 'Roll back',
    rolledBack: 'Rolled back',
    undoRollback: 'Undo rollback',
    fix: 'Deploy fix',
    whatFails: (field: string) => `Some redriven messages failed again. Which ${field} needs a fix?`,
    fixFor: (segment: string) => `Fix ${segment}`,
    fixesLive: (times: string[]) => `Your ${times.length > 1 ? 'fixes' : 'fix'} went live at ${times.join(' and ')}.`,
    otherwise: 'If no deploy explains the error, fix the code.',
    needsLogs: 'To write a fix, first read the logs.',
    needsUndo: 'A code fix will not stop these failures. A rollback can cause failures too.',
    nothingToFix: 'There is no new error to write a fix for. A canary may reveal one.',
  },
};

export type EvidenceText = typeof words;
export const evidenceTexts = translated<EvidenceText>(words);
