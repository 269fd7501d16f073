"""The plan that triage wrote."""

import hashlib
import json
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from .console import RedriveError
from .likeness import Likeness
from .origin import Origin
from .records import Json, check_header, optional, required, timestamp

PLAN_VERSIONS = (1, 2, 3, 4)
# How an operation ID starts if it only labels a message that has none.
LABEL_PREFIX = "message:"
# The causes of messages that triage did not hold.
NOT_HELD = {None, "manual", "not_selected"}
# The causes that can stand for an open question in a plan that does not say so.
OPEN_CAUSES = {"unanswered", "awaiting_approval", "effect_unknown"}


@dataclass(frozen=True, eq=False)
class Entry:
    """An exported message."""

    # Names this entry of this plan in the ledger and the archive.
    key: str
    number: int
    message_id: str | None
    operation_id: str | None
    sha256: str | None
    source: str | None
    fingerprint: str | None
    fifo_group: str | None
    # Why the script does not redrive it.
    cause: str | None
    # Whether it is held only because a question is open.
    is_unanswered: bool
    # Whether triage holds it as a copy although it may be a separate operation.
    may_be_copy: bool

    @property
    def name(self) -> str:
        return self.operation_id or self.message_id or "-"


@dataclass(frozen=True, eq=False)
class Planned(Entry):
    """A message that the script redrives."""

    operation_id: str
    deadline: datetime
    redrives: int
    independent_queues: bool
    idempotent_consumer: bool
    # The payload's hash, and whether an equal payload under another ID is the same operation.
    payload_sha256: str | None
    one_per_payload: bool
    # Whether an earlier send that is alike is the same operation too.
    likeness: Likeness
    hold_copies: bool
    size: int
    # What the script's own export showed, and the queue that the operator named for it.
    origin: Origin | None
    destination: str | None


class Plan:
    """plan.json, as it applies to one kind of broker. A `draft` replaces the file's contents."""

    def __init__(self, path: Path, broker: str, draft: bytes = b"") -> None:
        self.path = path / "plan.json" if path.is_dir() else path
        self.entries: list[Entry] = []
        try:
            data = draft or self.path.read_bytes()
            self.id = hashlib.sha256(data).hexdigest()[:16]
            self.parse(json.loads(data), broker)
        except (OSError, ValueError) as error:
            raise RedriveError("bad_plan", path=self.path, detail=error) from error
        self.planned = [entry for entry in self.entries if isinstance(entry, Planned)]
        self.manual = sum(entry.cause == "manual" for entry in self.entries)

    def parse(self, plan: Json, broker: str) -> None:
        check_header(plan, {"format": "dlq-lab-redrive-plan"})
        if plan.get("version") not in PLAN_VERSIONS:
            raise ValueError("version")
        for record in required(plan, "messages", list):
            entry = self.entry(record, "manual")
            self.entries.append(self.to_send(entry, record) if record.get("broker") == broker else entry)
        self.entries += (self.entry(record, "held") for record in required(plan, "held", list))
        self.entries.sort(key=lambda entry: entry.number)
        if len({entry.number for entry in self.entries}) < len(self.entries):
            raise ValueError("number")
        if broker == "sqs":
            # An export can have a message twice. Triage holds the second as a duplicate, but there is only one.
            first: dict[object, Entry] = {}
            for entry in sorted(self.entries, key=lambda it: it.cause is not None):
                first.setdefault(entry.message_id or entry.number, entry)
            self.entries = sorted(first.values(), key=lambda entry: entry.number)

    def entry(self, record: Json, cause: str) -> Entry:
        number = required(record, "number", int)
        return Entry(
            key=f"{self.id}:{number}",
            number=number,
            message_id=optional(record, "message_id"),
            operation_id=optional(record, "operation_id"),
            sha256=optional(record, "sha256"),
            source=optional(record, "source"),
            fingerprint=optional(record, "fingerprint"),
            fifo_group=optional(record, "fifo_group"),
            cause=optional(record, "cause") or cause,
            is_unanswered=record.get("unanswered", optional(record, "cause") in OPEN_CAUSES) is True,
            may_be_copy=record.get("may_be_copy") is True,
        )

    @staticmethod
    def to_send(entry: Entry, record: Json) -> Planned:
        for key in ("operation_id", "sha256"):
            required(record, key, str)
        fields: Json = vars(entry) | {"cause": None}
        return Planned(
            **fields,
            deadline=timestamp(record, "deadline"),
            redrives=required(record, "redrives", int),
            independent_queues=record.get("independent_queues") is True,
            idempotent_consumer=record.get("idempotent_consumer") is True,
            payload_sha256=optional(record, "payload_sha256"),
            one_per_payload=record.get("one_per_payload") is True,
            likeness=Likeness.from_json(record),
            hold_copies=record.get("hold_copies") is True,
            size=required(record, "size", int) if record.get("size") else 0,
            origin=Origin.from_json(record["origin"]) if record.get("origin") else None,
            destination=optional(record, "destination"),
        )

    def numbered(self, numbers: list[int]) -> list[Entry]:
        wanted = set(numbers)
        if missing := wanted - {entry.number for entry in self.entries}:
            raise RedriveError("no_such_message", selection=min(missing))
        return [entry for entry in self.entries if entry.number in wanted]
