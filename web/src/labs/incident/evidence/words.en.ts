// The text around the incident's evidence in English.
import { counted } from '../../../ui/text/counted.ts';
import { translated } from '../../../ui/text/language.ts';

const duration = (minutes: number): string =>
  minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h${minutes % 60 ? ` ${minutes % 60} min` : ''}`;

export const words = {
  title: 'Evidence',
  tabs: { message: 'Message', deploys: 'Deploys', database: 'Database', provider: 'Provider' },
  unread: 'not read yet',
  nothingSelected: 'No message is left in the DLQ.',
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
  logs: {
    name: 'Logs',
    offer: 'The consumer’s logs show, line by line, how far each message got before it failed.',
    obtain: 'Read the logs',
    sameStep: 'Messages with the same type and error failed at the same line.',
    arrows: 'If the provider was called, a line starts with “->”, and its response with “<-”.',
  },
  tokens: {
    '201 Created': 'the provider’s response to a call that it executed',
    'account=main': 'our usual account at the provider, which redrives use',
    'account=fallback': 'our backup account at the provider, with separate records',
    'Idempotency-Key': 'makes a call safe to repeat on the same account, while the provider keeps the key',
    'checkpoint saved': 'the run recorded its progress, and can resume from there',
  },
  transcript: {
    name: 'Transcript',
    offer: 'The transcripts show, step by step, which tools the agent called before each run failed.',
    obtain: 'Read the transcripts',
    sameStep: 'Runs with the same type and error failed at the same step.',
    arrows: 'If a tool called the provider, a line starts with “->”, and its result with “<-”.',
  },
  deploys: {
    offer: 'The deploy list shows what changed today, and when. From there you can roll back or deploy a fix.',
    obtain: 'List the deploys',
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
    needsLogs: (tab: string) => `To write a fix, first read the ${tab} tab.`,
    needsUndo: 'A code fix will not stop these failures. A rollback can cause failures too.',
    nothingToFix: 'There is no new error to write a fix for. A canary may reveal one.',
  },
  database: {
    offer: 'Our database shows what we have recorded for each operation, including changes by customers and support.',
    obtain: 'Query our database',
    rows: (shown: number, operations: number) => `Showing ${shown} of ${counted(operations, 'selected operation')}, from this message on.`,
  },
  provider: {
    outage: (from: string, until: string) => `Slow responses from ${from} to ${until}, now recovered.`,
    failedRate: (rate: number) => `Your redrive at ${rate} a minute had timeouts.`,
    rateLimit: (limit: number) => `Rate limit: ${limit} requests a minute.`,
    offer: 'The provider is the outside service that we call. Its report shows which calls it executed.',
    obtain: 'Request the report',
    notRequested: 'Report: not requested yet',
    coverage: (cutoff: string, account: string | null) => `Report: ${account ? `account=${account}, ` : ''}to ${cutoff}`,
    failed: 'This group failed',
    firstFailed: 'This group first failed',
    period: (first: string, last: string) => (first === last ? first : `${first}–${last}`),
    keys: 'Idempotency keys are kept',
    retention: (hours: number) => `${hours} h, per account`,
    age: (operation: string) => `Age of ${operation}`,
    listsAll: 'The report lists each call that it covers, executed or not.',
    listsExecuted: 'The report lists only executed calls.',
    lookupScope: 'A lookup searches all accounts, up to now.',
    rows: 'The provider’s rows for this group',
    withoutRow: (missing: number, operations: number): string =>
      missing === operations ? 'This group has no row.' : `Operations without a row: ${missing} of ${operations}.`,
    showing: (shown: number, rows: number) => `Showing ${shown} of ${rows} rows from the report or a lookup.`,
    lastWrite: 'A row concerns only the last write in a run’s plan.',
    lookupFailed: 'The lookup failed with 503: the provider’s lookup service is down.',
  },
};

export type EvidenceText = typeof words;
export const evidenceTexts = translated<EvidenceText>(words);
