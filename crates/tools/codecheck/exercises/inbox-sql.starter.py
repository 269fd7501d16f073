# Starter of the `inbox-sql` exercise.
def handle_message(conn, msg):
    with conn.transaction():
        seen = conn.execute(
            """SELECT 1
            FROM processed_messages
            WHERE id = %s""",
            [msg.id],
        )
        if seen.rowcount == 0:
            conn.execute(
                """UPDATE accounts SET
                balance = balance + %s
                WHERE id = %s""",
                [msg.amount, msg.account_id],
            )
            conn.execute(
                """INSERT INTO
                processed_messages (id)
                VALUES (%s)
                ON CONFLICT DO NOTHING""",
                [msg.id],
            )
