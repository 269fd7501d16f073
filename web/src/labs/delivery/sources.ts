// The vendors' pages behind the takeaways of the delivery lab.
import type { Sources } from '../../ui/shell/takeaway.ts';

const SQS_GUIDE = 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide';

export const consumerSources: Sources = {
  SQS: { url: `${SQS_GUIDE}/sqs-visibility-timeout.html` },
  Kafka: { url: 'https://kafka.apache.org/42/design/design/#message-delivery-semantics', version: '4.2' },
  RabbitMQ: { url: 'https://www.rabbitmq.com/docs/confirms#acknowledgement-modes', version: '4.2' },
  PostgreSQL: { url: 'https://www.postgresql.org/docs/15/sql-insert.html#SQL-ON-CONFLICT', version: '15' },
};

export const agentSources: Sources = {
  Stripe: { url: 'https://docs.stripe.com/api/idempotent_requests', version: 'API v1' },
  SQS: { url: `${SQS_GUIDE}/using-messagededuplicationid-property.html` },
  PostgreSQL: { url: 'https://www.postgresql.org/docs/15/ddl-constraints.html#DDL-CONSTRAINTS-UNIQUE-CONSTRAINTS', version: '15' },
};
