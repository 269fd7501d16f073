CLAIM = "INSERT INTO processed_messages (id) VALUES (%s) ON CONFLICT DO NOTHING"
CREDIT = "UPDATE accounts SET balance = balance + %s WHERE id = %s"


def handle_message(conn, msg):
    with conn, conn.cursor() as cursor:
        cursor.execute(CLAIM, (msg.id,))
        if cursor.rowcount == 0:
            return False
        cursor.execute(CREDIT, (msg.amount, msg.account_id))
    return True
