// biome-ignore-all lint/correctness/noUnusedFunctionParameters: Starter of the `no-keys` exercise, whose fix needs `db`.
export async function handler(msg, { db, payments, broker }) {
  const { refundId } = msg.body;
  if (!(await payments.find(refundId))) {
    await payments.refund(msg.body);
  }
  await broker.ack();
}
