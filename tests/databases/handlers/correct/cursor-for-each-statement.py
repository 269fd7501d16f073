def claim(conn, message_id):
    with conn.cursor() as cursor:
        cursor.execute("INSERT INTO processed_messages (id) VALUES (%s) ON CONFLICT DO NOTHING", [message_id])
        inserted = cursor.rowcount
    return inserted == 1


def handle_message(conn, msg):
    with conn.transaction():
        if claim(conn, msg.id):
            with conn.cursor() as cursor:
                cursor.execute("UPDATE accounts SET balance = balance + %s WHERE id = %s", [msg.amount, msg.account_id])
                if cursor.rowcount != 1:
                    raise LookupError(msg.account_id)
