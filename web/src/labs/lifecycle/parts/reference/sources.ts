// The vendor's page for each entry of the main lab's "In real systems".
export const sources = {
  SQS: {
    url: 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-dead-letter-queues.html',
  },
  RabbitMQ: { url: 'https://www.rabbitmq.com/docs/quorum-queues#poison-message-handling', version: '4.3' },
  Kafka: { url: 'https://kafka.apache.org/44/kafka-connect/user-guide/#error-reporting-in-connect', version: '4.4' },
  'Kafka Streams': { url: 'https://kafka.apache.org/42/streams/upgrade-guide/#streams-api-changes-in-420', version: '4.2' },
  'Kafka share groups': { url: 'https://kafka.apache.org/44/getting-started/upgrade/#notable-changes-in-440', version: '4.4' },
};
