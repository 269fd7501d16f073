// The vendor's page for each "In real systems" entry of the 3D view.

export const sources = {
  SQS: {
    url: 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-configure-dead-letter-queue-redrive.html#sqs-configure-dead-letter-queue-redrive-console',
  },
  RabbitMQ: { url: 'https://www.rabbitmq.com/docs/4.2/ttl#per-queue-message-ttl', version: '4.2' },
  PostgreSQL: { url: 'https://www.postgresql.org/docs/18/transaction-iso.html#XACT-READ-COMMITTED', version: '18' },
};
