"""What a whole read shows about the DLQ: what it could not see, what is missing, and what came back."""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta

from .broker import Message
from .console import listed
from .history import fates
from .identity import Identity
from .plan import Entry, Plan, Planned
from .records import rfc3339
from .scan import Queue


class Stocktake:
    """`remaining` are the messages that the read found and left. `unread` is how many more the broker counts."""

    def __init__(self, queue: Queue, plans: list[Plan], remaining: list[Message], unread: int) -> None:
        self.queue, self.remaining = queue, remaining
        self.is_cut_short = queue.broker.is_cut_short
        # The planned messages that are neither sent nor found, by ID: until when each may be hidden, or else its name.
        self.hidden: dict[str | None, datetime] = {}
        self.gone: dict[str | None, str] = {}
        absent = self.find_absent(plans) if queue.hidden else 0
        self.unseen = unread - self.explained_by_lag(unread - absent, bool(plans))

    def find_absent(self, plans: list[Plan]) -> int:
        """Returns how many known messages may be in the DLQ although they were not received."""
        queue, found = self.queue, {message.message_id for message in self.remaining}
        assert queue.hidden is not None
        queue.hidden.note_found(found)
        # A FIFO message hides those behind it for as long as it stays.
        blocked = {message.fifo_group for message in self.remaining} - {None}
        absent: set[str | None] = {it.message_id for it in queue.ledger.attempts() if it.event == "sent"} - found
        for plan in plans:
            settled = fates(plan, queue, live=())
            planned_at = datetime.fromtimestamp(plan.path.stat().st_mtime, UTC)
            for entry in (it for it in plan.entries if it not in settled and it.message_id not in found):
                absent.add(entry.message_id)
                if isinstance(entry, Planned) and entry.fifo_group not in blocked and not self.is_cut_short:
                    self.note_missing(entry, queue.hidden.reappears_by(entry.message_id or entry.key, planned_at))
        queue.hidden.save()
        return len(absent)

    def note_missing(self, entry: Entry, until: datetime) -> None:
        self.hidden.pop(entry.message_id, None)
        self.gone.pop(entry.message_id, None)
        if until > datetime.now(UTC):
            self.hidden[entry.message_id] = until
        else:
            self.gone[entry.message_id] = entry.name

    def explained_by_lag(self, unread: int, has_plans: bool) -> int:
        """Returns how many counted messages may be deleted ones, if nothing else can explain them."""
        hidden = self.queue.hidden
        if hidden is None or any(message.fifo_group for message in self.remaining):
            return 0
        # No plan lists what an interrupted export hid.
        if hidden.is_hiding and (hidden.was_export or not has_plans):
            return 0
        return max(0, min(unread, self.queue.ledger.recent_deletes()))

    @property
    def is_whole(self) -> bool:
        return not (self.unseen or self.hidden or self.is_cut_short)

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
