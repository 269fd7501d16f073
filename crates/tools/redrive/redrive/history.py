"""Finds what the ledger and the archive say about each entry of a plan."""

from collections import Counter, defaultdict
from collections.abc import Iterable

from .archive_file import Archived
from .identity import Identity
from .ledger import Attempt
from .matching import copy_key, operation_of
from .plan import Entry, Plan, Planned
from .scan import Queue

Fate = Attempt | Archived


def own_fates(plan: Plan, queue: Queue) -> dict[Entry, Fate]:
    """Returns the entries that were sent or archived under this plan."""
    records: list[Fate] = [*queue.archive.having("archived", "removed"), *queue.ledger.attempts()]
    by_key = {record.entry: record for record in records}
    return {entry: by_key[entry.key] for entry in plan.entries if entry.key in by_key}


def unsettled_entries(plan: Plan, queue: Queue) -> list[Entry]:
    """Returns the entries that can still have a message in the DLQ."""
    own = own_fates(plan, queue)
    return [entry for entry in plan.entries if entry not in own or own[entry].event == "intent"]


def fates(plan: Plan, queue: Queue, live: Iterable[Entry | None]) -> dict[Entry, Fate]:
    """Also explains each entry that is not `live` by a record of another plan, if one fits. No record is used twice."""
    found, identity = own_fates(plan, queue), Identity(queue.ledger, queue.broker)
    sizes = Counter(map(copy_key, plan.entries))
    used, is_live = set(found.values()), set(live)
    records: dict[tuple[str | None, str | None], list[Fate]] = defaultdict(list)
    for attempt in queue.ledger.attempts():
        records[attempt.message_id, attempt.sha256].append(attempt)
    for archived in queue.archive.having("archived", "removed"):
        records[archived.message.message_id, archived.message.sha256].append(archived)

    def fits(entry: Entry, record: Fate) -> bool:
        # A record that saw more copies than the export is older than the export.
        if record in used or record.copies > sizes[copy_key(entry)]:
            return False
        if entry.fingerprint:
            return entry.fingerprint == (record if isinstance(record, Attempt) else record.message).fingerprint
        if queue.broker.has_unique_ids:
            return True
        if operation_of(entry) not in {None, record.operation_id}:
            return False
        if isinstance(record, Archived):
            return not (entry.source and record.message.queues) or entry.source in record.message.queues
        is_later = not isinstance(entry, Planned) or record.redrive > entry.redrives
        return is_later and identity.counts_for(record, entry.source)

    for entry in sorted(plan.entries, key=lambda it: not isinstance(it, Planned)):
        if entry not in found and entry not in is_live:
            record = next((it for it in records[entry.message_id, entry.sha256] if fits(entry, it)), None)
            if record:
                found[entry] = record
                used.add(record)
    return found
