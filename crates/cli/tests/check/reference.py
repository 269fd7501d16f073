"""A solution to the Python starter."""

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
        if self.record.state != "READY":
            return self.record.state
        if self._has_new_id() or self._differs(self.record.body):
            return self._enter("HELD")
        self.record.receives_this_cycle = 0
        for _attempt in range(MAX_RECEIVES):
            self._count_receive()
            if self._supports(self.record.body):
                return self._enter("SUCCEEDED")
        self.quarantine.append(self.record)
        return self._enter("QUARANTINED")

    def redrive(self, *, approved: bool, remediation_fixed: bool, body: dict[str, Any] | None = None) -> str:
        if body is None:
            body = self.record.body
        if self.record.state != "QUARANTINED":
            return self._hold("not_quarantined")
        if not approved:
            return self._hold("approval_required")
        if not remediation_fixed or not self._supports(body):
            return self._hold("unfixed")
        if self.record.unknown_effect:
            return self._hold("unknown_effect")
        if self._age() >= TTL_TICKS:
            return self._hold("expired")
        if self._has_new_id():
            return self._hold("operation_id_changed")
        if self._differs(self.record.body) or self._differs(body):
            return self._hold("body_changed")
        if self.record.redrives >= MAX_REDRIVES:
            return self._hold("replay_limit")
        self.record.redrives += 1
        self.record.receives_this_cycle = 0
        return self._enter("REDRIVEN")

    def consume(self) -> str:
        if self.record.state != "REDRIVEN":
            return self.record.state
        if self.record.unknown_effect:
            return self._hold("unknown_effect")
        if self._age() >= TTL_TICKS:
            return self._hold("expired")
        if self._has_new_id():
            return self._hold("operation_id_changed")
        if self._differs(self.record.body):
            return self._hold("body_changed")
        if not self._supports(self.record.body):
            return self._hold("unfixed")
        self._count_receive()
        return self._enter("SUCCEEDED")

    def _age(self) -> int:
        return self.now - self.record.created_at

    def _has_new_id(self) -> bool:
        return self.record.operation_id != self.record.original_operation_id

    def _differs(self, body: dict[str, Any]) -> bool:
        return body_hash(body) != self.record.original_hash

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
