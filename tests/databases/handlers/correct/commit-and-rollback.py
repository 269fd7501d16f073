import psycopg


def handle_message(conn, msg):
    cursor = conn.cursor()
    try:
        cursor.execute("INSERT INTO processed_messages (id) VALUES (%(id)s)", {"id": msg.id})
        cursor.execute("UPDATE accounts SET balance = balance + %s WHERE id = %s", (msg.amount, msg.account_id))
        conn.commit()
    except psycopg.Error as error:
        conn.rollback()
        if error.sqlstate != "23505":
            raise
    finally:
        cursor.close()
