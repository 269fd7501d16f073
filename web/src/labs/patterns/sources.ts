// The vendors' pages behind each pattern's "In real systems".
import type { PatternName } from '../../core/types/patterns.ts';
import type { Source, Sources } from '../../ui/shell/takeaway.ts';

const kafka = (path: string): Source => ({ url: `https://kafka.apache.org/42/${path}`, version: '4.2' });

const SQS: Source = {
  url: 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/FIFO-key-terms.html',
};

const Stripe: Source = { url: 'https://docs.stripe.com/api/idempotent_requests', version: 'API v1' };

export const sources: Record<PatternName, Sources> = {
  outbox: {
    Debezium: { url: 'https://debezium.io/documentation/reference/stable/transformations/outbox-event-router.html', version: '3.x' },
    SQS,
  },
  upsert: { PostgreSQL: { url: 'https://www.postgresql.org/docs/15/sql-insert.html#SQL-ON-CONFLICT', version: '15' }, Stripe },
  'exactly-once': { Kafka: kafka('design/design/#using-transactions'), SQS, Stripe },
  rebalance: { Kafka: kafka('configuration/consumer-configs/#consumerconfigs_max.poll.interval.ms') },
};
