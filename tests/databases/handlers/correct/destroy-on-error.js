const CLAIM = 'INSERT INTO processed_messages (id) VALUES ($1) ON CONFLICT DO NOTHING';
const CREDIT = 'UPDATE accounts SET balance = balance + $1 WHERE id = $2';

export async function handleMessage(pool, msg) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const claim = await client.query(CLAIM, [msg.id]);
    if (claim.rowCount) await client.query(CREDIT, [msg.amount, msg.accountId]);
    await client.query('COMMIT');
  } catch (error) {
    client.release(error);
    throw error;
  }
  client.release();
}
