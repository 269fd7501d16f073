// Solution of the `idempotency-key` exercise.
export async function handler(msg, api) {
  const { db, payments, broker } = api;
  const { refundId } = msg.body;
  if (!(await db.get(refundId))) {
    await payments.refund(msg.body, { key: refundId });
    await db.put(refundId, true);
  }
  await broker.ack();
}
