// Starter of the `lock-order` exercise.
export async function handler(msg, { db, broker }) {
  const { transferId, from, to, amount } = msg.body;
  await db.transaction(async (tx) => {
    if (!(await tx.insert(transferId, true))) return;
    await tx.add(`balance:${from}`, -amount);
    await tx.add(`balance:${to}`, amount);
  });
  await broker.ack();
}
