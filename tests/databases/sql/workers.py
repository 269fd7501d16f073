"""Makes the test's calls to psycopg or its stand-in, with a thread for each worker, and reports each result."""

import importlib
import json
import logging
import os
import socket
import sys
import traceback
from contextlib import ExitStack
from pathlib import Path
from queue import SimpleQueue
from threading import Thread

SIDE, FOLDER = sys.argv[1:]

if SIDE == "stand-in":
    sys.path.insert(0, str(Path(FOLDER).parent))
    CONTRACT = importlib.import_module("runtime.sql").SqlContract()
    CONTRACT.prepare()

psycopg = importlib.import_module("psycopg")
factories = importlib.import_module("psycopg.rows")
# psycopg logs a warning for each rollback that it skips.
logging.disable()

DIAGNOSTICS = ["severity", "sqlstate", "message_primary", "message_detail", "message_hint"]
DIAGNOSTICS += ["schema_name", "table_name", "column_name", "constraint_name"]


class Stop(BaseException):
    """The stand-in has ended the check. The argument is the reason."""


class HandlerError(Exception):
    """A handler's own exception."""


class Replay:
    """As much of the checker's replay as the stand-in uses."""

    over = False

    def __init__(self, worker):
        self.worker = worker
        self.driver_facts = {}
        self.request = {"msg": {"body": {"refundId": "", "account": "", "amount": 0}}}

    def call(self, op, **arguments):
        self.worker.send({"op": op, **arguments})
        return self.worker.inbox.get()["response"] or self.suspend()

    def misuse(self, _message):
        raise Stop("misuse")

    def suspend(self):
        raise Stop("refused")

    def report(self, _problem):
        pass

    def line(self):
        pass


class Delivery:
    """One connection. Each public method is an action of the test."""

    def __init__(self, worker):
        if SIDE == "real":
            self.conn = psycopg.connect(
                host=FOLDER, port=5432, user="lab", dbname="postgres", application_name=str(worker.number)
            )
            self.socket = socket.socket(fileno=os.dup(self.conn.fileno()))
        else:
            self.replay = Replay(worker)
            self.conn, _ = CONTRACT.arguments(self.replay)
        self.cursor = self.conn.cursor()
        self.blocks = []
        # Whether a statement has run since the last call that ends a transaction.
        self.used = False

    def query(self, query):
        self.used = True
        factory = getattr(factories, query.get("factory", "tuple_row"))
        arguments = query["text"], query.get("values")
        if query.get("cursor") == "new":
            with self.conn.cursor(row_factory=factory) as cursor:
                seen = read(cursor.execute(*arguments), query["fetch"])
            return {**seen, "rowcount when closed": cursor.rowcount}
        if query.get("cursor") == "kept":
            self.cursor.row_factory = factories.tuple_row
            self.cursor.execute(*arguments).row_factory = factory
            return read(self.cursor, query["fetch"])
        self.conn.row_factory = factory
        return read(self.conn.execute(*arguments), query["fetch"])

    def commit(self, _):
        self.conn.commit()
        self.used = False

    def rollback(self, _):
        self.conn.rollback()
        self.used = False

    def autocommit(self, value):
        self.conn.autocommit = value

    def enter(self, kind):
        block = ExitStack()
        block.enter_context(self.conn if kind == "conn" else self.conn.transaction())
        self.blocks.append(block)
        self.used |= kind != "conn"

    def leave(self, how):
        self.used = bool(self.blocks[1:])
        with self.blocks.pop():
            if how != "return":
                raise psycopg.Rollback if how == "rollback" else HandlerError

    def close(self, _):
        self.conn.close()

    def crash(self, _):
        if SIDE == "real":
            self.conn.close()
        else:
            self.replay.over = True


def read(cursor, fetch):
    rows = None
    if fetch:
        fetch_next = {"one": cursor.fetchone, "all": cursor.fetchall, "each": lambda: list(cursor)}[fetch]
        rows = [fetch_next(), fetch_next()]
    return {"rowcount": cursor.rowcount, "rows": repr(rows)}


def observe(action, argument):
    try:
        return action(argument)
    except Stop as stop:
        return stop.args[0]
    except psycopg.Error as error:
        if error.sqlstate is None:
            return "misuse"
        return {
            "code": error.sqlstate,
            "classes": [it.__name__ for it in type(error).__mro__ if issubclass(it, psycopg.Error)],
            # Only a cancelled statement has a context, which names the row that it waited for.
            "message": str(error).partition("\nCONTEXT:")[0],
            "diag": [getattr(error.diag, name) for name in DIAGNOSTICS],
        }
    except (HandlerError, psycopg.Rollback) as error:
        return {"raised": type(error).__name__}


class Worker(Thread):
    def __init__(self, number):
        super().__init__(daemon=True)
        self.number = number
        self.inbox = SimpleQueue()
        self.start()

    def send(self, message):
        os.write(sys.stdout.fileno(), f"{json.dumps([self.number, message])}\n".encode())

    def run(self):
        try:
            while True:
                self.deliver()
        except BaseException:
            traceback.print_exc()
            os._exit(1)

    def deliver(self):
        delivery = Delivery(self)
        while True:
            step = self.inbox.get()
            seen = observe(getattr(delivery, step["action"]), step["argument"])
            conn = delivery.conn
            if SIDE == "real" and conn.closed:
                # The server closes its end only after it has released the connection's locks.
                delivery.socket.setblocking(True)
                while delivery.socket.recv(1024):
                    pass
            if step["action"] == "crash":
                return self.send({"seen": seen})
            state = {"closed": conn.closed, "autocommit": conn.autocommit}
            self.send({"seen": seen, "state": {**state, "blocks": len(delivery.blocks), "used": delivery.used}})


workers = {}
for line in sys.stdin:
    number, message = json.loads(line)
    if number not in workers:
        workers[number] = Worker(number)
    workers[number].inbox.put(message)
