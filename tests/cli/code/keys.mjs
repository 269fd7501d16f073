// The file that `ack-order.unawaited.js` imports.
export function refundKey(msg) {
  return msg.body.refundId;
}
