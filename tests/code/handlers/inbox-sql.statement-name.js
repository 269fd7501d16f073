// Gives two statements one name.
export async function handleMessage(pool, msg) {
  const c = await pool.connect();
  const run = (text, values) => c.query({ name: 'credit', text, values });
  try {
    await c.query('BEGIN');
    const r = await run('INSERT INTO processed_messages VALUES ($1) ON CONFLICT DO NOTHING', [msg.id]);
    if (r.rowCount) await run('UPDATE accounts SET balance = balance + $1 WHERE id = $2', [msg.amount, msg.accountId]);
    await c.query('COMMIT');
  } catch (e) {
    await c.query('ROLLBACK');
    throw e;
  } finally {
    c.release();
  }
}
