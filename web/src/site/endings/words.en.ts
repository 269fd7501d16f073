// The text of the chapters' endings and the finish, in English.
import { counted } from '../../ui/text/counted.ts';
import { translated } from '../../ui/text/language.ts';

export const words = {
  titles: {
    dlq: 'You now know when to hold',
    idempotency: 'A message can come twice, and count once',
    streams: 'Your queue now survives a busy day',
    schedulers: 'Your jobs now survive a crash',
    project: 'One order, charged once',
  },
  onward: {
    dlq: 'Holding is safe, but slow. How do you make a retry harmless?',
    idempotency: 'That was one message at a time. What breaks when thousands arrive together?',
    streams: 'Some work waits for a clock. What breaks with many machines?',
    schedulers: 'Next, you are on call for a whole outage.',
  },
  done: (chapter: string, chapters: number) => `${chapter} of ${chapters} is done`,
  open: 'Still open',
  stops: (count: number) => counted(count, 'stop'),
  exercises: (count: number) => counted(count, 'exercise'),
  soFar: (marks: number, total: number) => `Your score so far: ${marks} of ${total} marks`,
  graded: (stop: string) => `${stop} (graded)`,
  rest: 'Your progress is only in this browser, which may clear it.',
  practice: 'Practice this chapter',
  agent: 'The same decision for an AI agent',
  exercise: 'Exercise',
  score: (right: number, total: number) => `In the review, which is not graded, you got ${right} of ${total} right.`,
  missed: (count: number): string => (count === 1 ? 'See the one you missed' : `See the ${count} you missed`),
  checklist: 'Production checklist',
  handIn: 'Hand in, for a class',
  tools: 'Tools for your own queues',
  shop: {
    description:
      'A shop sends orders through a queue to a consumer, which calls a bank and writes to a database. Failed messages go to the DLQ, and are redriven through the gates.',
    shop: 'Shop',
    queue: 'Queue',
    consumer: 'Consumer',
    bank: 'Bank',
    database: 'Database',
    gates: 'Gates',
    redrive: 'Redrive',
    scheduler: 'Scheduler',
  },
  rules: {
    gates: { name: 'Eight gates', text: 'Redrive once, with the same ID and body. If a fact is unknown, hold.' },
    finalGates: { name: 'Final gates', text: 'Check again just before the work.' },
    canary: { name: 'Canary', text: 'Fix the cause, then send a few first.' },
    reconciliation: { name: 'Reconciliation', text: 'After a timeout, ask by operation ID.' },
    key: { name: 'Idempotency key', text: 'One payment for each key, while the bank remembers it.' },
    consumer: { name: 'Idempotent consumer', text: 'The work and its operation ID commit in one transaction.' },
    unique: { name: 'Unique constraint', text: 'Of two workers, only one commits.' },
    outbox: { name: 'Outbox', text: 'The order and its event commit together.' },
    guard: { name: 'Version guard', text: 'An old message overwrites nothing.' },
    log: { name: 'Log and partition key', text: 'A log can be read again. The key sets order and parallelism.' },
    retries: { name: 'Limited retries', text: 'Retry from another queue, with jitter. Then move it to the DLQ.' },
    watched: { name: 'A watched DLQ', text: 'Alert when it grows, and fix the cause.' },
    rate: { name: 'Redrive rate', text: 'Use only the spare capacity.' },
    lag: { name: 'Lag', text: 'Measure it in time. Drop a stale OTP, never a ledger event.' },
    exactlyOnce: { name: 'Exactly-once', text: 'It does not cover a call to the bank.' },
    leader: { name: 'Leader', text: 'One replica runs the job, and the job is idempotent.' },
    lease: { name: 'Lease', text: 'A claim expires, so another worker can finish.' },
    versions: { name: 'Versions', text: 'Never let two clocks decide which write wins.' },
    workflow: { name: 'Workflow', text: 'Find out what happened before you compensate.' },
    hold: { name: 'If you do not know, hold.', text: 'A timeout leaves the outcome unknown.' },
    twice: { name: 'Expect every message twice.', text: 'Save its operation ID with the work, and give the bank a key.' },
    limit: { name: 'Limit retries, and watch the DLQ.', text: 'Alert when it grows, and fix the cause.' },
    expire: { name: 'Let every claim expire.', text: 'And trust versions, not clocks.' },
  },
};

export type EndingsText = typeof words;
export const endingsTexts = translated<EndingsText>(words);
