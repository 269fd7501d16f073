// Counts the calls under a row lock, and saves the arguments of the first.
export async function handler(msg, { db, payments, broker }) {
  const { refundId } = msg.body;
  const args = await db.transaction(async (tx) => {
    if ((await tx.add(`calls:${refundId}`, 1)) > 1) return tx.get(refundId);
    await tx.put(refundId, msg.body);
    return msg.body;
  });
  await payments.refund(args, { key: refundId });
  await broker.ack();
}
