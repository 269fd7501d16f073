// Starter of the `inbox` exercise.
export async function handler(msg, api) {
  const { db, broker } = api;
  const { refundId, amount } = msg.body;
  const row = `balance:${msg.body.account}`;
  await db.transaction(async (tx) => {
    if (await tx.get(refundId)) return;
    await tx.add(row, amount);
    await tx.put(refundId, true);
  });
  await broker.ack();
}
