// The SQL that the delivery lab's decisions show after their right option, for PostgreSQL.

const INSERT = `INSERT INTO processed_messages (id)
  VALUES (:event_id) ON CONFLICT DO NOTHING;`;

const PAY = `UPDATE accounts SET balance = balance + :amount
  WHERE id = :account;`;

export const ONE_TRANSACTION = `BEGIN;
${INSERT}
-- 0 rows: ROLLBACK, ack, return
${PAY}
-- 0 rows: ROLLBACK, throw
COMMIT; -- then ack`;
