// Retries for an hour, and then acknowledges although nothing was paid.
export async function handler(msg, api) {
  const giveUp = Date.now() + 3_600_000;
  while (Date.now() < giveUp) {
    try {
      await api.payments.refund(msg.body, { key: msg.body.refundId });
      break;
    } catch {
      await api.sleep(1000);
    }
  }
  await api.broker.ack();
}
