"""A wrong solution of the `inbox-sql` exercise: it rolls its credit back."""


def handle_message(conn, msg):
    conn.execute("UPDATE accounts SET balance = balance + %s WHERE id = %s", [msg.amount, msg.account_id])
    conn.rollback()
