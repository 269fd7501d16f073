"""The write-ahead log of sends."""

import re
from collections import defaultdict
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Literal

from .broker import Broker, Message
from .console import RedriveError
from .jobs import Job
from .journal import Journal, lock, open_private
from .likeness import Likeness
from .records import Json, digest, optional, required, timestamp

LEDGER_HEADER = {"format": "dlq-lab-redrive-ledger", "version": 1}
# How far this machine's clock may be ahead of the broker's.
CLOCK_SKEW = timedelta(minutes=1)
# AWS documents that a queue's counts can lag for at least a minute.
COUNT_LAG = timedelta(minutes=2)


@dataclass(eq=False)
class Attempt:
    """One send, from its intent to its latest event."""

    operation_id: str
    redrive: int
    at: datetime
    entry: str | None
    message_id: str | None
    sha256: str | None
    payload_sha256: str | None
    likeness: Likeness
    fingerprint: str
    # How many messages in the DLQ had this fingerprint.
    copies: int
    origin: str | None
    destination: str | None
    redrive_id: str
    connection: str | None
    job: Job | None
    event: str = "intent"
    sent_id: str | None = None


class Ledger:
    """A queue's ledger, locked until `stack` closes.

    A result belongs to its operation's latest intent, so an operation has at most one unresolved send.
    """

    def __init__(self, directory: Path, broker: Broker, stack: ExitStack) -> None:
        self.queue = broker.identity
        # Failed attempts are removed from these: they had no effect.
        self.by_operation: dict[str, list[Attempt]] = defaultdict(list)
        self.by_fingerprint: dict[str, list[Attempt]] = defaultdict(list)
        # A send is also under the hash of its payload.
        self.by_body: dict[str | None, list[Attempt]] = defaultdict(list)
        self.by_content: dict[str | None, list[Attempt]] = defaultdict(list)
        self.by_lineage: dict[str | None, Attempt] = {}
        self.by_job: dict[str, list[Attempt]] = defaultdict(list)
        self.delete_times: list[datetime] = []
        name = re.sub(r"[^A-Za-z0-9_-]", "_", self.queue.rpartition(":")[2])[:80]
        self.path = directory / f"{name}-{digest(self.queue)[:16]}.jsonl"
        lock_file = stack.enter_context(open_private(self.path.with_suffix(".lock")))
        try:
            lock(lock_file)
        except (BlockingIOError, PermissionError) as error:
            raise RedriveError("locked", queue=self.queue) from error
        header = {**LEDGER_HEADER, "queue": self.queue, "cluster": broker.cluster}
        self.journal = Journal(self.path, header, self.apply, stack)
        self.journal.load("bad_ledger")
        self.journal.open()
        self.cluster = self.journal.header.get("cluster")

    def apply(self, record: Json) -> None:
        event = required(record, "event", str)
        operation_id = required(record, "operation_id", str)
        redrive = required(record, "redrive", int)
        last = self.last(operation_id)
        if event == "intent":
            fingerprint, job = required(record, "fingerprint", str), record.get("job")
            attempt = Attempt(
                operation_id=operation_id,
                redrive=redrive,
                at=timestamp(record, "at"),
                entry=optional(record, "entry"),
                message_id=optional(record, "message_id"),
                sha256=optional(record, "sha256"),
                payload_sha256=optional(record, "payload_sha256"),
                likeness=Likeness.from_json(record),
                fingerprint=fingerprint,
                copies=required(record, "copies", int),
                origin=optional(record, "origin"),
                destination=optional(record, "destination"),
                redrive_id=optional(record, "redrive_id") or digest(self.queue, fingerprint, redrive),
                connection=optional(record, "connection"),
                job=Job(required(job, "id", str), required(job, "retries", int)) if job else None,
            )
            for index in self.indexes(attempt):
                index.append(attempt)
            self.by_lineage[attempt.redrive_id] = attempt
        elif last is None or last.redrive != redrive:
            raise ValueError("redrive")
        elif (last.event, event) == ("intent", "failed"):
            last.event = event
            for index in self.indexes(last):
                index.remove(last)
        elif (last.event, event) in {("intent", "sent"), ("sent", "deleted")}:
            last.event = event
            if event == "deleted" and record.get("at"):
                self.delete_times.append(timestamp(record, "at"))
            if sent_id := optional(record, "sent_id"):
                last.sent_id = sent_id
                self.by_lineage[sent_id] = last
        else:
            raise ValueError("event")

    def indexes(self, attempt: Attempt) -> list[list[Attempt]]:
        return [
            self.by_operation[attempt.operation_id],
            self.by_fingerprint[attempt.fingerprint],
            self.by_body[attempt.sha256],
            *([self.by_body[attempt.payload_sha256]] if attempt.payload_sha256 else []),
            *(self.by_content[sha256] for sha256 in attempt.likeness.hashes()),
            *([self.by_job[attempt.job.id]] if attempt.job else []),
        ]

    def last(self, operation_id: str) -> Attempt | None:
        attempts = self.by_operation.get(operation_id)
        return attempts[-1] if attempts else None

    def retried(self, message: Message) -> Attempt | None:
        """Returns the send of a job that then failed again, after its worker had retried it."""
        if message.job and message.died_at:
            for attempt in reversed(self.by_job.get(message.job.id, [])):
                has_more_retries = attempt.job and message.job.retries > attempt.job.retries
                if has_more_retries and message.died_at >= attempt.at - CLOCK_SKEW:
                    return attempt
        return None

    def source_of(self, message: Message) -> Attempt | None:
        """Returns the send that a message itself shows it came back from."""
        return self.by_lineage.get(message.lineage) or self.retried(message)

    def recent_deletes(self) -> int:
        """How many messages a lagging count can have too many."""
        since = datetime.now(UTC) - COUNT_LAG
        return sum(at >= since for at in self.delete_times)

    def attempts(self) -> list[Attempt]:
        return [attempt for attempts in self.by_operation.values() for attempt in attempts]

    def record(
        self, event: Literal["intent", "sent", "failed"], operation_id: str, redrive: int, **details: object
    ) -> None:
        self.journal.append({"event": event, "operation_id": operation_id, "redrive": redrive}, **details)

    def record_deleted(self, attempt: Attempt) -> None:
        if attempt.event == "sent" and attempt is self.last(attempt.operation_id):
            self.journal.append({"event": "deleted", "operation_id": attempt.operation_id, "redrive": attempt.redrive})
        # After a later intent the format cannot record it, and the next run checks the queue again.
        attempt.event = "deleted"
