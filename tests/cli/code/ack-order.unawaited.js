// A wrong solution of the `ack-order` exercise: it does not await the refund.
import { refundKey } from './keys.mjs';

export async function handler(msg, { payments, broker }) {
  payments.refund(msg.body, { key: refundKey(msg) });
  await broker.ack();
}
