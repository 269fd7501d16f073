// Starter of the `inbox` exercise.
export async function handler(msg, { db, broker }) {
  const { refundId, account, amount } = msg.body;
  await db.transaction(async (tx) => {
    if (await tx.get(refundId)) return;
    await tx.add(`balance:${account}`, amount);
    await tx.put(refundId, true);
  });
  await broker.ack();
}
