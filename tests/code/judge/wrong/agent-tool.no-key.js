// Sends no idempotency key.
export async function handler(msg, { payments, broker }) {
  await payments.refund(msg.body);
  await broker.ack();
}
