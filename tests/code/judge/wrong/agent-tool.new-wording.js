// Sends the right idempotency key with the new wording, which is refused on every retry.
export async function handler(msg, { payments, broker }) {
  await payments.refund(msg.body, { key: msg.body.refundId });
  await broker.ack();
}
