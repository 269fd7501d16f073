# Puts quotes around a placeholder.
def handle_message(conn, msg):
    with conn.transaction():
        cur = conn.execute("INSERT INTO processed_messages VALUES ('%s') ON CONFLICT DO NOTHING", [msg.id])
        if cur.rowcount:
            conn.execute("UPDATE accounts SET balance = balance + %s WHERE id = %s", [msg.amount, msg.account_id])
