// Uses the ID of the tool call, which changes on a retry.
export async function handler(msg, { payments, broker }) {
  await payments.refund(msg.body, { key: msg.id });
  await broker.ack();
}
