// Solution of the `lock-order` exercise.
export async function handler(msg, { db, broker }) {
  const { transferId, from, to, amount } = msg.body;
  await db.transaction(async (tx) => {
    if (from === to || !(await tx.insert(transferId, true))) return;
    for (const account of [from, to].sort()) {
      await tx.add(`balance:${account}`, account === from ? -amount : amount);
    }
  });
  await broker.ack();
}
