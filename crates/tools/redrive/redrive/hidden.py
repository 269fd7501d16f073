"""Remembers until when SQS may hide messages, because a command received them and never released them."""

import json
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from .records import check_header, json_line, required, rfc3339, timestamp

HIDDEN_HEADER = {"format": "dlq-lab-redrive-hidden", "version": 1}
# The file is written at most this often, and so gives a time up to this much too late.
WRITE_INTERVAL = timedelta(seconds=1)


class HiddenLog:
    """A small file beside the ledger, under its lock. Without it, a missing message waits a whole timeout."""

    def __init__(self, path: Path, visibility_timeout: int, is_export: bool) -> None:
        self.path, self.timeout, self.is_export = path, timedelta(seconds=visibility_timeout), is_export
        # The last receive of an earlier command that did not release, when that ends, and whether it was an export.
        self.received: datetime | None = None
        self.until: datetime | None = None
        self.was_export = False
        # When each message that went missing for another reason can be expected back, by its ID.
        self.missing: dict[str, datetime] = {}
        self.written: datetime | None = None
        with suppress(OSError, ValueError):
            saved = json.loads(path.read_bytes())
            check_header(saved, HIDDEN_HEADER)
            missing = required(saved, "missing", dict)
            self.missing = {name: timestamp(missing, name) for name in missing}
            if saved.get("until") is not None:
                self.received, self.until = timestamp(saved, "received"), timestamp(saved, "until")
            self.was_export = saved.get("is_export") is True
        # What a kill at this moment would leave hidden.
        self.at_risk = (self.received, self.until, self.was_export)

    @property
    def is_hiding(self) -> bool:
        return self.until is not None and self.until > datetime.now(UTC)

    def note_receive(self, wait: int) -> None:
        """Call it before the request, which a kill may follow."""
        now = datetime.now(UTC)
        until = now + timedelta(seconds=wait) + self.timeout
        if self.written is None or until > self.written:
            self.written = max(until + WRITE_INTERVAL, self.until or now)
            self.at_risk = (now, self.written, self.is_export or (self.was_export and self.is_hiding))
            self.save()

    def note_release(self) -> None:
        if self.written:
            self.written, self.at_risk = None, (self.received, self.until, self.was_export)
            self.save()

    def reappears_by(self, message_id: str, planned_at: datetime) -> datetime:
        """Returns when a missing message is visible again, if it is only hidden."""
        if self.received and self.until and self.received >= planned_at:
            return self.until
        return self.missing.setdefault(message_id, datetime.now(UTC) + self.timeout)

    def note_found(self, message_ids: set[str | None]) -> None:
        self.missing = {name: at for name, at in self.missing.items() if name not in message_ids}

    def save(self) -> None:
        received, until, is_export = self.at_risk
        times = {name: at and rfc3339(at, "milliseconds") for name, at in (("received", received), ("until", until))}
        missing = {name: rfc3339(at, "milliseconds") for name, at in self.missing.items()}
        draft = self.path.with_suffix(".draft")
        draft.touch(mode=0o600)
        draft.write_bytes(json_line({**HIDDEN_HEADER, **times, "is_export": is_export, "missing": missing}))
        draft.replace(self.path)
