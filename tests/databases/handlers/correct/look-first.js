import pg from 'pg';

export async function handleMessage(pool, msg) {
  const seen = await pool.query('SELECT 1 FROM processed_messages WHERE id = $1 LIMIT 1', [msg.id]);
  if (seen.rows.length > 0) return;
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    await client.query('INSERT INTO processed_messages (id, processed_at) VALUES ($1, now())', [msg.id]);
    await client.query('UPDATE accounts SET balance = balance + $1 WHERE id = $2', [msg.amount, msg.accountId]);
    await client.query('COMMIT');
  } catch (error) {
    await client.query('ROLLBACK');
    const isDuplicate = error instanceof pg.DatabaseError && error.code === '23505';
    if (!isDuplicate) throw error;
  } finally {
    client.release();
  }
}
