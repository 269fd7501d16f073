// The text of the two-worker view, in English.
import type { Ending, StepResult, WorkerStatus } from '../../../core/types/delivery.ts';
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

/** In baht, formatted. */
interface Balance {
  balance: string;
  expected: string;
}

export const words = {
  title: 'Two workers',
  setup: 'Worker A is slow, so its visibility timeout expires and worker B receives the same message. Nothing crashes.',
  kafkaSetup: 'Worker A is slow, so a rebalance gives its partition to worker B, which reads the same record. Nothing crashes.',
  decision: {
    unfixed: 'Check for the ID, pay, then save the ID',
    cause: {
      setup:
        '[worker#worker:Worker A] misses its deadline to [#ack:ack] (the [#visibilityTimeout:visibility timeout]), so [worker:worker B] gets the same message. Each checks [database:the database] for its ID before paying.',
      ask: 'Step A and B in an order that pays twice.',
      harmless: () => 'Paid once: one [#worker:worker] saved the ID before the other checked. What if the other checks sooner?',
    },
    failure: ({ balance }: Balance) => `A and B have the same message. Both check before either saves its ID, so both pay: ${balance}.`,
    question: 'What stops this [#race:race] and loses no other update?',
    result: ({ balance }: Balance) => balance,
    options: {
      recheck: {
        label: 'Check again just before paying',
        verdict: 'No change.',
        why: ({ balance }: Balance) =>
          `The gap is shorter, but both can still check before either writes: ${balance}. This is a check-then-act [#race:race].`,
      },
      total: {
        label: 'Write the new total instead',
        verdict: 'An update is lost.',
        why: ({ balance, expected }: Balance) =>
          `Repeating a total adds nothing, but A’s late write replaces the newer ${expected} with ${balance}.`,
      },
      insert: {
        label: 'Insert a unique ID, then pay',
        verdict: 'Right, but a partial fix.',
        isPartial: true,
        why: () =>
          'A [#unique:unique constraint] stops the [#race:race]. A crash right after the insert still loses the payment, unless both are in one [#transaction:transaction].',
      },
    },
  },
  completeFix: 'The complete fix adds a transaction:',
  takeaway: {
    summary:
      'A duplicate needs no crash: a slow [#worker:worker] is enough. A plain SELECT locks no row, so two workers can both pass a check; let the database decide with a [#unique:unique constraint].',
    more: 'Inside a transaction, the second INSERT waits for the first to commit, and then inserts nothing. A longer visibility timeout only makes the race rarer.',
  },
  diagram: 'Interleaving',
  systems: { database: 'Database', bank: 'Provider', queue: 'DLQ', customer: 'Customer' },
  did: {
    receive: (message: string) => `Receive ${message}`,
    duplicate: (message: string) => `The same ${message}`,
    noId: (message: string) => `No ${message} yet`,
    skip: (message: string) => `${message} exists: skip`,
    rejected: 'Rejected: skip paying',
    again: (step: string) => `${step} again`,
    write: 'Set the total',
    overwrite: (message: string) => `Late: ${message} overwrites`,
  },
  stepWorkers: 'Step the workers yourself',
  code: 'Both workers run',
  worker: (name: string) => `Worker ${name}`,
  step: (name: string) => `Step ${name}`,
  has: (message: string) => `has ${message}`,
  showWorst: 'Show the worst case',
  /** Below a worker's name. */
  status: {
    waits_for_id: 'blocked',
    waits_for_row: 'blocked',
    waits_for_offset: 'blocked',
    no_message: 'idle',
    finished: 'finished',
  } satisfies Record<Exclude<WorkerStatus, 'ready'>, string>,
  /** Why a worker cannot step. */
  cannot: {
    ready: () => 'This run has reached the simulation’s limit. Press Reset.',
    waits_for_id: (own, other) =>
      `${own} is blocked: its INSERT waits for ${other}’s uncommitted row with the same ID. Step ${other} to its commit.`,
    waits_for_row: (own, other) => `${own} is blocked: its UPDATE waits for ${other}’s row lock. Step ${other} to its commit.`,
    waits_for_offset: (own, other) => `${own} is blocked: Kafka withholds the offset until ${other}’s transaction ends.`,
    no_message: (own, other) => `${own} is idle: only a message that ${other} has received and not yet acked can be redelivered.`,
    finished: (own) => `${own} has finished.`,
  } as Record<WorkerStatus, (own: string, other: string) => string>,
  /** At the end of a step's arrow. */
  mark: {
    done: '',
    redelivered: 'duplicate',
    not_found: 'not found',
    uncommitted: 'uncommitted',
    ignored: 'ignored',
    skipped: 'skipped',
    rolled_back: 'rollback',
    failed: 'failed',
    fenced: 'fenced',
    asked: 'paused',
    held: 'held',
  } satisfies Record<StepResult, string>,
  ran: (worker: string, step: string) => `${worker} ran “${step}”.`,
  result: {
    done: '',
    redelivered: '',
    not_found: 'It found no earlier attempt, so it continues.',
    uncommitted: 'The other worker cannot see this write until the commit.',
    ignored: 'The receiver recognized a duplicate or an old version, and changed nothing.',
    skipped: 'The work is already recorded, so it skips ahead.',
    rolled_back: 'The ID already exists, so it rolls back and skips to the ack.',
    failed: 'The attempt failed.',
    fenced: 'Kafka rejected the offsets because this consumer lost its partition (fencing), so the transaction aborted.',
    asked: 'The run pauses for approval, then restarts.',
    held: 'The run is held for review.',
  } satisfies Record<StepResult, string>,
  start: 'Step A to receive the message. Step B to redeliver it.',
  challenge: 'Both workers have the same message. Step them in any order: can you find one that goes wrong?',
  outcome: (ending: string, why: string) => `${ending}. ${why}`,
  race: 'Both workers passed the check before either had recorded its work: a check-then-act race.',
  explained: {
    paid_twice: 'Nothing stopped the second worker before its side effect.',
    old_value: 'The slow worker wrote its old balance over the newer one.',
    dead_letter_twice: 'Both workers dead-lettered the message, and nothing deduplicates the DLQ.',
  } as Partial<Record<Ending, string>>,
  uniqueKey: 'The ID’s unique key lets only one transaction commit; the other rolls back. This idempotent consumer is safe in every order.',
  safe: 'Every other interleaving is safe too.',
  lucky: 'This order was safe, but another is not. Undo and try again, or show the worst case.',
  alone: 'Worker A finished before any redelivery. Undo, and step B while A still has the message.',
  assumes:
    'The model assumes READ COMMITTED isolation and a unique key on the ID, so a second INSERT waits for the first transaction. Each step is atomic, including an API call. Worker A stops after its attempt, and B takes over the queue.',
};

export type WorkersText = Shape<typeof words>;
export const workersTexts = translated<WorkersText>(words);
