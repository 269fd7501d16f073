// What each scene teaches, in English.
import type { Lessons } from '../lessons.ts';

export const lessons: Lessons = {
  poison: {
    title: 'Poison messages and head-of-line blocking',
    setup: 'A poison message fails on every attempt, so retrying it blocks the messages behind it in its partition.',
    worlds: ['Unlimited retries', 'Retry queue + DLQ'],
    summary:
      'Retrying a [#poison:poison message] in place without a limit blocks its whole [#partition:partition]: [#blocking:head-of-line blocking]. Retry from a separate delay queue with growing waits ([#backoff:backoff]), and move the message to a [#dlq:dead-letter queue (DLQ)] after a limit, here 5 retries. The trade-off: later messages can overtake a message that is retried, so they finish out of order. The other usual rule is 5 retries in place, and then the DLQ. That keeps the order, but the partition waits.',
    systems: {
      SQS: 'A RedrivePolicy moves a message to the DLQ after maxReceiveCount receives. Head-of-line blocking occurs only within a FIFO message group, not in standard queues.',
      Kafka:
        'In a consumer group, your code writes to retry and dead-letter topics. A Kafka Connect sink needs both errors.deadletterqueue.topic.name and errors.tolerance=all to move past a bad record and keep it.',
      RabbitMQ:
        'A quorum queue’s delivery-limit caps the attempts. Set a dead-letter exchange too, or the message is deleted. Requeue with basic.reject: since 4.3, basic.nack does not count toward the limit.',
    },
    note: {
      title: 'Record your design',
      text: 'Moving a message to the DLQ and committing its offset are two writes, and a crash can come between them. Which design do you use: a confirmed DLQ write before the commit, deduplicated by event ID; a DLQ table updated in the same database transaction as the offset; or a Kafka transaction? Write the choice and the reason in your design doc. Committing first can lose the message.',
    },
  },
  'second-reader': {
    title: 'Queue vs. log',
    setup: 'Billing reads every message. Analytics subscribes one minute late and needs the earlier ones.',
    worlds: ['Queue', 'Log'],
    summary:
      'A queue deletes a message once it is acknowledged. A [#log:log], such as a [#kafka:Kafka] topic, retains it, and each service’s [#consumer:consumers] (a [#offset:consumer group]) track their own offset. Use a queue for tasks, and a log for [#event:events] that several services read or replay.',
    systems: {
      SQS: 'A queue: after DeleteMessage, no other service can read the message. Each service needs its own queue, created before the messages are sent.',
      Kafka:
        'A log: give the new service its own group.id, and set auto.offset.reset=earliest before it first starts. The default, latest, skips the earlier messages.',
      RabbitMQ:
        'A queue deletes acknowledged messages, and a stream retains them. Subscribe to a stream with x-stream-offset=first to read the earlier ones.',
    },
    note: {
      title: 'Case: DoorDash moved from RabbitMQ to Kafka',
      text: 'DoorDash ran its background tasks on Celery and RabbitMQ. As load grew, the broker became unstable, and because every task depended on it, its failures became outages. The team moved to Kafka, built a dedicated service to submit tasks, and reported that these outages stopped. A broker’s scaling limit can appear as downtime instead of low throughput, and replacing the broker without redesigning the path around it usually just moves the problem.',
      link: 'Read DoorDash’s account',
    },
  },
  replay: {
    title: 'Replay and idempotent consumers',
    setup: 'At 90 seconds the billing service’s offset is rewound by one minute, so those messages are delivered again.',
    worlds: ['No deduplication', 'Idempotent consumer'],
    fix: 'Fix: deduplicate',
    conclusion: 'Replay is safe only with an idempotent consumer.',
    summary:
      'A replay repeats every side effect unless the consumer is idempotent: it records each processed message ID in the same transaction as the work, and skips IDs it has seen.',
    systems: {
      Kafka:
        'Stop the group’s consumers, then rewind it with kafka-consumer-groups.sh --reset-offsets. Without --execute, that is only a preview.',
      RabbitMQ:
        'x-stream-offset starts a stream’s consumer at an earlier offset or time. It receives the messages that it already processed too.',
      PostgreSQL:
        'In the work’s transaction, INSERT the message ID into a unique column with ON CONFLICT DO NOTHING. If no row was inserted, skip the work.',
    },
  },
  'idle-consumers': {
    title: 'Partitions limit parallelism',
    setup: 'Eight consumers share four partitions, so four sit idle while the backlog grows.',
    worlds: ['4 partitions', '8 partitions'],
    fix: 'Fix: add partitions',
    conclusion: 'The partition count caps a consumer group’s parallelism.',
    summary:
      'The partition count caps how many consumers in a group can work at once. Plan enough partitions for peak traffic before you add consumers.',
    systems: {
      Kafka: 'A consumer group assigns each partition to one consumer. In a share group (Kafka 4.2), several can read it.',
      SQS: 'A FIFO queue gives each message group to one consumer at a time, so the number of groups caps parallelism.',
    },
  },
  guarantees: {
    title: 'At-least-once vs. at-most-once delivery',
    setup: 'Consumers crash in 1% of attempts, and the timing of the ack decides whether messages are duplicated or lost.',
    worlds: ['At-least-once', 'At-most-once', 'Idempotent consumer'],
    fix: 'Fix: deduplicate',
    conclusion: 'Pair at-least-once delivery with an idempotent consumer.',
    summary:
      'Acknowledging after processing (at-least-once) can duplicate work. Acknowledging first (at-most-once) can lose it. Combine at-least-once delivery with an idempotent consumer to get each effect once.',
    systems: {
      SQS: 'DeleteMessage is the ack. Without it, the message is redelivered after the visibility timeout.',
      Kafka: 'Commit the offset after processing for at-least-once, before it for at-most-once.',
      RabbitMQ: 'A manual basic.ack after processing is at-least-once; auto-ack is at-most-once.',
    },
  },
  'retry-storm': {
    title: 'Retry storms',
    setup: 'The API is down for two seconds, and every failed call retries exactly eight seconds later.',
    worlds: ['Fixed backoff', 'Backoff with jitter'],
    summary:
      'Calls that fail together retry together and overload the service again: a retry storm. Use [#backoff:exponential backoff] and jitter together.',
    more: 'Jitter randomizes each delay, which spreads the retries out. Backoff makes the attempts last through a long outage, where jitter alone does worse.',
    systems: {
      SQS: 'After a failure, call ChangeMessageVisibility with a random delay whose upper limit doubles with each attempt.',
      Kafka:
        'Your consumer adds the backoff and jitter: pause() the retry topic’s partition, and resume() it when the delay ends. Keep calling poll(), or the consumer loses its partitions.',
    },
  },
  'lag-in-time': {
    title: 'Lag in messages or in time',
    setup: 'Consumers restart after an outage, with a backlog of 40,000 messages. How far behind are they?',
    worlds: ['2 consumers', '20 consumers'],
    fix: 'Fix: add consumers',
    conclusion: 'Report lag as time, which is what a customer feels.',
    summary:
      'Measure consumer lag in time: the age of the oldest waiting message. Everyone understands “4 minutes behind”, but what “40,000 messages” means depends on the traffic.',
    more: 'The time to catch up is backlog ÷ (consume rate − produce rate). With 10 new messages a second, consuming 200 a second takes minutes; consuming 20 takes over an hour.',
    systems: {
      SQS: 'ApproximateAgeOfOldestMessage is the lag in seconds. ApproximateNumberOfMessagesVisible is the backlog.',
      Kafka:
        'Monitor committed offsets from outside the consumers: kafka-consumer-groups.sh --describe. A consumer publishes records-lag-max itself, so that metric is absent while it is stopped.',
      RabbitMQ: 'messages_ready is the backlog: it counts waiting messages, and does not show their age.',
    },
  },
  'lag-alert': {
    title: 'Alerting on message age',
    setup: 'Consumers stall during quiet traffic: the backlog stays near 300, but messages wait five minutes.',
    worlds: ['Stalled consumers', 'Healthy consumers'],
    conclusion: 'Alert on the oldest message’s age, not on queue depth.',
    summary:
      'An alert on queue depth above 1,000 misses this stall, yet fires during a harmless burst. Alert on the age of the oldest message instead. You can test both thresholds under “Experiment”.',
    systems: {
      SQS: 'Alert on ApproximateAgeOfOldestMessage. On a standard queue it skips messages received three or more times, so also alert on the DLQ.',
      RabbitMQ:
        'Compute the age from head_message_timestamp, if the publisher sets the timestamp property. Classic queues report it and quorum queues do not; there, measure the age in the consumer and alert when acks stop.',
    },
  },
  'hot-key': {
    title: 'Hot partitions',
    setup: 'Messages are partitioned by merchant, and merchant A sends 40% of the traffic.',
    worlds: ['One hot key', 'Evenly spread keys'],
    summary:
      'All messages with the same [#partition:partition] key go to one partition, so adding partitions does not relieve a [#hot:hot key]. Choose a finer key, such as the customer ID. Order is then guaranteed only within that key.',
    systems: {
      Kafka:
        'The producer hashes the record’s key to choose a partition. Use the customer ID as that key to spread one merchant’s traffic.',
      SQS: 'A FIFO queue gives each MessageGroupId to one consumer at a time. Set it to the customer ID, so that customers are processed in parallel.',
      RabbitMQ:
        'A consistent hash exchange sends each routing key to one queue, so a hot key stays hot. Use the customer ID as the routing key.',
    },
  },
  'more-partitions': {
    title: 'Repartitioning and message order',
    setup: 'A topic grows from 4 to 12 partitions while it still has a backlog.',
    worlds: ['4 → 12 partitions', 'Fixed partition count'],
    fix: 'Fix: keep the count',
    conclusion: 'Repartitioning moves keys. If you must do it, drain the backlog first.',
    summary:
      'The partition is hash(key) % N. Changing N moves keys, so new messages can overtake older ones. Plan the count up front, or pause producers and drain the backlog before you change it.',
    systems: {
      Kafka:
        'kafka-topics.sh --alter --partitions causes this reordering: keys move, but existing records do not. You cannot lower the count again.',
    },
  },
  retention: {
    title: 'Retention and data loss',
    setup: 'The log retains messages for one hour, but the consumers are down for two.',
    worlds: ['1-hour retention', '3-hour retention'],
    fix: 'Fix: retain longer',
    conclusion: 'Retention must outlast the outage plus the time to catch up.',
    summary:
      'Retention deletes old messages whether or not they were consumed. Set it longer than your worst outage plus the time to catch up, and alert before lag reaches it.',
    systems: {
      SQS: 'MessageRetentionPeriod deletes even unread messages, after 4 days by default. You can raise it to 14 days.',
      Kafka: 'Raise the topic’s retention.ms to keep records longer. If retention.bytes is set, it can delete them sooner.',
      RabbitMQ: 'Raise the stream’s max-age to keep messages longer. If max-length-bytes is set, it can delete them sooner.',
    },
  },
  'useful-age': {
    title: 'Consumer lag',
    setup: 'After a two-hour outage, most of the backlog is stale one-time codes and notifications.',
    worlds: ['Process everything', 'Skip expired messages'],
    summary:
      '[#kafka:Kafka] counts [#lag:consumer lag] in messages. Alert on the age of the oldest waiting one instead. To catch up, give each message type a time to live ([#ttl:TTL]). Acknowledge and count expired messages without processing them, so that useful work catches up sooner. A payment request can go stale too: hold it and ask the customer again. A [#ledger:ledger] [#event:event] records money that has already moved, so it must be processed however late it is.',
    systems: {
      Kafka:
        'In a share group (Kafka 4.2), several consumers can read one partition. Adding consumers then helps, but messages are no longer processed in order.',
      RabbitMQ:
        'Set expiration on each message that can go stale, or use one queue per message type. Do not set message-ttl on a shared queue: it would expire the ledger events too.',
      SQS: 'Lag is ApproximateAgeOfOldestMessage. For a TTL, have the producer put a timestamp in the message, and check it in the consumer. Do not use SentTimestamp: a redrive resets it.',
    },
    note: {
      title: 'Get approval before you discard a backlog',
      text: 'If scaling out is not enough, you may have to discard messages. That is a business decision, and it cannot be undone. Agree before an incident which topics may be discarded and who approves it, then record the approver, the offsets and the count. Ledger events are never discarded.',
    },
  },
  drain: {
    title: 'Draining a backlog',
    setup: 'You scale from 2 to 16 consumers to clear a backlog, but the topic has only 4 partitions.',
    worlds: ['4 partitions', '16 partitions'],
    fix: 'Fix: add partitions',
    conclusion: 'New partitions take only new traffic, so provision them before a backlog.',
    summary:
      'Scaling out helps only up to the partition count. New partitions take new traffic only and can reorder messages, so provision spare partitions before an incident.',
    systems: {
      Kafka:
        'A topic’s partition count caps the working consumers in a consumer group. Set it with --partitions when you create the topic.',
      RabbitMQ: 'A super stream is a stream split into partitions, which consumers read in parallel. Create it before there is a backlog.',
    },
  },
  'run-book': {
    title: 'DLQ monitoring',
    setup: 'Messages reach the DLQ every day, but the alert fires only when there are more than 100.',
    worlds: ['Alert above 100', 'Alert above 0'],
    summary:
      'Alert when a quiet [#dlq:DLQ] grows; do not wait for a threshold. A busier DLQ should open a ticket instead, and page on the age of its oldest message.',
    more: 'An alarm on the message count (depth) above zero also works, but only until you hold a message. A CloudWatch alarm notifies only when its state changes, and a held message keeps it in ALARM. An unmonitored DLQ is silent data loss, so give the queue an owner and a runbook. If the alert fires often, fix the cause instead of raising the threshold.',
    systems: {
      SQS: 'Set a CloudWatch alarm on the metric math DIFF(m1) > 0, where m1 is the DLQ’s ApproximateNumberOfMessagesVisible. A removal in the same period can hide an arrival. An empty, unused queue stops reporting after six hours, and DIFF then has no earlier value, so also alarm on m1 > 0. Do not use NumberOfMessagesSent: it does not count automatic moves to a DLQ.',
      RabbitMQ: 'With per-queue metrics in Prometheus, alert on delta(rabbitmq_queue_messages{queue="orders-dlq"}[5m]) > 0.',
    },
  },
  redrive: {
    title: 'Rate-limited redrive',
    setup: 'You redrive 10,000 messages from the DLQ into a queue that is also serving live traffic.',
    worlds: ['Unthrottled redrive', 'Limited to 20 a second'],
    fix: 'Fix: limit the rate',
    conclusion: 'A rate-limited redrive leaves capacity for live traffic.',
    summary:
      'A bulk redrive makes live traffic wait behind it. Keep the rate, including retries, below your spare capacity, and send a small canary batch first to confirm that the cause is fixed.',
    systems: {
      SQS: 'Limit the rate with MaxNumberOfMessagesPerSecond on StartMessageMoveTask. Without it, SQS picks a rate from the backlog’s size, not from your spare capacity.',
      Kafka:
        'A producer_byte_rate quota limits bytes per second on each broker. Apply it to a client ID that only the redrive uses, or it throttles live traffic too.',
    },
  },
};
