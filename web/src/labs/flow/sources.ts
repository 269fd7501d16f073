// The vendor's page for each "In real systems" entry of each scenario.
import type { Scene } from '../../core/types/flow.ts';
import type { Sources } from '../../ui/shell/takeaway.ts';

const aws = (path: string) => ({ url: `https://docs.aws.amazon.com/AWSSimpleQueueService/latest/${path}` });
const sqs = (page: string) => aws(`SQSDeveloperGuide/${page}`);
const kafka = (path: string) => ({ url: `https://kafka.apache.org/42/${path}`, version: '4.2' });
const rabbit = (path: string) => ({ url: `https://www.rabbitmq.com/docs/4.2/${path}`, version: '4.2' });

const sqsMetrics = sqs('sqs-available-cloudwatch-metrics.html#sqs-metrics');
const sqsGroups = sqs('FIFO-queues-understanding-logic.html');
const queueMetrics = rabbit('monitoring#queue-metrics');
const operations = (anchor: string) => kafka(`operations/basic-kafka-operations/#${anchor}`);

export const sources: Record<Scene, Sources> = {
  poison: {
    SQS: sqs('sqs-dead-letter-queues.html'),
    Kafka: kafka('kafka-connect/user-guide/#error-reporting-in-connect'),
    RabbitMQ: { url: 'https://www.rabbitmq.com/docs/quorum-queues#poison-message-handling', version: '4.3' },
  },
  'second-reader': {
    SQS: sqs('sqs-basic-architecture.html#sqs-message-lifecycle'),
    Kafka: kafka('configuration/consumer-configs/#consumerconfigs_auto.offset.reset'),
    RabbitMQ: rabbit('streams#consuming'),
  },
  replay: {
    Kafka: operations('managing-consumer-groups'),
    RabbitMQ: rabbit('streams#consuming'),
    PostgreSQL: { url: 'https://www.postgresql.org/docs/17/sql-insert.html#SQL-ON-CONFLICT', version: '17' },
  },
  'idle-consumers': { Kafka: kafka('design/design/#the-share-consumer'), SQS: sqsGroups },
  guarantees: {
    SQS: sqs('sqs-visibility-timeout.html'),
    Kafka: kafka('design/design/#message-delivery-semantics'),
    RabbitMQ: rabbit('confirms#acknowledgement-modes'),
  },
  'retry-storm': {
    SQS: aws('APIReference/API_ChangeMessageVisibility.html'),
    Kafka: kafka('javadoc/org/apache/kafka/clients/consumer/KafkaConsumer.html#pause(java.util.Collection)'),
  },
  'lag-in-time': { SQS: sqsMetrics, Kafka: operations('checking-consumer-position'), RabbitMQ: queueMetrics },
  'lag-alert': { SQS: sqsMetrics, RabbitMQ: rabbit('man/rabbitmqctl.8#head_message_timestamp') },
  'hot-key': {
    Kafka: kafka('design/design/#load-balancing'),
    SQS: sqsGroups,
    RabbitMQ: {
      url: 'https://github.com/rabbitmq/rabbitmq-server/blob/main/deps/rabbitmq_consistent_hash_exchange/README.md',
      version: '4.2',
    },
  },
  'more-partitions': { Kafka: operations('modifying-topics') },
  retention: {
    SQS: sqs('sqs-configure-queue-parameters.html'),
    Kafka: kafka('configuration/topic-configs/#topicconfigs_retention.ms'),
    RabbitMQ: rabbit('streams#retention'),
  },
  'useful-age': {
    Kafka: kafka('design/design/#the-share-consumer'),
    RabbitMQ: rabbit('ttl#per-message-ttl-in-publishers'),
    SQS: sqs('sqs-configure-dead-letter-queue-redrive.html'),
  },
  drain: { Kafka: operations('adding-and-removing-topics'), RabbitMQ: rabbit('streams#super-streams') },
  'run-book': { SQS: sqsMetrics, RabbitMQ: queueMetrics },
  redrive: { SQS: aws('APIReference/API_StartMessageMoveTask.html'), Kafka: operations('setting-quotas') },
};

/** The article that a scenario's note links to. */
export const articles: Partial<Record<Scene, string>> = {
  'second-reader': 'https://doordash.engineering/2020/09/03/eliminating-task-processing-outages-with-kafka/',
};
