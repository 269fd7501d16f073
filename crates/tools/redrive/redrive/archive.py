"""The `archive` command: moves held messages from the DLQ to the archive."""

import argparse

from .advice import say_possible_copies
from .console import RedriveError, RefusalError
from .history import fates, unsettled_entries
from .ledger import Ledger
from .matching import Match
from .plan import NOT_HELD, Entry, Plan
from .reconcile import Reconciliation
from .scan import Queue, Scan


def select_entries(plan: Plan, options: argparse.Namespace) -> set[Entry]:
    selected = set(plan.numbered(options.message))
    if options.held:
        selected.update(entry for entry in plan.entries if entry.cause not in NOT_HELD and not entry.is_unanswered)
    for cause in options.cause:
        if not (found := [entry for entry in plan.entries if entry.cause == cause]):
            causes = sorted({entry.cause for entry in plan.entries if entry.cause})
            raise RedriveError("no_such_cause", cause=cause, causes=", ".join(causes) or "-")
        selected.update(found)
    for message_id in options.id:
        found = [entry for entry in plan.entries if entry.message_id == message_id]
        if len(found) != 1:
            numbers = " ".join(str(entry.number) for entry in found)
            raise RedriveError("shared_id" if found else "no_such_message", selection=message_id, numbers=numbers)
        selected.update(found)
    return selected


def check_resolved(ledger: Ledger, entry: Entry, fingerprint: str | None, lineage: str | None = None) -> None:
    """Until a send is resolved, nobody knows which copy must stay."""
    last = ledger.last(entry.operation_id or ""), *ledger.by_fingerprint[fingerprint or ""][-1:]
    parent = ledger.by_lineage.get(lineage)
    if any(attempt and attempt.event == "intent" for attempt in (*last, parent)):
        raise RefusalError("unknown_effect")


class Archiver:
    """One run of `archive`."""

    def __init__(self, plan: Plan, queue: Queue, options: argparse.Namespace) -> None:
        self.plan, self.queue, self.options = plan, queue, options
        self.selected = select_entries(plan, options)
        self.outcomes: dict[Entry, str] = {}

    def run(self) -> int:
        console = self.queue.console
        console.say("archive_path", path=self.queue.archive.path)
        say_possible_copies(self.selected, {}, console)
        scan = Scan(self.queue) if self.options.execute else None
        if scan:
            for match in scan.match(self.plan.entries, unsettled_entries(self.plan, self.queue)):
                if match.entry in self.selected:
                    self.archive(match, scan)
            scan.add_arrivals()
        earlier = fates(self.plan, self.queue, [match.entry for match in scan.remaining.values()] if scan else ())
        for entry in sorted(self.selected - set(self.outcomes), key=lambda it: it.number):
            if entry in earlier and earlier[entry].event != "intent":
                continue
            try:
                check_resolved(self.queue.ledger, entry, entry.fingerprint or entry.message_id)
                absence = "unread" if self.queue.broker.is_cut_short else "not_found"
                self.report(entry, absence if scan else "would_archive", cause=entry.cause or "redrive")
            except RefusalError as refusal:
                self.report(entry, refusal.code)
        done = sum(outcome in {"archived", "would_archive"} for outcome in self.outcomes.values())
        refused, gone = len(self.outcomes) - done, len(self.selected) - len(self.outcomes)
        console.say("archive_summary" if scan else "archive_dry_run", count=done, earlier=gone, refused=refused)
        skipped = [it for it in self.plan.entries if it.is_unanswered and it not in self.selected and it not in earlier]
        if is_partial := bool(skipped and self.options.held):
            console.warn("unanswered_left", count=len(skipped), cause=skipped[0].cause)
        if scan:
            Reconciliation(self.plan, self.queue, scan, self.outcomes).report()
        return int(refused > 0 or is_partial or (scan is not None and scan.needs_attention))

    def archive(self, match: Match, scan: Scan) -> None:
        message, entry, archive = match.message, match.entry, self.queue.archive
        assert entry is not None
        # An ID or fingerprint settles which message it is. The plan's hash may be that of a body inside it.
        doubt = None if self.queue.broker.has_unique_ids or entry.fingerprint else match.doubt
        try:
            if doubt or not self.selected.issuperset(match.rivals):
                raise RefusalError(doubt or "ambiguous")
            check_resolved(self.queue.ledger, entry, message.fingerprint, message.lineage)
        except RefusalError as refusal:
            self.report(entry, refusal.code)
            return
        archived = archive.add(message, entry, scan.copies[message.fingerprint], self.options.who, self.options.reason)
        scan.delete(message, entry.name)
        archive.record("removed", archived)
        self.report(entry, "archived", record=archived.number)

    def report(self, entry: Entry, outcome: str, **values: object) -> None:
        self.outcomes[entry] = outcome
        self.queue.console.progress(len(self.outcomes), len(self.selected), entry.number, entry.name, outcome, **values)
