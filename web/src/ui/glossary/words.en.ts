// The glossary in English, in teaching order. A definition has one or two sentences, and uses no term that comes after it.
import { translated } from '../text/language.ts';

export const words = {
  consumer: { name: 'Consumer', definition: 'The program that takes messages from a queue and does the work. It is not the customer.' },
  producer: { name: 'Producer', definition: 'The program that creates a message and puts it in a queue.' },
  broker: { name: 'Broker', definition: 'The server that keeps the queues, and hands each message to a consumer.' },
  sqs: { name: 'SQS', definition: 'Amazon’s queue service, a widely used broker.' },
  schema: { name: 'Schema', definition: 'The format of a message’s data. Its versions are numbered, such as v1 and v2.' },
  hash: { name: 'Hash', definition: 'A short fingerprint of data, such as SHA-256. It changes if even one byte does.' },
  dlq: {
    name: 'Dead-letter queue (DLQ)',
    definition: 'A separate queue for messages that have failed every attempt. They wait there (QUARANTINED) for a person to decide.',
  },
  redrive: {
    name: 'Redrive',
    definition: 'Sending a message from the DLQ back to its consumer. In this course, each message gets one redrive.',
  },
  gate: {
    name: 'Gate',
    definition:
      'One of the eight checks before a redrive; a message that fails one is HELD. Five final gates check again just before the work.',
  },
  hold: { name: 'Hold', definition: 'The decision to leave a message in the DLQ while you investigate.' },
  effect: {
    name: 'Side effect',
    definition: 'A lasting change that the consumer makes, such as a charge, an email or a database write. It must not happen twice.',
  },
  operationId: {
    name: 'Operation ID',
    definition:
      'The ID that the producer gives one piece of work, such as refund r1. Unlike the broker’s message ID, it stays the same when the work is sent again.',
  },
  idempotencyKey: {
    name: 'Idempotency key',
    definition:
      'An ID that is sent with every attempt of one operation. While the receiver remembers it, a repeat has no further effect, and gets the first response again.',
  },
  ttl: { name: 'Time to live (TTL)', definition: 'The age at which a message expires and should no longer be processed.' },
  onCall: { name: 'On-call', definition: 'The engineer whose turn it is to respond when the system fails.' },
  alert: { name: 'Alert', definition: 'An automatic warning to the on-call engineer that something is wrong.' },
  incident: { name: 'Incident', definition: 'A failure of a live system that affects customers, from its alert until it is resolved.' },
  appLog: { name: 'Log (of a program)', definition: 'The lines that a program writes about what it is doing.' },
  deploy: { name: 'Deploy', definition: 'Putting a new version of a program into use.' },
  deployRollback: { name: 'Rollback (of a deploy)', definition: 'Going back to the version that ran before a deploy.' },
  canary: { name: 'Canary', definition: 'A small first batch, sent to see whether the rest is safe. It runs for real.' },
  archive: { name: 'Archive', definition: 'Removing a message from the DLQ for good, and keeping a copy.' },
  reconciliation: {
    name: 'Reconciliation',
    definition: 'Comparing your records with the other system’s, by operation ID, to find out which side effects really happened.',
  },
  race: { name: 'Race condition', definition: 'A bug whose result depends on which of two programs acts first.' },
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
  agent: {
    name: 'AI agent',
    definition: 'A program in which a language model decides which functions (tools) to call, such as one that pays a refund.',
  },
  toolCall: { name: 'Tool call', definition: 'An AI agent’s request to run one of its tools, with the arguments that the model wrote.' },
  transaction: { name: 'Transaction', definition: 'Several database writes that take effect together, or not at all.' },
  commit: { name: 'Commit', definition: 'Making a transaction’s writes permanent.' },
  rollback: { name: 'Rollback (of a transaction)', definition: 'Undoing the writes of a transaction that did not commit.' },
  handler: { name: 'Handler', definition: 'The function that a consumer runs for each message.' },
  ack: {
    name: 'Acknowledgement (ack)',
    definition: 'The consumer’s signal that it is done with a message. Without it, the broker delivers the message again.',
  },
  atMostOnce: { name: 'At-most-once delivery', definition: 'Ack first, then process. A crash in between loses the message.' },
  atLeastOnce: {
    name: 'At-least-once delivery',
    definition: 'Process first, then ack. After a crash in between, the message is processed twice.',
  },
  idempotent: {
    name: 'Idempotent consumer',
    definition:
      'Work is idempotent if doing it twice has the same result as doing it once. An idempotent consumer can safely receive a message again.',
  },
  worker: { name: 'Worker', definition: 'One running copy of a consumer. Several workers can share a queue.' },
  visibilityTimeout: {
    name: 'Visibility timeout',
    definition: 'How long the broker waits for an ack before it gives the message to another worker.',
  },
  unique: { name: 'Unique constraint', definition: 'A database rule that rejects a second row with the same value.' },
  dedupTable: {
    name: 'Deduplication table',
    definition:
      'A table of processed operation IDs under a unique constraint, also called an inbox. It grows with every message, so old rows must be deleted.',
  },
  event: { name: 'Event', definition: 'A message that says that something has happened, such as “an order was saved”.' },
  publish: { name: 'Publish', definition: 'Sending a message to the broker.' },
  dualWrite: {
    name: 'Dual write',
    definition: 'Writing to two systems, one after the other. A crash in between leaves only one of them changed.',
  },
  outbox: {
    name: 'Transactional outbox',
    definition:
      'A table to which a service writes its outgoing events, in the same transaction as its data, so that both are committed or neither is.',
  },
  relay: { name: 'Message relay', definition: 'The program that reads an outbox, and publishes its events.' },
  publisherConfirm: {
    name: 'Publisher confirm',
    definition:
      'The broker’s reply that it has accepted a published message. Without it, the publisher cannot know that the message arrived.',
  },
  upsert: {
    name: 'Upsert',
    definition:
      'Inserting a row, or updating it if its key exists. Repeating the latest write changes nothing, but a late duplicate restores an old value.',
  },
  versionGuard: {
    name: 'Version guard',
    definition: 'A condition that applies a write only if its version is newer than the stored one, so that late duplicates are ignored.',
  },
  log: {
    name: 'Log (of messages)',
    definition: 'A list that keeps messages after they are read, so that they can be read again. It is not a program’s log.',
  },
  offset: { name: 'Offset', definition: 'The position up to which a service’s consumers (a consumer group) have read a log.' },
  retention: { name: 'Retention', definition: 'How long the broker keeps a message. After that it is deleted, even if unread.' },
  kafka: { name: 'Kafka', definition: 'A widely used broker that keeps its messages in logs, called topics.' },
  partition: {
    name: 'Partition',
    definition:
      'An ordered part of a log, which one consumer of a group reads at a time. A message’s partition key decides which part it goes to.',
  },
  hot: {
    name: 'Hot partition',
    definition: 'A partition that gets far more traffic than the others, usually from one busy partition key: a hot key.',
  },
  poison: { name: 'Poison message', definition: 'A message that fails on every attempt, so retrying does not help.' },
  blocking: {
    name: 'Head-of-line blocking',
    definition: 'One stuck message delays every message behind it in an ordered queue or partition.',
  },
  rateLimit: { name: 'Rate limit', definition: 'The most requests that a service accepts in a given time. It refuses the rest.' },
  backoff: { name: 'Exponential backoff', definition: 'Waiting longer after each failure, often twice as long.' },
  jitter: { name: 'Jitter', definition: 'Randomizing each wait, so that retries do not arrive together as a retry storm.' },
  lag: { name: 'Consumer lag', definition: 'How far a consumer is behind the producer, in messages or in time.' },
  ledger: { name: 'Ledger', definition: 'The accounting record of all money that has moved.' },
  kafkaTransaction: {
    name: 'Kafka transaction',
    definition: 'Saves what a worker writes to Kafka together with its new offset, or cancels (aborts) both.',
  },
  exactlyOnce: {
    name: 'Exactly-once semantics',
    definition:
      'A guarantee that each message’s result is committed once within one system, such as Kafka. The handler can still run again, and external calls are not covered.',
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
  replica: { name: 'Replica', definition: 'One of several copies of a program, which run on different machines in case one fails.' },
  lease: {
    name: 'Lease',
    definition: 'A lock that expires, so that another worker can take over after a crash. A visibility timeout works this way.',
  },
  leader: { name: 'Leader election', definition: 'Choosing one replica, the leader, to run a job.' },
  fencing: {
    name: 'Fencing token',
    definition:
      'A number that grows with each new leader and goes with every write, so that storage can reject a replaced leader. It does not stop the new leader from repeating work.',
  },
  poll: { name: 'Poll', definition: 'Asking again and again whether there is new work.' },
  skew: { name: 'Clock skew', definition: 'The difference between two machines’ clocks at the same instant.' },
  lww: {
    name: 'Last write wins (LWW)',
    definition: 'Resolving a conflict by keeping the highest timestamp. With clock skew, this can discard the newer write.',
  },
  optimistic: {
    name: 'Optimistic locking',
    definition: 'Writing only if the value has not changed since you read it, also called compare-and-set.',
  },
  workflow: { name: 'Workflow', definition: 'A job with several steps in a fixed order, such as approving and then paying a loan.' },
  checkpoint: { name: 'Checkpoint', definition: 'A saved record of the steps that a run has finished.' },
  durable: {
    name: 'Durable execution',
    definition: 'Recording each step’s result, so that a workflow resumes from its history after a crash.',
  },
  saga: { name: 'Compensation (saga)', definition: 'Steps that reverse completed work when a later step fails permanently.' },
};

export type Glossary = typeof words;
export type Term = keyof Glossary;
export const glossaryTexts = translated<Glossary>(words);
