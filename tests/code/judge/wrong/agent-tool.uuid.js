// Makes a new idempotency key for each call.
export async function handler(msg, { payments, broker, uuid }) {
  await payments.refund(msg.body, { key: uuid() });
  await broker.ack();
}
