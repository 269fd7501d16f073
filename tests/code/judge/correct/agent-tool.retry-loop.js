// Retries a timeout once, and stops at a refused idempotency key.
export async function handler(msg, { payments, broker, sleep }) {
  for (const isLast of [false, true]) {
    try {
      await payments.refund(msg.body, { key: msg.body.refundId });
      break;
    } catch (error) {
      if (error.name === 'IdempotencyError') break;
      if (isLast) throw error;
      await sleep(100);
    }
  }
  await broker.ack();
}
