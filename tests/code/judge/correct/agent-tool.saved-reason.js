// Saves only the first reason.
export async function handler(msg, { db, payments, broker }) {
  const { refundId } = msg.body;
  let { reason } = msg.body;
  if (!(await db.insert(refundId, reason))) reason = await db.get(refundId);
  await payments.refund({ ...msg.body, reason }, { key: refundId });
  await broker.ack();
}
