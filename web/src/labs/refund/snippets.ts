// The code that the refund shows as right. `shown-code.spec.ts` runs it through the code checker.

export const REFUND_ID = 'r1';

export const KEYED_CALL = `// refundId = "${REFUND_ID}"
await payments.refund(msg.body,
  { key: refundId });
await broker.ack();`;
