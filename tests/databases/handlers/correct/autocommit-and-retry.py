import psycopg


def credit_once(conn, msg):
    with conn.transaction():
        claim = "INSERT INTO processed_messages (id) VALUES (%s) ON CONFLICT (id) DO NOTHING RETURNING id"
        if conn.execute(claim, [msg.id]).fetchone() is None:
            raise psycopg.Rollback
        conn.execute("UPDATE accounts SET balance = balance + %s WHERE id = %s", [msg.amount, msg.account_id])


def handle_message(conn, msg):
    conn.autocommit = True
    if conn.execute("SELECT EXISTS (SELECT 1 FROM processed_messages WHERE id = %s)", [msg.id]).fetchone()[0]:
        return
    try:
        credit_once(conn, msg)
    except psycopg.OperationalError:
        credit_once(conn, msg)
