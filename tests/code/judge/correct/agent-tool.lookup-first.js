// Looks up the payment first, and leaves a lost race to the next delivery.
export async function handler(msg, { payments, broker }) {
  const { refundId } = msg.body;
  if (!(await payments.find(refundId))) await payments.refund(msg.body, { key: refundId });
  await broker.ack();
}
