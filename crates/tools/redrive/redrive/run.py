"""The `run` command: redrives a plan."""

import argparse
import time
from collections import Counter
from collections.abc import Iterable
from datetime import UTC, datetime

from .advice import may_be_copy
from .archive_file import Archived
from .broker import Message, NotSentError
from .console import RefusalError
from .destinations import Destinations
from .forecast import report_forecast
from .frameworks import SYMFONY_FAILURE
from .history import Fate, fates, own_fates, unsettled_entries
from .identity import Identity
from .interrupts import deferred_interrupt
from .matching import Match
from .order import Order, expected_order
from .origin import Origin
from .plan import Entry, Plan, Planned
from .reconcile import Reconciliation
from .records import digest
from .resolve import warn_unresolved
from .scan import Queue, Scan
from .unkept import unkept_failures


class Redrive:
    """One run of a plan."""

    def __init__(self, plan: Plan, queue: Queue, options: argparse.Namespace) -> None:
        self.plan, self.queue, self.options = plan, queue, options
        self.broker, self.ledger, self.console = queue.broker, queue.ledger, queue.console
        self.identity = Identity(queue.ledger, queue.broker)
        self.destinations = Destinations(queue.broker, queue.console, options.to, options.reroute)
        chosen = plan.numbered(options.message) if options.message else plan.entries
        self.selected = {entry: None for entry in chosen if isinstance(entry, Planned)}
        self.outcomes: dict[Entry, str] = {}
        self.order = Order(plan)
        # The origin of each message that has no destination, by its number.
        self.doubts: dict[int, Origin | None] = {}
        # The first message that stays in each FIFO group.
        self.blockers: dict[str | None, Match] = {}
        self.sends = 0
        # The destination of each message that a dry run would send, or `--reroute` if the plan does not tell.
        self.previewed: dict[Planned, str] = {}
        self.next_send = 0.0
        self.is_stopped = options.max == 0
        self.needs_attention = False

    def run(self) -> int:
        if self.plan.manual:
            self.warn("unsupported", count=self.plan.manual)
        for entry in self.plan.numbered(self.options.message):
            if entry not in self.selected:
                self.warn("not_planned", number=entry.number)
        self.report_fates(own_fates(self.plan, self.queue))
        earlier = fates(self.plan, self.queue, live=())
        unsent = [entry for entry in self.pending() if entry not in earlier]
        self.destinations.check_plan(unsent)
        self.check_origins((entry, entry.origin) for entry in unsent)
        self.order.gone.update(entry for entry, fate in earlier.items() if fate.event != "intent")
        if not self.options.execute:
            self.report_fates(earlier)
            self.preview()
            if self.console.is_driven:
                report_forecast(self.broker, self.console, self.options, Counter(self.previewed.values()))
            sends = [(queue, entry.origin) for entry, queue in self.previewed.items() if queue != "--reroute"]
            if values := unkept_failures(self.plan, sends, self.broker):
                self.console.say("unkept_failures", **values)
            self.summarize("dry_run", held=len([it for it in self.plan.entries if it.cause and it not in earlier]))
            self.console.say("unchecked")
            if any(entry.origin is None for entry in unsent):
                self.console.say("unchecked_origins")
            return int(self.needs_attention)
        return self.send_and_report(Scan(self.queue))

    def send_and_report(self, scan: Scan) -> int:
        try:
            self.execute(scan)
        finally:
            held = [match.entry for match in scan.remaining.values() if match.entry and match.entry.cause]
            self.summarize("summary", held=len(held))
        reconciliation = Reconciliation(self.plan, self.queue, scan, self.outcomes)
        reconciliation.report()
        stock = reconciliation.stock
        is_unreadable = self.broker.has_unique_ids and stock.unseen > 0 and not scan.remaining
        is_open = reconciliation.counts["failed_again"] > 0 or bool(stock.hidden) or is_unreadable
        return int(self.needs_attention or scan.needs_attention or is_open)

    def pending(self) -> list[Planned]:
        return [entry for entry in self.selected if entry not in self.outcomes]

    def report_fates(self, found: dict[Entry, Fate]) -> None:
        for entry in self.pending():
            if isinstance(fate := found.get(entry), Archived):
                self.report(entry, "was_archived", who=fate.who)
            elif fate:
                self.report(entry, "unknown_effect" if fate.event == "intent" else "already_sent")

    def check_origins(self, pairs: Iterable[tuple[Planned, Origin | None]]) -> None:
        self.destinations.check_origins(pairs, is_selected=bool(self.options.message))

    def check(self, entry: Planned, message: Message | None) -> str | None:
        """Returns the destination, or reports why the message stays. A dry run has no message."""
        origin = self.broker.origin(message) if message else entry.origin
        destination = None
        try:
            if origin and origin.framework == SYMFONY_FAILURE:
                raise RefusalError("symfony_failure")
            destination = self.destinations.choose(entry, origin)
            self.identity.check(entry, destination, message)
            if message and self.identity.has_failure_id(entry, message):
                self.console.warn("failure_id")
                self.identity.check_payload(entry, destination)
            self.order.check(entry, destination)
            if destination:
                self.broker.check_send(destination, origin, len(message.body) if message else entry.size, message)
            # Last, because the other checks can wait for the broker.
            if datetime.now(UTC) >= entry.deadline:
                raise RefusalError("expired")
        except RefusalError as refusal:
            self.order.note_refusal(refusal, destination)
            if refusal.code == "no_source":
                self.doubts[entry.number] = origin
            self.report(entry, refusal.code, **refusal.values)
            return None
        return destination or "--reroute"

    def preview(self) -> None:
        blockers: dict[str | None, Entry] = {}
        for entry in expected_order(self.plan, self.queue.archive):
            if self.sends == self.options.max:
                return
            if isinstance(entry, Planned) and entry in self.selected and entry not in self.outcomes:
                if blocker := blockers.get(entry.fifo_group):
                    self.report(entry, "blocked", blocker=blocker.message_id)
                    self.warn_blocker(blocker, blocker.message_id, entry.fifo_group)
                elif destination := self.check(entry, None):
                    self.sends += 1
                    self.previewed[entry] = destination
                    self.order.gone.add(entry)
                    self.report(entry, "would_send", queue=self.destinations.name(destination))
            if entry.fifo_group and entry not in self.order.gone:
                blockers.setdefault(entry.fifo_group, entry)

    def matches(self, scan: Scan) -> Iterable[Match]:
        """Reads the whole DLQ first if a check needs it. Otherwise SQS messages are sent as they are received."""
        matches: Iterable[Match] = scan.match(self.plan.entries, unsettled_entries(self.plan, self.queue))
        is_unchecked = self.options.to and any(not it.origin and not it.source for it in self.pending())
        if self.broker.has_unique_ids and not is_unchecked:
            return matches
        matches = list(matches)
        live = {match.entry: match.message for match in matches}
        if self.options.to:
            self.check_origins((it, self.broker.origin(live[it])) for it in self.pending() if it in live)
        if scan.unseen and not self.broker.has_unique_ids:
            self.order.missing = next(
                (it for it in self.pending() if it not in live and it not in self.order.gone), None
            )
        return matches

    def execute(self, scan: Scan) -> None:
        for match in self.matches(scan):
            self.handle(match, scan)
        self.await_returns()
        scan.add_arrivals()
        self.report_missing(scan)

    def await_returns(self) -> None:
        # An unconfirmed send may have closed the connection.
        if "unconfirmed" not in self.outcomes.values():
            self.needs_attention |= not self.broker.await_returns()

    def handle(self, match: Match, scan: Scan) -> None:
        message, entry = match.message, match.entry
        if isinstance(entry, Planned) and entry in self.selected and entry not in self.outcomes:
            if blocker := self.blockers.get(message.fifo_group):
                self.report(entry, "blocked", blocker=blocker.message.message_id)
                self.warn_blocker(blocker.entry, blocker.message.message_id, message.fifo_group)
            elif match.doubt:
                self.report(entry, match.doubt)
            elif not self.is_stopped:
                self.redrive(entry, message, scan)
        if message.fifo_group and message in scan.remaining and not self.is_stopped:
            self.blockers.setdefault(message.fifo_group, match)

    def report_missing(self, scan: Scan) -> None:
        live = {match.entry for match in scan.remaining.values()}
        self.report_fates(fates(self.plan, self.queue, live))
        missing = [entry for entry in self.pending() if entry not in live and not self.is_stopped]
        for entry in missing:
            self.report(entry, "unread" if self.broker.is_cut_short else "not_found")
        for group, blocker in self.blockers.items() if missing and scan.unseen else ():
            self.warn_blocker(blocker.entry, blocker.message.message_id, group)

    def redrive(self, entry: Planned, message: Message, scan: Scan) -> None:
        # Wait first, so that the deadline cannot pass between the check and the send.
        self.broker.sleep(max(0, self.next_send - time.monotonic()))
        if self.console.is_closed:
            raise KeyboardInterrupt
        if destination := self.check(entry, message):
            with deferred_interrupt():
                self.send(entry, message, destination, scan)

    def send(self, entry: Planned, message: Message, destination: str, scan: Scan) -> None:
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
            connection=self.broker.connection_name,
            **({"payload_sha256": entry.payload_sha256} if entry.payload_sha256 else {}),
            **{name: value for name, value in entry.likeness._asdict().items() if value},
            **({"job": message.job._asdict()} if message.job else {}),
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
            self.order.gone.add(entry)
            self.report(entry, "sent", queue=self.destinations.name(destination))
            scan.delete(message, operation)
            self.ledger.record_deleted(self.ledger.by_operation[operation][-1])

    def report(self, entry: Entry, outcome: str, **values: object) -> None:
        self.outcomes[entry] = outcome
        if outcome != "already_sent":
            values["fifo_group"] = entry.fifo_group
            self.console.progress(len(self.outcomes), len(self.selected), entry.number, entry.name, outcome, **values)

    def warn_blocker(self, entry: Entry | None, message_id: str | None, group: str | None) -> None:
        if entry is None:
            self.warn("blocks_group_unexported", blocker=message_id, group=group)
        elif self.outcomes.get(entry) in {"send_failed", "unconfirmed", "behind_return"}:
            # Nothing is wrong with the message, so it must not be archived.
            self.warn("blocks_group_unsent", blocker=message_id, group=group)
        elif self.outcomes.get(entry) not in {"out_of_order", "no_dlq"}:
            self.warn("blocks_group", blocker=message_id, group=group, number=entry.number)
            if may_be_copy(entry, self.outcomes.get(entry)):
                self.warn("possible_copies", numbers=f"#{entry.number}")

    def warn(self, code: str, **values: object) -> None:
        self.needs_attention = True
        self.console.warn(code, **values)

    def summarize(self, code: str, held: int) -> None:
        """`held` counts the messages that the plan does not redrive."""
        self.destinations.ask(self.doubts)
        self.needs_attention |= warn_unresolved(self.queue)
        counts = Counter(self.outcomes.values())
        sent, earlier = counts["sent"] + counts["would_send"], counts["already_sent"]
        self.needs_attention |= counts.total() > sent + earlier
        refused = counts.total() - sent - earlier - counts["was_archived"] - counts["not_found"] - counts["unread"]
        self.console.say(code, sent=sent, earlier=earlier, held=held + refused, remaining=len(self.pending()))
