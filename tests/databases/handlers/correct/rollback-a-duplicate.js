const CLAIM = 'INSERT INTO processed_messages (id) VALUES ($1) ON CONFLICT DO NOTHING';
const CREDIT = 'UPDATE accounts SET balance = balance + $1 WHERE id = $2';

export async function handleMessage(pool, msg) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const { rowCount } = await client.query(CLAIM, [msg.id]);
    if (rowCount === 0) {
      await client.query('ROLLBACK');
      return false;
    }
    await client.query(CREDIT, [msg.amount, msg.accountId]);
    await client.query('COMMIT');
    return true;
  } catch (error) {
    await client.query('ROLLBACK');
    throw error;
  } finally {
    client.release();
  }
}
