const CLAIM = 'INSERT INTO processed_messages (id) VALUES ($1) ON CONFLICT DO NOTHING';
const CREDIT = 'UPDATE accounts SET balance = balance + $1 WHERE id = $2';

async function inTransaction(pool, work) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    try {
      await work(client);
    } catch (error) {
      await client.query('ROLLBACK').catch(() => {});
      throw error;
    }
    await client.query('COMMIT');
  } finally {
    client.release();
  }
}

export async function handleMessage(pool, msg) {
  await inTransaction(pool, async (client) => {
    const claim = await client.query(CLAIM, [msg.id]);
    if (claim.rowCount === 0) return;
    await client.query(CREDIT, [msg.amount, msg.accountId]);
  });
}
