// The code that the patterns show as right. `shown-code.spec.ts` runs the consumer through the code checker.

export const IDEMPOTENT_CONSUMER = `await db.transaction(async (tx) => {
  if (!(await tx.insert(event.id, true))) return;
  await createShipment(tx, event);
});
await broker.ack();`;

/** By decision. */
export const snippets: Record<string, string> = {
  outbox: `BEGIN;
INSERT INTO orders (id)
  VALUES (:order_id);
INSERT INTO outbox (id, body)
  VALUES (:operation_id, :body);
COMMIT;

// consumer
${IDEMPOTENT_CONSUMER.replace(' return;', '\n    return;')}`,
  upsert: `INSERT INTO customers
  (id, address, version)
  VALUES (:id, :address, :version)
ON CONFLICT (id) DO UPDATE
  SET address = :address,
      version = :version
  WHERE customers.version < :version;`,
  'exactly-once-receipts': 'isolation.level=read_committed',
  'exactly-once-payments': 'await bank.pay(payment,\n  { key: payment.id });',
};
