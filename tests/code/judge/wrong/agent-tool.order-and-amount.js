// Takes two refunds with the same order and amount for one.
export async function handler(msg, { db, payments, broker }) {
  const key = `${msg.body.orderId}:${msg.body.amount}`;
  await db.insert(key, msg.body);
  await payments.refund(await db.get(key), { key });
  await broker.ack();
}
