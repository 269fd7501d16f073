// Saves the first call, and uses its ID as the idempotency key.
export async function handler(msg, { db, payments, broker }) {
  const { refundId } = msg.body;
  await db.insert(refundId, { key: msg.id, args: msg.body });
  const { key, args } = await db.get(refundId);
  await payments.refund(args, { key });
  await broker.ack();
}
