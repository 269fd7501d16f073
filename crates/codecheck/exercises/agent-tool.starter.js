// biome-ignore-all lint/correctness/noUnusedFunctionParameters: Starter of the `agent-tool` exercise, whose fix needs `db`.
import { createHash } from 'node:crypto';

export async function handler(msg, { db, payments, broker }) {
  const args = JSON.stringify(msg.body);
  const key = createHash('sha256').update(args).digest('hex');
  await payments.refund(msg.body, { key });
  await broker.ack();
}
