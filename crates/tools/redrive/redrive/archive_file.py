"""The private file that keeps archived messages, and who archived and restored them."""

from collections import defaultdict
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from .broker import Broker, Message
from .console import RedriveError
from .journal import Journal
from .ledger import Ledger
from .plan import Entry
from .records import Json, optional, required, timestamp

ARCHIVE_HEADER = {"format": "dlq-lab-redrive-archive", "version": 1}
ARCHIVE_STEPS = {
    ("archived", "removed"),
    ("removed", "restoring"),
    ("restoring", "removed"),
    ("restoring", "restored"),
}


@dataclass(eq=False)
class Archived:
    """One archived message, with its latest event."""

    number: int
    message: Message
    at: datetime
    entry: str
    operation_id: str | None
    who: str
    reason: str
    # How many equal messages were in the DLQ before it was removed, or before it was restored.
    copies: int
    cluster: str | None
    event: str = "archived"

    @property
    def name(self) -> str:
        return self.operation_id or self.message.message_id or "-"


class Archive:
    """A queue's archive, under its ledger's lock. The file is created for the first message."""

    def __init__(self, ledger: Ledger, broker: Broker, stack: ExitStack) -> None:
        self.broker, self.first_cluster = broker, ledger.cluster
        self.records: list[Archived] = []
        # In the order in which they went back to the end of the DLQ.
        self.restored: list[Archived] = []
        self.by_fingerprint: dict[str, list[Archived]] = defaultdict(list)
        self.path = ledger.path.parent / "archives" / ledger.path.name
        self.journal = Journal(self.path, {**ARCHIVE_HEADER, "queue": ledger.queue}, self.apply, stack)
        self.journal.load("bad_archive")

    def apply(self, record: Json) -> None:
        event, number = required(record, "event", str), required(record, "record", int)
        if event == "archived" and number == len(self.records) + 1:
            archived = Archived(
                number=number,
                message=self.message_of(record),
                at=timestamp(record, "at"),
                entry=required(record, "entry", str),
                operation_id=optional(record, "operation_id"),
                who=required(record, "who", str),
                reason=required(record, "reason", str),
                copies=required(record, "copies", int),
                cluster=optional(record, "cluster") or self.first_cluster,
            )
            self.records.append(archived)
            self.by_fingerprint[archived.message.fingerprint].append(archived)
            return
        if not 0 < number <= len(self.records) or (self.records[number - 1].event, event) not in ARCHIVE_STEPS:
            raise ValueError("event")
        archived = self.records[number - 1]
        archived.event = event
        if event == "restoring":
            archived.copies = required(record, "copies", int)
        elif event == "restored":
            self.restored.append(archived)
            self.broker.remember_restored(archived.message, optional(record, "sent_id"))

    def message_of(self, record: Json) -> Message:
        try:
            message = self.broker.deserialize(required(record, "message", dict))
        except Exception as error:
            raise ValueError("message") from error
        if message.sha256 != record.get("sha256") or self.broker.content(message) != record.get("content"):
            raise ValueError("sha256")
        return message

    def add(self, message: Message, entry: Entry, copies: int, who: str, reason: str) -> Archived:
        """Writes a message, syncs it and reads it back. Only then may the caller delete it."""
        saved = self.broker.serialize(message)
        offset = self.journal.append(
            {"event": "archived", "record": len(self.records) + 1},
            who=who,
            reason=reason,
            entry=entry.key,
            operation_id=entry.operation_id,
            copies=copies,
            cluster=self.broker.cluster,
            sha256=message.sha256,
            content=self.broker.content(message),
            message=saved,
        )
        if self.broker.serialize(self.message_of(self.journal.read_back(offset))) != saved:
            raise RedriveError("bad_archive", path=self.path, line=len(self.records) + 1, detail="message")
        return self.records[-1]

    def record(self, event: Literal["removed", "restoring", "restored"], archived: Archived, **details: object) -> None:
        self.journal.append({"event": event, "record": archived.number}, **details)

    def having(self, *events: str) -> list[Archived]:
        return [archived for archived in self.records if archived.event in events]
