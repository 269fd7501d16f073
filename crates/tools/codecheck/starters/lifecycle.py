"""A naive message lifecycle. Run `dlq-lab check` on this file, fix the failing run, and repeat."""

from __future__ import annotations

import hashlib
import json
from typing import Any

MAX_RECEIVES = 3
MAX_REDRIVES = 1
TTL_TICKS = 12


def body_hash(body: dict[str, Any]) -> str:
    """The SHA-256 of the canonical JSON, so the order of keys does not matter."""
    canonical = json.dumps(body, ensure_ascii=False, separators=(",", ":"), sort_keys=True)
    return hashlib.sha256(canonical.encode()).hexdigest()


class Record:
    """One message. Its state is READY, RETRY, QUARANTINED, HELD, REDRIVEN or SUCCEEDED."""

    def __init__(self, operation_id: str, body: dict[str, Any], trace_id: str, created_at: int) -> None:
        self.operation_id = operation_id
        self.body = body
        self.trace_id = trace_id
        self.created_at = created_at
        self.original_operation_id = operation_id
        self.original_hash = body_hash(body)
        self.state = "READY"
        self.unknown_effect = False
        self.receives_this_cycle = 0
        self.total_receives = 0
        self.redrives = 0


class Demo:
    """A consumer and its message. The checker changes these attributes between calls."""

    def __init__(self) -> None:
        self.record = Record("video-review-17", {"schema_version": 2, "video_id": "V-17"}, "trace-demo-17", 0)
        self.supported_schemas = {1}
        self.quarantine: list[Record] = []
        self.now = 0

    def receive_cycle(self) -> str:
        """Runs only from READY; in any other state it changes nothing.

        If the operation ID or body has changed, it enters and returns HELD before any receive is counted.
        """
        if self.record.state != "READY":
            return self.record.state
        self.record.receives_this_cycle = 0
        for _attempt in range(MAX_RECEIVES):
            self._count_receive()
            if self._supports(self.record.body):
                return self._enter("SUCCEEDED")
        self.quarantine.append(self.record)
        return self._enter("QUARANTINED")

    def redrive(self, *, approved: bool, remediation_fixed: bool, body: dict[str, Any] | None = None) -> str:
        """The first gate that fails holds the message with its reason. `body` is a candidate, and is never stored.

        not_quarantined       the state is not QUARANTINED
        approval_required     the redrive is not approved
        unfixed               the cause is not fixed, or the schema of the candidate (else the body) is not supported
        unknown_effect        the outcome of a side effect is unknown
        expired               the age is TTL_TICKS or more
        operation_id_changed  the operation ID is not the original
        body_changed          the stored or candidate body is not the original
        replay_limit          it was already redriven MAX_REDRIVES times
        """
        if self.record.state != "QUARANTINED":
            return self._hold("not_quarantined")
        self.record.redrives += 1
        self.record.receives_this_cycle = 0
        return self._enter("REDRIVEN")

    def consume(self) -> str:
        """Runs only from REDRIVEN; in any other state it changes nothing.

        Anything can change after the redrive, so check again before counting: unknown_effect, expired,
        operation_id_changed, body_changed, and unfixed (the schema is not supported), in that order.
        """
        if self.record.state != "REDRIVEN":
            return self.record.state
        self._count_receive()
        return self._enter("SUCCEEDED")

    def _supports(self, body: dict[str, Any]) -> bool:
        return body.get("schema_version") in self.supported_schemas

    def _count_receive(self) -> None:
        self.record.receives_this_cycle += 1
        self.record.total_receives += 1

    def _enter(self, state: str) -> str:
        self.record.state = state
        return state

    def _hold(self, reason: str) -> str:
        self._enter("HELD")
        return f"HELD:{reason}"
