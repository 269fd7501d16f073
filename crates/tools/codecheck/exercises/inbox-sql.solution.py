# Solution of the `inbox-sql` exercise.
def handle_message(conn, msg):
    with conn.transaction():
        claim = conn.execute(
            """INSERT INTO
            processed_messages (id)
            VALUES (%s)
            ON CONFLICT DO NOTHING""",
            [msg.id],
        )
        if claim.rowcount == 1:
            conn.execute(
                """UPDATE accounts SET
                balance = balance + %s
                WHERE id = %s""",
                [msg.amount, msg.account_id],
            )
