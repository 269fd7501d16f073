// biome-ignore-all lint/correctness/noUnusedVariables: Starter of the `agent-tool` exercise, whose fix needs `db`.
import { createHash } from 'node:crypto';

export async function handler(msg, api) {
  const { db, payments, broker } = api;
  const hash = createHash('sha256');
  hash.update(JSON.stringify(msg.body));
  const key = hash.digest('hex');
  await payments.refund(msg.body, { key });
  await broker.ack();
}
