"""Keeps a message from overtaking one that comes before it in the plan."""

from collections import defaultdict, deque

from .archive_file import Archive
from .console import RefusalError
from .plan import Entry, Plan

# Refusals that can end at any moment, for any message to that queue. No dry run finds `key_changes`, so the operator
# can lift it only after the sending has started.
TRANSIENT_CODES = {"queue_full", "no_consumer", "alarm", "key_changes"}


class Order:
    """What a run has sent so far, and what it has had to skip."""

    def __init__(self, plan: Plan) -> None:
        # The entries that were sent or archived.
        self.gone: set[Entry] = set()
        # The first planned message that an incomplete read did not return.
        self.missing: Entry | None = None
        self.refusals: dict[str | None, RefusalError] = {}
        self.groups: dict[str | None, deque[Entry]] = defaultdict(deque)
        for entry in plan.entries:
            if entry.fifo_group:
                self.groups[entry.fifo_group].append(entry)

    def check(self, entry: Entry, destination: str | None) -> None:
        group = self.groups[entry.fifo_group]
        while group and group[0] in self.gone:
            group.popleft()
        if group and group[0].number < entry.number:
            raise RefusalError("out_of_order", first=group[0].number)
        if self.missing and self.missing.number < entry.number:
            raise RefusalError("behind_missing", first=self.missing.number)
        if refusal := self.refusals.get(destination):
            raise RefusalError(refusal.code, **refusal.values)

    def note_refusal(self, refusal: RefusalError, destination: str | None) -> None:
        if refusal.code in TRANSIENT_CODES:
            self.refusals[destination] = refusal


def expected_order(plan: Plan, archive: Archive) -> list[Entry]:
    """Returns the order in which a run will come to the entries. In a FIFO group, a restored message comes last."""
    restored = {archived.entry: position for position, archived in enumerate(archive.restored, 1)}
    return sorted(plan.entries, key=lambda entry: restored.get(entry.key, 0) if entry.fifo_group else 0)
