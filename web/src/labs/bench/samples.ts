// Exports to try: real field names, invented values; the files that the reading is tested with.

const files = import.meta.glob<string>(
  [
    '../../../../tests/intake/samples/azure-1-sdk-peek.json',
    '../../../../tests/intake/samples/kafka-connect-1-kcat.jsonl',
    '../../../../tests/intake/samples/pubsub-1-gcloud-pull.json',
    '../../../../tests/intake/samples/rabbitmq-1-get-string.json',
    '../../../../tests/intake/samples/sidekiq-1-dead-v8.json',
    '../../../../tests/intake/samples/sqs-1-standard.json',
    '../../../../tests/intake/samples/sqs-2-fifo-sns-envelope.json',
  ],
  { eager: true, query: '?raw', import: 'default' },
);

/** By the name of its file. */
export const samples: Record<string, string> = Object.fromEntries(
  Object.entries(files).map(([path, text]) => [path.replace(/^.*\/|\.jsonl?$/g, ''), text]),
);

/** A sample message sent two hours ago, so that it passes the Age gate. All its timestamps move by the same amount. */
export function freshSample(): string {
  const sample = samples['sqs-1-standard'] ?? '';
  const shift = Date.now() - 7_200_000 - Number(/(?<="SentTimestamp": ")\d+/.exec(sample)?.[0]);
  return sample.replace(/(?<=Timestamp": ")\d+/g, (time) => String(Number(time) + shift));
}
