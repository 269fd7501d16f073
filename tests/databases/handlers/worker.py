"""Runs a handler with the real psycopg, on a new connection for each delivery. Usage: worker.py FILE SOCKET_FOLDER."""

import json
import os
import runpy
import sys
from threading import Thread
from types import SimpleNamespace

import psycopg
from psycopg.pq import TransactionStatus

FILE, FOLDER = sys.argv[1:]
sys.stdout = sys.stderr
handle_message = runpy.run_path(FILE).get("handle_message")


def send(request, **reply):
    os.write(1, f"{json.dumps({'request': request['request'], **reply})}\n".encode())


def deliver(request):
    conn = psycopg.connect(host=FOLDER, port=5432, user="lab", dbname="postgres")
    message = request["message"]
    try:
        handle_message(conn, SimpleNamespace(id=message["id"], account_id=message["account"], amount=message["amount"]))
        returned = True
    except Exception:
        returned = False
    left_transaction = conn.info.transaction_status in (TransactionStatus.INTRANS, TransactionStatus.INERROR)
    conn.close()
    send(request, returned=returned, left_transaction=left_transaction)


for line in sys.stdin:
    request = json.loads(line)
    if request["action"] == "deliver":
        Thread(target=deliver, args=[request], daemon=True).start()
    else:
        send(request, checked_out=0)
