// Solution of the `ack-order` exercise.
export async function handler(msg, { payments, broker }) {
  const { refundId } = msg.body;
  await payments.refund(msg.body, { key: refundId });
  await broker.ack();
}
