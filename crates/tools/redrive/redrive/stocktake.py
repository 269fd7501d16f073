"""What a whole read shows about the DLQ: what it could not see, what is missing, and what came back."""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta

from .broker import Message
from .console import listed
from .history import fates
from .identity import Identity
from .ledger import COUNT_LAG, Attempt
from .plan import Entry, Plan, Planned
from .records import rfc3339
from .retention import past_retention
from .scan import Queue
from .sqs import Sqs
from .unkept import unkept_failures


class Stocktake:
    """`remaining` are the messages that the read found and left. `unread` is how many more the broker counts."""

    def __init__(self, queue: Queue, plans: list[Plan], remaining: list[Message], unread: int) -> None:
        self.queue, self.remaining = queue, remaining
        self.settled = {plan: fates(plan, queue, live=()) for plan in plans}
        self.is_cut_short = queue.broker.is_cut_short
        # The exported messages that are neither sent nor found, by ID: until when each may be hidden, or else its name.
        self.hidden: dict[str | None, datetime] = {}
        self.gone: dict[str | None, str] = {}
        # Of the messages that are counted but were not read: those that our deletes could explain, and the others.
        self.lagging, self.unseen = 0, unread
        # Whether the line on the count has named a time to check again that also covers the returns.
        self.has_said_time = False
        if isinstance(queue.broker, Sqs):
            # The first count has none of the messages that came back during the read.
            counted = max(0, queue.broker.latest_count - len(remaining))
            unread = max(unread, counted)
            unexplained = max(0, unread - self.find_absent(queue.broker, unread))
            # A FIFO message that stays may hide others, and what an export has missed may still be hidden.
            may_hide_messages = any(it.fifo_group for it in remaining) or queue.missed is not None
            lag = 0 if may_hide_messages else min(unexplained, self.possible_lag())
            self.unseen = unread - lag
            self.lagging = min(lag, max(0, counted - self.unseen))

    def find_absent(self, sqs: Sqs, unread: int) -> int:
        """Returns how many known messages may be in the DLQ although they were not received."""
        queue, found = self.queue, {message.message_id for message in self.remaining}
        assert queue.hidden is not None
        queue.hidden.note_found(found)
        # A FIFO message hides those behind it for as long as it stays.
        blocked = {message.fifo_group for message in self.remaining} - {None}
        absent: set[str | None] = {it.message_id for it in queue.ledger.attempts() if it.event == "sent"} - found
        for plan, settled in self.settled.items():
            planned_at = datetime.fromtimestamp(plan.path.stat().st_mtime, UTC)
            missing = [it for it in plan.entries if it not in settled and it.message_id not in found]
            expired = past_retention(plan, missing, planned_at, sqs.retention_period)
            for entry in missing:
                if entry in expired:
                    self.note_missing(entry, planned_at)
                    continue
                absent.add(entry.message_id)
                # Anyone may remove a held message, so only the count suggests that it is still there.
                if (isinstance(entry, Planned) or unread) and entry.fifo_group not in blocked and not self.is_cut_short:
                    self.note_missing(entry, queue.hidden.reappears_by(entry.message_id or entry.key, planned_at))
        queue.hidden.save()
        return len(absent)

    def note_missing(self, entry: Entry, until: datetime) -> None:
        self.hidden.pop(entry.message_id, None)
        if until > datetime.now(UTC):
            self.gone.pop(entry.message_id, None)
            self.hidden[entry.message_id] = until
        elif isinstance(entry, Planned):
            self.gone[entry.message_id] = entry.name

    def possible_lag(self) -> int:
        """Returns how many counted messages may be deleted ones, unless an interrupted read can explain them."""
        queue, since = self.queue, datetime.now(UTC) - COUNT_LAG
        if queue.hidden and queue.hidden.is_hiding:
            return 0
        return queue.ledger.recent_deletes() + sum(it.at >= since for it in queue.archive.having("removed"))

    @property
    def is_whole(self) -> bool:
        """Whether nothing suggests a message that was not read. SQS may still count some that are `lagging`."""
        return not (self.unseen or self.hidden or self.is_cut_short)

    def say_counted(self) -> str | None:
        """Prints and returns the line on what SQS counts beyond the messages that were read or named as hidden."""
        broker, hidden, count = self.queue.broker, self.queue.hidden, len(self.remaining)
        counted = self.unseen + self.lagging
        if not isinstance(broker, Sqs) or counted <= len(self.hidden):
            return None
        # Another reader probably has the queue's own visibility timeout.
        until = datetime.now(UTC) + max(COUNT_LAG, timedelta(seconds=int(broker.attributes["VisibilityTimeout"])))
        if self.is_whole:
            self.has_said_time = True
            at = rfc3339(max(until, self.last_return() or until) + timedelta(seconds=1))
            code = "queue_lagging_left" if count else "queue_lagging"
            return self.queue.console.say(code, count=count, depth=count + counted, at=at)
        at = rfc3339(max(until, (hidden and hidden.until) or until) + timedelta(seconds=1))
        if count:
            return self.queue.console.say("queue_about", count=count, depth=count + counted, at=at)
        return self.queue.console.say("queue_counted", count=counted, at=at)

    def say_return_time(self) -> list[str]:
        """Prints and returns the line on until when a failure can still come back. Call it after `say_counted`."""
        end = None if self.has_said_time else self.last_return()
        return [self.queue.console.say("may_return", at=rfc3339(end))] if end and end > datetime.now(UTC) else []

    def last_return(self) -> datetime | None:
        """Returns when the last sent message comes back if it fails, where the broker decides that."""
        queue, identity = self.queue, Identity(self.queue.ledger, self.queue.broker)
        returned = {identity.parent(message) for message in self.remaining}
        latest: dict[str, datetime] = {}
        for fate in (it for settled in self.settled.values() for it in settled.values()):
            if isinstance(fate, Attempt) and fate.destination and fate.event != "intent" and fate not in returned:
                latest[fate.destination] = max(fate.at, latest.get(fate.destination, fate.at))
        ends = [at + time for name, at in latest.items() if (time := queue.broker.return_time(name))]
        return max(ends, default=None)

    def say_unkept_failures(self) -> list[dict[str, str]]:
        """Prints a line for each plan that has sent to a queue without a DLQ, and returns the values in those lines."""
        said = []
        for plan, settled in self.settled.items():
            sends = [
                (fate.destination, entry.origin)
                for entry, fate in settled.items()
                if isinstance(entry, Planned) and isinstance(fate, Attempt) and fate.destination
            ]
            if values := unkept_failures(plan, sends, self.queue.broker):
                self.queue.console.say("unkept_failures", **values)
                said.append(values)
        return said

    def say_missing(self, own: Iterable[Entry] = ()) -> list[str]:
        """Prints and returns the lines on missing messages. The caller itself counts those of its `own` plan."""
        console, lines = self.queue.console, []
        if self.hidden:
            at = rfc3339(max(self.hidden.values()) + timedelta(seconds=1))
            lines.append(console.say("hidden", count=len(self.hidden), at=at))
        counted = {entry.message_id for entry in own}
        if names := [name for message_id, name in self.gone.items() if message_id not in counted]:
            lines.append(console.say("gone", count=len(names), names=listed(names)))
        return lines

    def report_returns(self) -> None:
        """Tells `dlq-lab redrive` which messages came back from a send of its folder."""
        identity = Identity(self.queue.ledger, self.queue.broker)
        rounds = {plan.id: number for number, plan in self.queue.rounds.items()}
        for message in self.remaining if rounds else ():
            parent = identity.parent(message)
            plan_id, _, number = ((parent and parent.entry) or "").partition(":")
            if parent and plan_id in rounds:
                facts = {"round": rounds[plan_id], "number": int(number), "operation": parent.operation_id}
                self.queue.console.event("return", fifo_group=message.fifo_group, **facts)
