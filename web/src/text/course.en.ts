// The chapter introductions and recaps, the production checklist and the glossary, in English.
export const words = {
  contents: 'All chapters',
  inChapter: 'In this chapter',
  start: (chapter: number) => `Start chapter ${chapter}`,
  open: (page: string) => `Start: ${page}`,
  introSummary: 'The problem that this chapter solves.',
  recapSummary: 'Key points, terms and your exercise results.',
  exercises: 'Exercises',
  keyPoints: 'Key points',
  keyTerms: 'Key terms',
  chapters: {
    dlq: {
      intro:
        'A payment message fails three times and moves to the dead-letter queue (DLQ). Sending it back, a redrive, takes one click, but may charge the customer twice. In this chapter you learn what to check first, and when to hold the message instead.',
      recap: [
        'Retries fix transient failures. Limit them, and move a message that keeps failing to a DLQ.',
        'Redrive only with an approval and a fixed cause, within the TTL and the redrive budget. Keep the operation ID and the body unchanged.',
        'A timeout does not mean that nothing happened. If the side effect is unknown, hold the message and check the downstream system.',
        'Conditions can change while a redriven message waits, so the consumer checks again before it acts.',
      ],
    },
    idempotency: {
      intro:
        'A consumer does two things with a message: it processes it, and it acknowledges it to the broker. It can crash between the two. In this chapter you cause that crash, see a payment get lost or duplicated, and build a consumer that survives it.',
      recap: [
        'Ack before processing, and a crash loses the message: at-most-once delivery.',
        'Ack after processing, and a crash duplicates the work: at-least-once delivery.',
        'An idempotent consumer records the idempotency key in the same transaction as the work, and skips duplicates.',
        'Your transaction does not cover an external API. Send it the same idempotency key on every attempt.',
      ],
    },
    streams: {
      intro:
        'Production has thousands of messages, several replicas and clocks that disagree. In this chapter you first keep a stream moving despite poison messages and retry storms. Then you make cron jobs, timers and long workflows recover from a crash without repeating a side effect.',
      recap: [
        'A poison message blocks its partition. Limit retries, use backoff with jitter, and rate-limit a bulk redrive.',
        'Alert on consumer lag in time, not just in messages. More consumers do not fix a hot partition.',
        'Leader election and leases let another worker take over, but a job can still run twice. Make it idempotent.',
        'With clock skew, last write wins can discard the newer write. Use a version check or a database sequence.',
        'Durable execution resumes a workflow after a crash. Its steps still need idempotency keys.',
      ],
    },
  },
  checklist: {
    lead: 'This is the end of the course. Now apply it: note how your own system meets each item, and take the list to your design review. Your answers are stored in this browser.',
    summary: 'Ten things to confirm in your own system before you ship.',
    rows: {
      choice: 'We chose a queue or a log based on whether we need several consumer groups or replay.',
      idempotent: 'Every consumer is idempotent and records the IDs it has processed.',
      dead: 'The DLQ has an owner, a redrive runbook and an alert when it is not empty.',
      retry: 'Retries are limited, use backoff with jitter, and do not block a partition.',
      lag: 'Consumer lag is measured in time and has an alert.',
      partitions: 'The partition count leaves room to grow, and no partition key is known to be hot.',
      age: 'Consumers check for expired messages, and we have listed which must never be dropped.',
      periodic: 'Every periodic job is idempotent and has a leader or lock, jitter and an overlap policy.',
      alignment: 'No crontab starts several jobs together at :00.',
      timestamps: 'Correctness never depends on last write wins.',
    },
    answer: 'Your answer',
    review: 'Review',
    notSaved:
      'Your answers could not be saved because browser storage is full or blocked. Download or copy them before you leave this page.',
    answered: (count: number, total: number) => `${count} of ${total} answered`,
    copy: 'Copy as Markdown',
    download: 'Download Markdown',
    copied: 'Copied.',
    notCopied: 'Copying is blocked. Download the file instead.',
  },
  glossary: { title: 'Glossary', lead: 'The terms of the course in English and Thai. Select a term to see it in a lab.' },
  terms: {
    dlq: { name: 'Dead-letter queue (DLQ)', definition: 'A separate queue that quarantines messages that have used up their attempts.' },
    redrive: { name: 'Redrive', definition: 'Sending a message from the DLQ back to a queue, to be processed again.' },
    consumer: { name: 'Consumer', definition: 'The program that receives messages and processes them.' },
    gate: { name: 'Gate', definition: 'This course’s name for a precondition of a redrive. Final gates repeat the check at consume.' },
    hold: { name: 'Hold', definition: 'The decision to leave a message in the DLQ while you investigate.' },
    effect: {
      name: 'Side effect',
      definition: 'A change outside the consumer, such as a charge or an email. After a timeout, you do not know whether it happened.',
    },
    ttl: { name: 'Time to live (TTL)', definition: 'The age at which a message expires and should no longer be processed.' },
    toctou: {
      name: 'Time-of-check to time-of-use (TOCTOU)',
      definition: 'A race in which a condition changes between checking it and acting on the result.',
    },
    checker: {
      name: 'Model checker',
      definition:
        'A program that explores every reachable state of a model, within set bounds, and reports a counterexample if a safety rule can be broken.',
    },
    ack: {
      name: 'Acknowledgement (ack)',
      definition: 'The consumer’s signal that the broker need not deliver a message again. In Kafka, an offset commit.',
    },
    atMostOnce: { name: 'At-most-once delivery', definition: 'Ack first, then process. A crash in between loses the message.' },
    atLeastOnce: {
      name: 'At-least-once delivery',
      definition: 'Process first, then ack. After a crash in between, the message is processed twice.',
    },
    idempotent: {
      name: 'Idempotent consumer',
      definition: 'A consumer whose result is the same whether a message arrives once or many times.',
    },
    idempotencyKey: {
      name: 'Idempotency key',
      definition: 'An ID that stays the same on every attempt of an operation, so that the receiver can skip duplicates.',
    },
    log: {
      name: 'Log and offset',
      definition:
        'A log keeps messages after they are read. Each consumer group tracks its own position, the offset, and can rewind it to replay.',
    },
    partition: { name: 'Partition', definition: 'An ordered part of a log. Within a consumer group, one consumer reads it at a time.' },
    poison: { name: 'Poison message', definition: 'A message that fails on every attempt, so retrying does not help.' },
    blocking: {
      name: 'Head-of-line blocking',
      definition: 'One stuck message delays every message behind it in an ordered queue or partition.',
    },
    backoff: {
      name: 'Backoff with jitter',
      definition: 'Waiting longer after each failure, by a randomized amount, so that retries do not arrive together as a retry storm.',
    },
    lag: { name: 'Consumer lag', definition: 'How far a consumer is behind the producer, in messages or in time.' },
    hot: {
      name: 'Hot partition',
      definition: 'A partition that gets far more traffic than the others, usually because one partition key dominates.',
    },
    retention: { name: 'Retention', definition: 'How long the broker keeps a message. After that it is deleted, even if unread.' },
    leader: {
      name: 'Leader election',
      definition: 'Choosing one replica to run a job. A paused leader may resume after it has been replaced.',
    },
    lease: {
      name: 'Lease',
      definition: 'A claim that expires, so that another worker can take over after a crash. The SQS visibility timeout works this way.',
    },
    skew: { name: 'Clock skew', definition: 'The difference between two machines’ clocks at the same instant.' },
    lww: {
      name: 'Last write wins (LWW)',
      definition: 'Resolving a conflict by keeping the highest timestamp. With clock skew, this can discard the newer write.',
    },
    durable: {
      name: 'Durable execution',
      definition: 'Recording each step’s result, so that a workflow resumes from its history after a crash.',
    },
    saga: { name: 'Compensation (saga)', definition: 'Steps that reverse completed work when a later step fails permanently.' },
  },
};
