"""Runs a whole handler on PostgreSQL through duplicates, faults and races. It shares no code with the checker."""

import asyncio
import itertools
import json
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

import psycopg

from proxy import Fault, Proxy

HERE = Path(__file__).resolve().parent
MAX_DELIVERIES = 3
# It only keeps an endless loop, or a handler that waits for itself, from hanging the judge.
MAX_SECONDS = 30

FIRST = {"id": "7c1e-4b2a", "account": "a", "amount": 100}
SAME_FIELDS = {**FIRST, "id": "7c1e-4b2b"}
SAME_ACCOUNT = {"id": "n2", "account": "a", "amount": 70}
OTHER_ACCOUNT = {"id": "n3", "account": "b", "amount": 35}

SCHEMA = """
    DROP TABLE IF EXISTS processed_messages, accounts;
    CREATE TABLE processed_messages (id text PRIMARY KEY, processed_at timestamptz);
    CREATE TABLE accounts (id text PRIMARY KEY, balance integer NOT NULL);"""
RESET = "DELETE FROM processed_messages; DELETE FROM accounts; INSERT INTO accounts VALUES ('a', 0), ('b', 0);"
IS_WAITING = "SELECT EXISTS (SELECT 1 FROM pg_locks WHERE NOT granted)"
DISCONNECT = """
    SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()"""


class WrongError(Exception):
    """The handler did harm."""


@dataclass
class Ruling:
    # None if the handler is right.
    harm: str | None = None
    # Whether a Python delivery ended inside a transaction.
    left_transaction: bool = False


class Worker:
    """The process that has the handler and its driver."""

    def __init__(self, process):
        self.process = process
        self.replies = {}
        # Whether a statement has had to wait for another one on the same client.
        self.has_queued = False
        self.reader = asyncio.create_task(self.read())

    @classmethod
    async def start(cls, file, folder):
        command = [sys.executable, HERE / "worker.py"] if file.suffix == ".py" else ["node", HERE / "worker.js"]
        pipes = {"stdin": asyncio.subprocess.PIPE, "stdout": asyncio.subprocess.PIPE}
        return cls(
            await asyncio.create_subprocess_exec(*command, file, folder, **pipes, stderr=asyncio.subprocess.DEVNULL)
        )

    async def read(self):
        async for line in self.process.stdout:
            reply = json.loads(line)
            if reply.get("queued"):
                self.has_queued = True
            else:
                self.replies[reply["request"]].set_result(reply)

    async def ask(self, action, **arguments):
        number = len(self.replies)
        reply = self.replies[number] = asyncio.get_running_loop().create_future()
        self.process.stdin.write(f"{json.dumps({'request': number, 'action': action, **arguments})}\n".encode())
        await asyncio.wait([reply, self.reader], timeout=MAX_SECONDS, return_when=asyncio.FIRST_COMPLETED)
        if not reply.done():
            raise WrongError("the worker exits" if self.reader.done() else "a delivery never ends")
        return reply.result()

    async def stop(self):
        if self.process.returncode is None:
            self.process.kill()
        await self.process.wait()


class Trial:
    """Every scenario for one handler. Each starts with empty tables, but the pool lives on."""

    def __init__(self, admin, proxy, worker, has_pool):
        self.admin, self.proxy, self.worker, self.has_pool = admin, proxy, worker, has_pool
        self.ruling = Ruling()
        self.scenario = ""
        self.acknowledged = []

    async def run(self):
        self.begin("duplicates in sequence")
        await self.finish(FIRST, FIRST, SAME_FIELDS, OTHER_ACCOUNT, FIRST, SAME_ACCOUNT, OTHER_ACCOUNT)
        for is_duplicate, fault, lasts in itertools.product([False, True], Fault, [False, True]):
            # After a crash, nothing reaches the database.
            if lasts or fault != Fault.CRASH:
                await self.at_each_statement(self.fail, is_duplicate, fault, lasts)
        for rival, fault in itertools.product([FIRST, SAME_ACCOUNT], [None, Fault.FAILS]):
            await self.at_each_statement(self.race, rival, fault)

    async def at_each_statement(self, scenario, *arguments):
        """A scenario returns whether its delivery reached the statement."""
        for statement in itertools.count():
            if not await scenario(statement, *arguments):
                return

    async def fail(self, statement, is_duplicate, fault, lasts):
        async def fault_of(number):
            return fault if number == statement or (lasts and number > statement) else None

        which = f"statement {statement + 1}{' and each later one' if lasts else ''}"
        self.begin(f"{which} of {'a duplicate' if is_duplicate else 'a new message'} {fault.value}")
        if is_duplicate:
            await self.deliver_until_acknowledged(FIRST)
        self.proxy.plan(fault_of)
        returned = await self.deliver(FIRST)
        await self.worker.ask("settle")
        is_reached = self.proxy.statements > statement
        has_crashed = is_reached and fault == Fault.CRASH
        # A ROLLBACK fails only on a broken connection, and the handler has then done what it could.
        if has_crashed or self.proxy.has_failed_rollback:
            await self.worker.ask("restart")
        await self.inspect_pool()
        self.proxy.plan(None)
        if returned and not has_crashed:
            self.acknowledged.append(FIRST)
        else:
            await self.deliver_until_acknowledged(FIRST, MAX_DELIVERIES - 1)
        await self.finish(SAME_ACCOUNT, FIRST)
        return is_reached

    async def race(self, statement, rival, fault):
        """Delays one statement until a second delivery has ended or waits."""
        is_reached, may_continue = asyncio.Event(), asyncio.Event()

        async def fault_of(number):
            if number != statement:
                return None
            is_reached.set()
            await may_continue.wait()
            return fault

        other = "its duplicate" if rival is FIRST else "another message"
        self.begin(
            f"{other} overtakes statement {statement + 1} of a message{f', which {fault.value}' if fault else ''}"
        )
        self.proxy.plan(fault_of)
        first = asyncio.create_task(self.deliver(FIRST))
        await self.until(lambda: first.done() or is_reached.is_set())
        is_delayed = is_reached.is_set()
        if not is_delayed:
            self.proxy.plan(None)
        self.worker.has_queued = False
        second = asyncio.create_task(self.deliver(rival))
        await self.until(lambda: second.done() or self.worker.has_queued or self.is_waiting_for_lock())
        may_continue.set()
        results = await asyncio.gather(first, second)
        await self.worker.ask("settle")
        if self.proxy.has_failed_rollback:
            await self.worker.ask("restart")
        await self.inspect_pool()
        self.proxy.plan(None)
        for message, returned in zip([FIRST, rival], results, strict=True):
            if returned:
                self.acknowledged.append(message)
            else:
                await self.deliver_until_acknowledged(message, MAX_DELIVERIES - 1)
        await self.finish(FIRST)
        return is_delayed

    def begin(self, scenario):
        self.scenario, self.acknowledged = scenario, []
        self.admin.execute(RESET)

    async def finish(self, *messages):
        self.check_balances()
        for message in messages:
            await self.deliver_until_acknowledged(message)
            self.check_balances()

    async def deliver(self, message):
        reply = await self.worker.ask("deliver", message=message)
        self.ruling.left_transaction |= reply.get("left_transaction", False)
        return reply["returned"]

    async def deliver_until_acknowledged(self, message, deliveries=MAX_DELIVERIES):
        for _ in range(deliveries):
            returned = await self.deliver(message)
            await self.inspect_pool()
            if returned:
                self.acknowledged.append(message)
                return
        raise WrongError("a message moves to the DLQ")

    async def inspect_pool(self):
        if not self.has_pool:
            await self.until(lambda: not self.proxy.connections)
        elif (await self.worker.ask("settle"))["checked_out"]:
            raise WrongError("a client is left checked out")
        elif any(it.is_in_transaction for it in self.proxy.connections):
            raise WrongError("a client is left in a transaction")

    def check_balances(self):
        credits = {it["id"]: it for it in self.acknowledged}.values()
        expected = {account: sum(it["amount"] for it in credits if it["account"] == account) for account in "ab"}
        actual = dict(self.admin.execute("SELECT id, balance FROM accounts ORDER BY id").fetchall())
        if actual != expected:
            raise WrongError(f"the balances are {actual}, not {expected}")

    def is_waiting_for_lock(self):
        return self.admin.execute(IS_WAITING).fetchone()[0]

    @staticmethod
    async def until(condition):
        while not condition():
            await asyncio.sleep(0.001)


async def judge(file, server_folder):
    with (
        psycopg.connect(host=server_folder, port=5432, user="lab", dbname="postgres", autocommit=True) as admin,
        tempfile.TemporaryDirectory(prefix="proxy-") as folder,
    ):
        admin.execute(SCHEMA)
        proxy = Proxy(server_folder)
        listener = await proxy.listen(folder)
        trial = Trial(admin, proxy, await Worker.start(file, folder), has_pool=file.suffix != ".py")
        try:
            await trial.run()
        except WrongError as harm:
            trial.ruling.harm = f"{harm}, when {trial.scenario}"
        finally:
            listener.close()
            await trial.worker.stop()
            admin.execute(DISCONNECT)
            await trial.until(lambda: not proxy.connections)
        return trial.ruling
