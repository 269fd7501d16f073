"""What the operator must know before archiving held messages."""

from collections.abc import Iterable

from .console import MAX_LISTED, Console
from .plan import Entry, Planned


def may_be_copy(entry: Entry, outcome: str | None) -> bool:
    """Whether only a term may hold the entry: in triage, or in a run that gave it this outcome."""
    is_compared = isinstance(entry, Planned) and (entry.one_per_payload or entry.hold_copies)
    return entry.may_be_copy or (is_compared and outcome == "duplicate")


def numbers_of(entries: list[Entry]) -> str:
    numbers = [f"#{number}" for number in sorted(entry.number for entry in entries)]
    return ", ".join(numbers[:MAX_LISTED] + (["…"] if len(numbers) > MAX_LISTED else []))


def say_possible_copies(entries: Iterable[Entry], outcomes: dict[Entry, str], console: Console) -> None:
    if possible := [entry for entry in entries if may_be_copy(entry, outcomes.get(entry))]:
        console.say("possible_copies", numbers=numbers_of(possible))
