"""One pass of `dlq-lab redrive`: sends the selected messages, and recognizes returns among what arrives meanwhile."""

import argparse
import time
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Iterable, Iterator
from itertools import chain, islice

from .broker import Message
from .console import RefusalError
from .forecast import read_ahead_limit
from .history import unsettled_entries
from .matching import Match
from .plan import Plan, Planned
from .returns import ReturnWatch
from .run import Redrive
from .scan import Queue, Scan
from .sqs import Sqs

# By default, RabbitMQ closes a channel that has held a message for 30 minutes.
MAX_HOLD_SECONDS = 600
# Arrivals are fetched after this many sends or seconds, whichever comes first.
POLL_SENDS, POLL_SECONDS = 5, 1


class GuidedPass(Redrive, ABC):
    """The part of a pass that one connection does."""

    def __init__(self, plan: Plan, queue: Queue, options: argparse.Namespace, watch: ReturnWatch) -> None:
        super().__init__(plan, queue, options)
        self.watch = watch
        self.by_key = {entry.key: entry for entry in plan.entries}
        # The received messages that are still to be handled, each with the time by which it must be released.
        self.waiting: deque[tuple[Match, float]] = deque()
        self.polled_at = 0, time.monotonic()

    @abstractmethod
    def read(self, scan: Scan) -> None:
        """Receives what must be seen before the next send. Leaves `waiting` empty only if nothing more can be found."""

    def send_and_report(self, scan: Scan) -> int:
        watch = self.watch
        watch.needs_new_read = False
        while len(self.outcomes) < len(self.selected) and not self.is_stopped:
            self.read(scan)
            watch.needs_new_read |= bool(self.sends and self.waiting and time.monotonic() > self.waiting[0][1])
            if watch.keeps_failing or watch.needs_new_read:
                break
            if not self.waiting:
                self.report_missing(scan)
                break
            self.handle(self.waiting.popleft()[0], scan)
        self.await_returns()
        self.options.message = [entry.number for entry in self.pending()]
        watch.needs_new_read &= not watch.keeps_failing
        self.destinations.ask(self.doubts)
        self.console.event(
            "pass",
            returned=list(watch.returned),
            keeps_failing=watch.keeps_failing,
            held_groups=list(watch.held_groups),
            held_queues=list(watch.held_queues),
            is_halted=self.is_stopped or self.order.missing is not None,
        )
        return 0

    def take(self, matches: Iterable[Match], hold_seconds: float) -> None:
        for match in matches:
            if match.entry is None:
                self.note_arrival(match.message)
            # Any FIFO message that stays blocks those behind it.
            if match.entry in self.selected or match.message.fifo_group:
                self.waiting.append((match, time.monotonic() + hold_seconds))

    def note_arrival(self, message: Message) -> None:
        parent = self.identity.parent(message)
        if parent and (entry := self.by_key.get(parent.entry or "")):
            self.watch.note_return(entry.number)
            if entry.fifo_group:
                self.watch.held_groups.add(entry.fifo_group)

    def is_poll_due(self) -> bool:
        sends, at = self.polled_at
        is_due = self.sends - sends >= POLL_SENDS or (self.sends > sends and time.monotonic() - at >= POLL_SECONDS)
        if is_due:
            self.polled_at = self.sends, time.monotonic()
        return is_due

    def redrive(self, entry: Planned, message: Message, scan: Scan) -> None:
        if entry.fifo_group in self.watch.held_groups:
            self.report(entry, "behind_return")
            return
        super().redrive(entry, message, scan)
        if self.outcomes[entry] == "sent" and self.watch.note_send(entry.number):
            self.broker.sleep(self.watch.pause)
            self.watch.has_paused = True


class RabbitMqPass(GuidedPass):
    """Holds the whole DLQ, so whatever it receives later is an arrival."""

    has_read = False

    def read(self, scan: Scan) -> None:
        if not self.has_read:
            self.has_read = True
            self.order.refusals.update(dict.fromkeys(self.watch.held_queues, RefusalError("behind_unsent")))
            self.take(self.matches(scan), MAX_HOLD_SECONDS)
        elif self.is_poll_due() or self.watch.has_paused:
            for message in self.broker.receive():
                self.note_arrival(message)
        self.watch.has_paused = False

    def send(self, entry: Planned, message: Message, destination: str, scan: Scan) -> None:
        super().send(entry, message, destination, scan)
        if self.outcomes[entry] == "send_failed":
            self.order.refusals[destination] = RefusalError("behind_unsent")

    def handle(self, match: Match, scan: Scan) -> None:
        super().handle(match, scan)
        self.watch.held_queues.update(queue for queue in self.order.refusals if queue)


class SqsPass(GuidedPass):
    """Sends as it receives. Returns wait behind older messages, so it receives faster than it sends."""

    broker: Sqs

    def __init__(self, plan: Plan, queue: Queue, options: argparse.Namespace, watch: ReturnWatch) -> None:
        super().__init__(plan, queue, options, watch)
        self.unmatched = {entry.message_id: entry for entry in unsettled_entries(plan, queue)}
        self.unread: Iterator[Message] = self.broker.poll(wait=0)
        self.limit = read_ahead_limit(options)
        # The number of sends when the last whole read began.
        self.sends_at_read: int | None = None

    def receive(self, scan: Scan, messages: Iterable[Message]) -> None:
        self.take(scan.match_by_id(messages, self.unmatched), self.options.visibility_timeout * 0.9)

    def read(self, scan: Scan) -> None:
        if self.watch.has_paused:
            self.watch.has_paused = False
            # Steady arrivals would never leave a poll empty.
            self.unread = chain(self.unread, self.broker.poll(min(1, self.options.wait)))
            self.receive(scan, islice(self.unread, 2 * scan.depth + Sqs.BATCH))
            self.watch.needs_new_read = len(self.waiting) > self.limit
        elif len(self.waiting) < self.limit:
            batch = list(islice(self.unread, Sqs.BATCH))
            self.receive(scan, batch)
            if not batch and self.is_poll_due():
                self.unread = self.broker.poll(wait=0)
                self.receive(scan, islice(self.unread, Sqs.BATCH))
        if not self.waiting:
            self.find_next(scan)
        # A short poll can miss messages. Without a send since, another whole read would find only arrivals.
        if not self.waiting and self.sends_at_read != self.sends:
            self.sends_at_read = self.sends
            self.unread = self.broker.receive()
            self.find_next(scan)

    def find_next(self, scan: Scan) -> None:
        while not self.waiting and (batch := list(islice(self.unread, Sqs.BATCH))):
            self.receive(scan, batch)
