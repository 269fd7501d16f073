// Solution of the `inbox` exercise.
export async function handler(msg, { db, broker }) {
  const { refundId, account, amount } = msg.body;
  await db.transaction(async (tx) => {
    if (!(await tx.insert(refundId, true))) return;
    await tx.add(`balance:${account}`, amount);
  });
  await broker.ack();
}
