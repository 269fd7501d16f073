// Solution of the `no-keys` exercise.
export async function handler(msg, { db, payments, broker }) {
  const { refundId } = msg.body;
  if (await db.insert(refundId, 'started')) {
    await payments.refund(msg.body);
  } else if (!(await payments.find(refundId))) {
    await broker.hold('outcome unknown');
    return;
  }
  await broker.ack();
}
