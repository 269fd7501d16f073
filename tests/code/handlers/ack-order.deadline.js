// Retries for 15 seconds, and then acknowledges although nothing was paid.
export async function handler(msg, api) {
  const giveUp = Date.now() + 15_000;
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
