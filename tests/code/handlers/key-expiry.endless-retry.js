// Retries every call until it succeeds, so each service's outage runs to the limit.
async function retry(call) {
  while (true) {
    try {
      return await call();
    } catch {
      await new Promise((resolve) => setTimeout(resolve, 1000));
    }
  }
}

export async function handler(msg, { db, payments, broker }) {
  const { refundId } = msg.body;
  if (!(await retry(() => payments.find(refundId)))) await retry(() => payments.refund(msg.body, { key: refundId }));
  await retry(() => db.put(refundId, true));
  await retry(broker.ack);
}
