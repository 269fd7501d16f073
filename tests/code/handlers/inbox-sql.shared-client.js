// Keeps its client in a module's variable, which is safe while a worker handles one message at a time.
let client;
export async function handleMessage(pool, msg) {
  client = await pool.connect();
  try {
    await client.query('BEGIN');
    const r = await client.query('INSERT INTO processed_messages VALUES ($1) ON CONFLICT DO NOTHING', [msg.id]);
    if (r.rowCount) await client.query('UPDATE accounts SET balance = balance + $1 WHERE id = $2', [msg.amount, msg.accountId]);
    await client.query('COMMIT');
  } catch (e) {
    await client.query('ROLLBACK');
    throw e;
  } finally {
    client.release();
  }
}
