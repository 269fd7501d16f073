// The production checklist and the glossary, in English.
export const words = {
  contents: 'All chapters',
  checklist: {
    title: 'Production checklist',
    lead: 'Note how your own system meets each item, and take the list to your design review. Your answers are stored in this browser.',
    rows: {
      choice: 'We chose a queue or a log based on whether we need several consumer groups or replay.',
      idempotent: 'Every consumer is idempotent, even when two workers get the same message at once.',
      outbox: 'An event that must match a database write is published through an outbox, with a stable ID and a publisher confirm.',
      exactlyOnce: 'We know what our exactly-once setting covers. Every external call has an idempotency key or is reconciled.',
      upsert: 'Upserts have a version guard, and deduplication records outlive the latest possible redelivery or redrive.',
      rebalance: 'Offsets are committed after processing, and it is safe for a rebalance to repeat a batch.',
      dead: 'The DLQ has an owner, a redrive runbook and an alert when it grows.',
      retry: 'Retries are limited, use backoff with jitter, and do not block a partition.',
      lag: 'Consumer lag is measured in time and has an alert.',
      partitions: 'The partition count leaves room to grow, and no partition key is known to be hot.',
      age: 'Consumers check for expired messages, and we have listed which must never be dropped.',
      periodic: 'Every periodic job is idempotent and has a leader or lock, jitter and an overrun policy.',
      alignment: 'No crontab starts several jobs together at :00.',
      timestamps: 'Correctness never depends on last write wins.',
    },
    groups: { choice: 'Delivery and duplicates', dead: 'Failures and backlog', periodic: 'Schedules and clocks' },
    example: 'Example:',
    examples: {
      choice: 'Kafka, because billing replays orders',
      idempotent: 'unique event ID (set by the producer, not the broker’s message ID)',
      outbox: 'outbox table and a polling relay',
      exactlyOnce: 'the refund ID is the bank’s idempotency key (an order can have several refunds)',
      upsert: 'IDs kept for 30 days; the DLQ keeps 14',
      rebalance: 'commit after each batch; handlers deduplicate',
      dead: 'owned by payments; alert on each new dead letter',
      retry: 'five attempts, then the DLQ',
      lag: 'alert when a message waits five minutes',
      partitions: '24 partitions, keyed by order ID',
      age: 'OTPs expire; ledger events never do',
      periodic: 'one run per date; skip if still running',
      alignment: 'start minutes are spread over the hour',
      timestamps: 'updates check a version column',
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
  glossary: { title: 'Glossary', lead: 'The terms of the course, in the order that you meet them. Select a term to see it in a lab.' },
  terms: {
    dlq: { name: 'Dead-letter queue (DLQ)', definition: 'A separate queue that quarantines messages that have used up their attempts.' },
    redrive: { name: 'Redrive', definition: 'Sending a message from the DLQ back to a queue, to be processed again.' },
    consumer: { name: 'Consumer', definition: 'The program that receives messages and processes them.' },
    gate: {
      name: 'Gate',
      definition:
        'This course’s name for a precondition of a redrive. Final gates repeat the check at consume. Gate 8 limits redrives with a budget.',
    },
    hold: { name: 'Hold', definition: 'The decision to leave a message in the DLQ while you investigate.' },
    effect: {
      name: 'Side effect',
      definition: 'A change outside the consumer, such as a charge or an email. After a timeout, you do not know whether it happened.',
    },
    reconciliation: {
      name: 'Reconciliation',
      definition: 'Comparing your records with the downstream system’s, by operation ID, to find out which side effects really happened.',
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
    invariant: { name: 'Invariant', definition: 'A rule that must hold in every state, such as “no refund is paid twice”.' },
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
    outbox: {
      name: 'Transactional outbox',
      definition:
        'A table to which a service writes its outgoing events, in the same transaction as its data, so that both are committed or neither is.',
    },
    relay: {
      name: 'Message relay',
      definition:
        'The process that publishes an outbox’s events. A polling publisher queries the table; log tailing reads the database’s transaction log. Both can publish an event twice.',
    },
    publisherConfirm: {
      name: 'Publisher confirm',
      definition:
        'The broker’s reply that it has accepted a published message. Without it, the publisher cannot know that the message arrived.',
    },
    dedupTable: {
      name: 'Deduplication table',
      definition:
        'A table of processed event IDs under a unique constraint, also called an inbox. It grows with every message, so old rows must be deleted.',
    },
    upsert: {
      name: 'Upsert',
      definition:
        'Inserting a row, or updating it if its business ID exists. Repeating the latest write changes nothing, but a late duplicate restores an old value.',
    },
    versionGuard: {
      name: 'Version guard',
      definition: 'A condition that applies a write only if its version is newer than the stored one, so that late duplicates are ignored.',
    },
    log: {
      name: 'Log and offset',
      definition:
        'A log keeps messages after they are read. Each consumer group tracks its own position, the offset, and can rewind it to replay.',
    },
    partition: { name: 'Partition', definition: 'An ordered part of a log. Within a consumer group, one consumer reads it at a time.' },
    hot: {
      name: 'Hot partition',
      definition: 'A partition that gets far more traffic than the others, usually because one partition key dominates.',
    },
    retention: { name: 'Retention', definition: 'How long the broker keeps a message. After that it is deleted, even if unread.' },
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
    exactlyOnce: {
      name: 'Exactly-once semantics',
      definition:
        'A guarantee that each message’s result is committed once within one system, such as Kafka. The handler can still run again, and external calls are not covered.',
    },
    kafkaTransaction: {
      name: 'Kafka transaction',
      definition:
        'Commits output records and input offsets together or not at all. Consumers with isolation.level=read_committed skip aborted records.',
    },
    effectivelyOnce: {
      name: 'Effectively-once',
      definition: 'At-least-once delivery plus idempotent processing: a message can arrive several times, but takes effect once.',
    },
    offsetCommit: {
      name: 'Offset commit',
      definition:
        'Saving a consumer group’s position in a partition. Messages processed since the last commit are delivered again after a crash.',
    },
    rebalance: {
      name: 'Rebalance',
      definition: 'Reassigning partitions when a consumer joins or leaves its group. The new owner starts at the last committed offset.',
    },
    leader: {
      name: 'Leader election',
      definition: 'Choosing one replica to run a job. A paused leader may resume after it has been replaced.',
    },
    fencing: {
      name: 'Fencing token',
      definition:
        'A number that grows with each new leader and goes with every write, so that storage can reject a replaced leader. It does not stop the new leader from repeating work.',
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
