// A wrong solution of the `inbox` exercise: its insert bypasses the open transaction.
export async function handler(msg, { db, broker }) {
  const { refundId, account, amount } = msg.body;
  await db.transaction(async (tx) => {
    if (!(await db.insert(refundId, true))) return;
    await tx.add(`balance:${account}`, amount);
  });
  await broker.ack();
}
