// Takes a refused idempotency key as proof of an earlier payment.
export async function handler(msg, { payments, broker }) {
  try {
    await payments.refund(msg.body, { key: msg.body.refundId });
  } catch (error) {
    if (!(error instanceof IdempotencyError)) throw error;
  }
  await broker.ack();
}
