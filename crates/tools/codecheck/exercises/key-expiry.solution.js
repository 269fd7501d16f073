// Solution of the `key-expiry` exercise.
export async function handler(msg, { payments, broker }) {
  const { refundId } = msg.body;
  if (!(await payments.find(refundId))) {
    await payments.refund(msg.body, { key: refundId });
  }
  await broker.ack();
}
