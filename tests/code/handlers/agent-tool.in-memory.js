import { createHash } from 'node:crypto';

const FIRST = {};

export async function handler(msg, { payments, broker }) {
  FIRST[msg.body.refundId] ??= msg.body;
  const first = FIRST[msg.body.refundId];
  await payments.refund(first, { key: createHash('sha256').update(JSON.stringify(first)).digest('hex') });
  await broker.ack();
}
