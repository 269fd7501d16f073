"""Compares an export of `dlq-lab redrive` with the earlier rounds in its folder."""

from dataclasses import replace

from .broker import Message
from .console import SilentConsole
from .history import fates, unsettled_entries
from .identity import Identity
from .reconcile import Reconciliation
from .scan import Queue, Scan


def update_last_note(queue: Queue, scan: Scan, messages: list[Message]) -> None:
    """Rewrites the final note of the latest plan with what the export has read."""
    plan = queue.rounds[max(queue.rounds)]
    scan.pair(messages, plan.entries, unsettled_entries(plan, queue))
    console = SilentConsole(**vars(queue.console))
    Reconciliation(plan, replace(queue, console=console), scan, {}).report()


def still_missed(queue: Queue, messages: list[Message]) -> int | None:
    """Returns how many of the messages that an earlier export missed are not among these, or None if none is left."""
    if queue.missed is None:
        return None
    identity = Identity(queue.ledger, queue.broker)
    known = {entry.message_id for plan in queue.rounds.values() for entry in plan.entries}
    new = sum(message.message_id not in known and not identity.parent(message) for message in messages)
    return queue.missed - new if new < queue.missed else None


def may_be_over(queue: Queue, messages: list[Message]) -> bool:
    """Whether the latest plan was carried out, every send has a result, and no message here is the incident's."""
    last, identity = queue.rounds[max(queue.rounds)], Identity(queue.ledger, queue.broker)
    entries = [entry for plan in queue.rounds.values() for entry in plan.entries]
    # A held, restored or returned message has its body, unless a job's retries rewrote that.
    bodies, keys = {entry.sha256 for entry in entries}, {entry.key for entry in entries}
    names = {entry.fingerprint or entry.message_id for entry in entries}
    parents = filter(None, map(identity.parent, messages))
    return (
        set(last.planned) <= set(fates(last, queue, live=()))
        and all(attempt.event != "intent" for attempt in queue.ledger.attempts())
        and not any(message.sha256 in bodies or message.fingerprint in names for message in messages)
        and not any(parent.entry in keys for parent in parents)
    )
