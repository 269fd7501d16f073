// Sends a reason that the model did not write.
export async function handler(msg, { payments, broker }) {
  await payments.refund({ ...msg.body, reason: 'Refund' }, { key: msg.body.refundId });
  await broker.ack();
}
