"""The `run` command: redrives a plan."""

import argparse
import time
from collections import Counter
from datetime import UTC, datetime

from .archive_file import Archived
from .broker import Message, NotSentError
from .console import RefusalError
from .destinations import Destinations
from .history import Fate, fates, own_fates, unsettled_entries
from .identity import Identity
from .matching import Match
from .plan import Entry, Plan, Planned
from .reconcile import Reconciliation
from .records import digest, rfc3339
from .scan import Queue, Scan


class Redrive:
    """One run of a plan."""

    def __init__(self, plan: Plan, queue: Queue, options: argparse.Namespace) -> None:
        self.plan, self.queue, self.options = plan, queue, options
        self.broker, self.ledger, self.console = queue.broker, queue.ledger, queue.console
        self.identity = Identity(queue.ledger, queue.broker)
        self.destinations = Destinations(queue.broker, options.to, options.reroute)
        chosen = plan.numbered(options.message) if options.message else plan.entries
        self.selected = {entry: None for entry in chosen if isinstance(entry, Planned)}
        self.outcomes: dict[Entry, str] = {}
        self.sends = 0
        self.next_send = 0.0
        self.is_stopped = False
        self.needs_attention = False

    def run(self) -> int:
        if self.plan.manual:
            self.warn("unsupported", count=self.plan.manual)
        for entry in self.plan.numbered(self.options.message):
            if entry not in self.selected:
                self.warn("not_planned", number=entry.number)
        self.report_fates(own_fates(self.plan, self.queue))
        earlier = fates(self.plan, self.queue, live=())
        self.destinations.check_plan([entry for entry in self.pending() if entry not in earlier])
        if not self.options.execute:
            self.report_fates(earlier)
            self.preview(earlier)
            self.summarize("dry_run", held=len([it for it in self.plan.entries if it.cause and it not in earlier]))
            return int(self.needs_attention)
        scan = Scan(self.queue)
        try:
            self.execute(scan)
        finally:
            held = [match.entry for match in scan.remaining.values() if match.entry and match.entry.cause]
            self.summarize("summary", held=len(held))
        Reconciliation(self.plan, self.queue, scan, self.outcomes).report()
        return int(self.needs_attention or scan.needs_attention)

    def pending(self) -> list[Planned]:
        return [entry for entry in self.selected if entry not in self.outcomes]

    def report_fates(self, found: dict[Entry, Fate]) -> None:
        for entry in self.pending():
            if isinstance(fate := found.get(entry), Archived):
                self.report(entry, "was_archived", who=fate.who)
            elif fate:
                self.report(entry, "unknown_effect" if fate.event == "intent" else "already_sent")

    def check(self, entry: Planned, destination: str | None, message: Message | None) -> None:
        self.identity.check(entry, destination, message)
        if destination:
            self.broker.check_send(destination, message)
        # Last, because the other checks can wait for the broker.
        if datetime.now(UTC) >= entry.deadline:
            raise RefusalError("expired")

    def preview(self, earlier: dict[Entry, Fate]) -> None:
        blockers: dict[str | None, Entry] = {}
        for entry in self.plan.entries:
            if self.sends == self.options.max:
                return
            if isinstance(entry, Planned) and entry in self.selected and entry not in self.outcomes:
                if blocker := blockers.get(entry.fifo_group):
                    self.report(entry, "blocked", blocker=blocker.message_id)
                    self.warn("blocks_group", blocker=blocker.message_id, group=entry.fifo_group, number=blocker.number)
                else:
                    self.preview_send(entry)
            is_gone = entry in earlier and earlier[entry].event != "intent"
            if entry.fifo_group and not is_gone and self.outcomes.get(entry) != "would_send":
                blockers.setdefault(entry.fifo_group, entry)

    def preview_send(self, entry: Planned) -> None:
        destination = self.destinations.of_entry(entry)
        try:
            self.check(entry, destination, None)
        except RefusalError as refusal:
            self.report(entry, refusal.code, **refusal.values)
        else:
            self.sends += 1
            self.report(entry, "would_send", queue=destination or "--reroute")

    def execute(self, scan: Scan) -> None:
        # The first message that stays in each FIFO group.
        blockers: dict[str | None, Match] = {}
        for index, match in enumerate(scan.match(self.plan.entries, unsettled_entries(self.plan, self.queue))):
            if index == 0:
                unnamed = {entry for entry in self.pending() if entry.source is None}
                self.destinations.check_origins([it.message for it in scan.remaining.values() if it.entry in unnamed])
            message, entry = match.message, match.entry
            if isinstance(entry, Planned) and entry in self.selected and entry not in self.outcomes:
                if blocker := blockers.get(message.fifo_group):
                    self.report(entry, "blocked", blocker=blocker.message.message_id)
                    self.warn_blocker(blocker)
                elif match.doubt:
                    self.report(entry, match.doubt)
                elif not self.is_stopped:
                    self.redrive(entry, message, scan)
            if message.fifo_group and message in scan.remaining and not self.is_stopped:
                blockers.setdefault(message.fifo_group, match)
        live = {match.entry for match in scan.remaining.values()}
        self.report_fates(fates(self.plan, self.queue, live))
        missing = [entry for entry in self.pending() if entry not in live and not self.is_stopped]
        for entry in missing:
            self.report(entry, "not_found")
        for blocker in blockers.values() if missing and scan.unseen else ():
            self.warn_blocker(blocker)

    def redrive(self, entry: Planned, message: Message, scan: Scan) -> None:
        # Wait first, so that the deadline cannot pass between the check and the send.
        self.broker.sleep(max(0, self.next_send - time.monotonic()))
        try:
            destination = self.destinations.of_message(entry, message, bool(self.options.message))
            self.check(entry, destination, message)
        except RefusalError as refusal:
            self.report(entry, refusal.code, **refusal.values)
            return
        self.next_send = time.monotonic() + 1 / self.options.rate
        self.sends += 1
        self.is_stopped = self.sends == self.options.max
        operation = self.identity.operation(entry, message) or self.identity.new_operation(message)
        redrive = entry.redrives + 1
        # Differs for each redrive of a message, and is the same for each attempt at one redrive.
        copy = operation if entry.idempotent_consumer else message.fingerprint
        redrive_id = digest(self.broker.identity, copy, redrive)
        self.ledger.record(
            "intent",
            operation,
            redrive,
            entry=entry.key,
            message_id=message.message_id,
            sha256=message.sha256,
            fingerprint=message.fingerprint,
            copies=scan.copies[message.fingerprint],
            origin=entry.source,
            destination=destination,
            redrive_id=redrive_id,
        )
        try:
            sent_id = self.broker.send(message, destination, redrive_id)
        except NotSentError as error:
            self.ledger.record("failed", operation, redrive, error=str(error))
            self.report(entry, "send_failed", detail=error)
        except Exception as error:
            self.is_stopped = True
            self.report(entry, "unconfirmed", detail=error)
        else:
            self.ledger.record("sent", operation, redrive, sent_id=sent_id)
            self.report(entry, "sent", queue=destination)
            scan.delete(message, operation)
            self.ledger.record_deleted(self.ledger.by_operation[operation][-1])

    def report(self, entry: Entry, outcome: str, **values: object) -> None:
        self.outcomes[entry] = outcome
        if outcome != "already_sent":
            self.console.progress(len(self.outcomes), len(self.selected), entry.number, entry.name, outcome, **values)

    def warn_blocker(self, blocker: Match) -> None:
        code = "blocks_group" if blocker.entry else "blocks_group_unexported"
        number = blocker.entry.number if blocker.entry else None
        self.warn(code, blocker=blocker.message.message_id, group=blocker.message.fifo_group, number=number)

    def warn(self, code: str, **values: object) -> None:
        self.needs_attention = True
        self.console.warn(code, **values)

    def summarize(self, code: str, held: int) -> None:
        """`held` counts the messages that the plan does not redrive."""
        for attempt in self.ledger.attempts():
            if attempt.event == "intent":
                self.warn(
                    "unresolved", operation=attempt.operation_id, at=rfc3339(attempt.at), queue=attempt.destination
                )
        counts = Counter(self.outcomes.values())
        sent, earlier = counts["sent"] + counts["would_send"], counts["already_sent"]
        self.needs_attention |= counts.total() > sent + earlier
        refused = counts.total() - sent - earlier - counts["was_archived"] - counts["not_found"]
        self.console.say(code, sent=sent, earlier=earlier, held=held + refused, remaining=len(self.pending()))
