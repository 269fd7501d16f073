// Solution of the `agent-tool` exercise.
export async function handler(msg, api) {
  const { db, payments, broker } = api;
  const key = msg.body.refundId;
  await db.insert(key, msg.body);
  const firstArgs = await db.get(key);
  await payments.refund(firstArgs, { key });
  await broker.ack();
}
