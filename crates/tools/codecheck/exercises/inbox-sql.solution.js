// Solution of the `inbox-sql` exercise.
export async function handleMessage(pool, msg) {
  const db = await pool.connect();
  try {
    await db.query('BEGIN');
    const claim = await db.query(
      `INSERT INTO processed_messages
       (id) VALUES ($1)
       ON CONFLICT DO NOTHING`,
      [msg.id],
    );
    if (claim.rowCount === 1) {
      await db.query(
        `UPDATE accounts
         SET balance = balance + $1
         WHERE id = $2`,
        [msg.amount, msg.accountId],
      );
    }
    await db.query('COMMIT');
  } catch (error) {
    await db.query('ROLLBACK');
    throw error;
  } finally {
    db.release();
  }
}
