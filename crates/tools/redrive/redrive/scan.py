"""One pass over the DLQ, which also finishes the deletes that a crash interrupted."""

from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field

from .archive_file import Archive
from .broker import Broker, Message
from .console import Console, RedriveError
from .hidden import HiddenLog
from .ledger import Ledger
from .matching import Match, Matcher
from .plan import Entry, Plan


@dataclass
class Queue:
    """A DLQ with its records."""

    broker: Broker
    ledger: Ledger
    archive: Archive
    console: Console
    # Only SQS hides messages after their reader has gone.
    hidden: HiddenLog | None = None
    # The plans in the folder of `dlq-lab redrive` by round, and the numbers of the canaries that it will ask about.
    rounds: dict[int, Plan] = field(default_factory=dict)
    canaries: list[int] = field(default_factory=list)
    # If that command's latest export was not whole, how many unknown messages it missed.
    missed: int | None = None


class Scan:
    """The messages that this command has received. They stay with it until it ends."""

    def __init__(self, queue: Queue) -> None:
        self.broker, self.ledger, self.archive, self.console = queue.broker, queue.ledger, queue.archive, queue.console
        self.depth = self.broker.depth()
        self.received = 0
        # Those that are still in the DLQ, and their number by fingerprint.
        self.remaining: dict[Message, Match] = {}
        self.copies: Counter[str] = Counter()
        self.needs_attention = False

    @property
    def unseen(self) -> int:
        """How many messages were in flight elsewhere, or behind others in a FIFO group."""
        return self.broker.unread(self.depth, self.received)

    @property
    def is_partial(self) -> bool:
        """Whether a message that was not received can still be in the DLQ."""
        return self.unseen > 0 or self.broker.is_cut_short

    def match(self, entries: list[Entry], unsettled: list[Entry]) -> Iterator[Match]:
        """Yields each live message with its entry: in the plan's order, or on SQS as each is received."""
        if self.broker.has_unique_ids:
            yield from self.match_by_id(self.broker.receive(), {entry.message_id: entry for entry in unsettled})
            self.close_records()
            return
        messages = [self.add(message) for message in self.broker.receive()]
        messages = [message for message in messages if not self.finish_delete(message)]
        self.close_records()
        if self.unseen:
            self.warn("incomplete", count=self.received, depth=self.received + self.unseen)
        yield from sorted(self.pair(messages, entries, unsettled), key=lambda it: it.entry.number if it.entry else 0)

    def pair(self, messages: list[Message], entries: list[Entry], unsettled: list[Entry]) -> list[Match]:
        """Finds the entries of messages that were added, and deletes none."""
        if self.broker.has_unique_ids:
            by_id = {entry.message_id: entry for entry in unsettled}
            return [self.pair_by_id(message, by_id) for message in messages]
        matches = Matcher(messages, entries, self.ledger).match(unsettled)
        self.remaining.update((match.message, match) for match in matches)
        return matches

    def pair_by_id(self, message: Message, by_id: dict[str | None, Entry]) -> Match:
        # A restored message has two IDs.
        entry = by_id.pop(message.message_id, None) or by_id.pop(message.receipt, None)
        is_changed = entry is not None and entry.sha256 not in {None, message.sha256}
        self.remaining[message] = Match(message, entry, "body_changed" if is_changed else None)
        return self.remaining[message]

    def match_by_id(self, messages: Iterable[Message], by_id: dict[str | None, Entry]) -> Iterator[Match]:
        """Removes each entry from `by_id` when its message is received."""
        for message in messages:
            self.add(message)
            if not self.finish_delete(message):
                yield self.pair_by_id(message, by_id)

    def add_arrivals(self) -> None:
        """Adds what arrived since the queue was read in one go. Only the final count needs that."""
        if not self.broker.has_unique_ids:
            # A failed send may have closed the connection.
            with suppress(Exception):
                self.remaining.update((message, Match(message)) for message in self.broker.receive())

    def add(self, message: Message) -> Message:
        self.received += 1
        self.copies[message.fingerprint] += 1
        self.remaining[message] = Match(message)
        return message

    def delete(self, message: Message, name: str) -> None:
        try:
            self.broker.delete(message)
        except Exception as error:
            if isinstance(error, RedriveError):
                self.warn(error.code, **error.values)
            raise RedriveError("delete_failed", operation=name, detail=error) from error
        self.copies[message.fingerprint] -= 1
        del self.remaining[message]

    def finish_delete(self, message: Message) -> bool:
        """Deletes a message that was already sent or archived, unless it could be another copy."""
        # With a stale receipt handle, even a recorded delete on SQS may have had no effect.
        is_unique, copies = self.broker.has_unique_ids, self.copies[message.fingerprint]
        for archived in self.archive.by_fingerprint[message.fingerprint][-1:]:
            if (archived.event == "archived" and copies == archived.copies) or (
                is_unique and archived.event == "removed"
            ):
                self.delete(message, archived.name)
                if archived.event == "archived":
                    self.archive.record("removed", archived)
                self.console.say("cleaned_up_archived", operation=archived.name)
                return True
        for attempt in self.ledger.by_fingerprint[message.fingerprint][-1:]:
            if attempt.event == "intent" or not (is_unique or (attempt.event == "sent" and copies >= attempt.copies)):
                continue
            # Copies with one fingerprint are equal in everything. If none is missing, the acknowledgement was lost.
            if is_unique or (message.is_dated and copies == attempt.copies):
                self.delete(message, attempt.operation_id)
                self.ledger.record_deleted(attempt)
                self.console.say("cleaned_up", operation=attempt.operation_id)
                return True
            self.warn("left_behind", operation=attempt.operation_id)
        return False

    def close_records(self) -> None:
        """Records the deletes that took effect just before a crash."""
        for attempt in self.ledger.attempts():
            if attempt.event == "sent" and self.is_gone(attempt.fingerprint, attempt.copies, attempt.operation_id):
                self.ledger.record_deleted(attempt)
        for archived in self.archive.having("archived"):
            if self.is_gone(archived.message.fingerprint, archived.copies, archived.name):
                self.archive.record("removed", archived)

    def is_gone(self, fingerprint: str, copies: int, name: str) -> bool:
        if self.copies[fingerprint] >= copies:
            return False
        if self.is_partial:
            self.warn("delete_pending", operation=name)
        return not self.is_partial

    def warn(self, code: str, **values: object) -> None:
        self.needs_attention = True
        self.console.warn(code, **values)
