// Leaves out the reason.
export async function handler(msg, { payments, broker }) {
  const { refundId, amount } = msg.body;
  await payments.refund({ refundId, amount }, { key: refundId });
  await broker.ack();
}
