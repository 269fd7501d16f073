// What each messaging pattern teaches, in English.
import type { PatternName } from '../../../core/types/patterns.ts';
import type { Takeaway } from '../../../ui/shell/takeaway.ts';

export interface Lesson {
  title: string;
  /** A pattern with a decision sets its scene there. */
  setup?: string;
  takeaway: Takeaway;
  limits: string;
}

/** The stages follow those in `crates/labs/patterns/src/models`. */
export interface GuideWords {
  /** Asked before the first rebalance. */
  question: string;
  /** Each stage's name, what its run showed, and the label of the button that leads to the next. */
  stages: { title: string; result: string; next?: string }[];
}

export const lessons: Record<PatternName, Lesson> = {
  outbox: {
    title: 'The dual-write problem',
    takeaway: {
      summary:
        'An [#outbox:outbox] saves the [#event:event] in the same [#transaction:transaction] as the data, and gives it a stable ID. A [#relay:relay] [#publish:publishes] it at least once, so the [#consumer:consumer] must be [#idempotent:idempotent].',
      more: 'A relay either polls the table (a polling publisher) or reads the database’s log (log tailing). Both can crash before they record their progress. A second publish gets a new broker ID but keeps its outbox ID, so deduplicate by the outbox ID.',
      systems: {
        Debezium: 'The outbox event router is a log-tailing relay. It puts the row’s id in a header, for deduplication.',
        SQS: 'A FIFO queue drops a repeated MessageDeduplicationId, but only within 5 minutes.',
      },
    },
    limits: 'The client does not retry its request, and the consumer does not crash.',
  },
  upsert: {
    title: 'An old message arrives late',
    takeaway: {
      summary:
        'After a retry or a [#redrive:redrive], an old message can arrive late for the first time, and no table of IDs stops it. If each message carries the whole new state, write it only when its version is newer.',
      more: 'A deduplication table stops duplicates of any write, including “add ฿100”, but it grows, and a pruned ID protects nothing. Neither a table nor a version guard covers an external call: that needs an idempotency key that the provider honors.',
      systems: {
        PostgreSQL:
          'INSERT INTO t … ON CONFLICT (id) DO UPDATE … WHERE t.version < EXCLUDED.version updates the row only if the message is newer.',
        Stripe: 'An idempotency key may be removed once it is 24 hours old, so it does not cover a much later duplicate.',
      },
    },
    limits: 'One consumer handles the updates, one at a time.',
  },
  'exactly-once': {
    title: 'What exactly-once covers',
    takeaway: {
      summary:
        'A [#kafkaTransaction:Kafka transaction] [#commit:commits] output records and input [#offset:offsets] together, so [#exactlyOnce:exactly-once] holds from topic to topic, for [#consumer:consumers] that use read_committed. The code still runs again after a crash, and so does every call outside [#kafka:Kafka].',
      more: 'End to end, the honest promise is effectively-once: at-least-once delivery plus idempotent processing.',
      systems: {
        Kafka:
          'Give the producer a transactional.id, and commit offsets with sendOffsetsToTransaction, not auto-commit. Set isolation.level=read_committed on consumers: the Java client reads aborted records by default. Clients built on librdkafka default to read_committed.',
        SQS: 'FIFO deduplication drops repeated sends for 5 minutes. It does not cover what a consumer does.',
        Stripe: 'A retry with the same Idempotency-Key and the same parameters returns the first result.',
      },
    },
    limits: 'The bank still has the idempotency key when the worker restarts.',
  },
  rebalance: {
    title: 'Rebalances and offset commits',
    setup:
      'Kafka holds six top-ups, records 0 to 5. In a rebalance, Consumer B takes over from Consumer A at the committed offset: the next record to read.',
    takeaway: {
      summary:
        'A rebalance resumes a partition at its committed offset, so everything processed since the last commit is delivered again, without any crash. Committing first loses records instead. Commit after processing, and make the handler idempotent. Committing when a partition is revoked helps in a planned rebalance, but not once the consumer has missed its deadline.',
      systems: {
        Kafka: 'A consumer that does not poll within max.poll.interval.ms (5 minutes by default) loses its partitions.',
      },
    },
    limits: 'The old consumer stops at once. A real one can keep running beside the new one.',
  },
};

export const rebalanceGuide: GuideWords = {
  question:
    'Consumer A has processed records 0, 1 and 2, and is about to commit “next to read is 3”. What if a rebalance comes before that commit?',
  stages: [
    {
      title: 'Commit after each batch',
      result:
        'Consumer A processed 0, 1 and 2 but had not committed. Kafka still said “next to read is 0”, so Consumer B processed them again.',
      next: 'Commit after each record',
    },
    {
      title: 'Commit after each record',
      result:
        'Each commit stores the record’s offset + 1. The rebalance came before record 2’s commit, so that one is still processed twice.',
      next: 'Make the handler idempotent',
    },
    {
      title: 'With an idempotent handler',
      result:
        'A rebalance redelivers uncommitted records. An idempotent handler saves each ID in the top-up’s transaction, so Consumer B skips them.',
    },
  ],
};
