from psycopg.rows import dict_row


def handle_message(conn, msg):
    with conn.transaction(), conn.cursor(row_factory=dict_row) as cursor:
        cursor.execute("SELECT balance FROM accounts WHERE id = %s FOR UPDATE", [msg.account_id])
        balance = cursor.fetchone()["balance"]
        cursor.execute("SELECT count(*) FROM processed_messages WHERE id = %s", [msg.id])
        if cursor.fetchone()["count"] > 0:
            return
        cursor.execute("UPDATE accounts SET balance = %s WHERE id = %s", [balance + msg.amount, msg.account_id])
        cursor.execute("INSERT INTO processed_messages VALUES (%s, CURRENT_TIMESTAMP)", [msg.id])
