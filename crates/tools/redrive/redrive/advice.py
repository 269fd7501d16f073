"""What the operator must know before archiving held messages."""

from collections import defaultdict
from collections.abc import Iterable

from .console import MAX_LISTED, Console, listed
from .identity import Identity
from .plan import Entry, Planned


def may_be_copy(entry: Entry, outcome: str | None) -> bool:
    """Whether the entry may be a separate operation: according to triage, or to a run that gave it this outcome."""
    is_compared = isinstance(entry, Planned) and (entry.one_per_payload or entry.hold_copies)
    return entry.may_be_copy or (is_compared and outcome == "duplicate")


def numbers_of(entries: list[Entry]) -> str:
    numbers = [f"#{number}" for number in sorted(entry.number for entry in entries)]
    return ", ".join(numbers[:MAX_LISTED] + (["…"] if len(numbers) > MAX_LISTED else []))


def say_possible_copies(entries: Iterable[Entry], outcomes: dict[Entry, str], console: Console) -> None:
    if possible := [entry for entry in entries if may_be_copy(entry, outcomes.get(entry))]:
        console.say("possible_copies", numbers=numbers_of(possible))


def say_conflicts(held: Iterable[Entry], identity: Identity, console: Console) -> None:
    """Archiving every held message would lose an operation whose messages have different bodies."""
    by_operation: dict[str, list[Entry]] = defaultdict(list)
    for entry in held:
        if entry.cause == "conflict" and entry.operation_id:
            by_operation[entry.operation_id].append(entry)
    unsent: list[str] = []
    sent: list[str] = []
    for operation, entries in by_operation.items():
        if len({entry.sha256 for entry in entries}) > 1:
            was_sent = any(map(identity.was_sent_with_other_body, entries))
            (sent if was_sent else unsent).append(f"{operation} ({numbers_of(entries)})")
    if unsent:
        console.say("next_conflict", operations=listed(unsent))
    if sent:
        console.say("sent_conflict", operations=listed(sent))
