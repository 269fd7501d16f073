// Solution of the `agent-tool` exercise.
export async function handler(msg, { db, payments, broker }) {
  const { refundId } = msg.body;
  await db.insert(refundId, msg.body);
  const firstArgs = await db.get(refundId);
  await payments.refund(firstArgs, { key: refundId });
  await broker.ack();
}
