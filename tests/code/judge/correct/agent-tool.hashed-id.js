// Hashes the business ID, and looks up the payment after any error.
import { createHash } from 'node:crypto';

export async function handler(msg, { payments, broker }) {
  const { refundId } = msg.body;
  const key = createHash('sha256').update(refundId).digest('hex');
  await payments.refund(msg.body, { key }).catch(async (error) => {
    if (!(await payments.find(refundId))) throw error;
  });
  await broker.ack();
}
