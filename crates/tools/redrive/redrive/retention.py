"""Finds the exported SQS messages that the DLQ's retention period has deleted since."""

import json
from contextlib import suppress
from datetime import UTC, datetime, timedelta

from .plan import Entry, Plan
from .records import timestamp
from .sqs import sent_at

# `dlq-lab redrive` keeps each export beside its plan.
EXPORT_NAME = "export.json"


def past_retention(plan: Plan, missing: list[Entry], planned_at: datetime, period: timedelta) -> set[Entry]:
    """Without the export, a message is only known to be older than its plan."""
    now = datetime.now(UTC)
    if not missing or planned_at + period <= now:
        return set(missing)
    expired = set()
    with suppress(OSError, ValueError, KeyError, TypeError), plan.path.with_name(EXPORT_NAME).open("rb") as lines:
        for record in map(json.loads, lines):
            # The period may have been raised since, and a restored message is exported with its original time.
            if max(timestamp(record["dlq_lab"], "retention_ends"), sent_at(record) + period) <= now:
                expired.add(record["MessageId"])
    return {entry for entry in missing if entry.message_id in expired}
