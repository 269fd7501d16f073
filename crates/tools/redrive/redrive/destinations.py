"""Chooses the queue that each planned message goes back to, and asks where that is in doubt."""

import shlex
from collections import defaultdict
from collections.abc import Iterable
from contextlib import suppress

from .broker import Broker
from .console import Console, RedriveError, RefusalError, listed
from .origin import UNNAMED_KINDS, Origin
from .plan import Planned


class Destinations:
    """A message goes to its own source queue. `--to` names one that is in doubt, and `--reroute` replaces one."""

    def __init__(self, broker: Broker, console: Console, to: str | None, reroutes: list[list[str]]) -> None:
        self.broker, self.console, self.to = broker, console, to
        self.reroutes = {self.name(origin): queue for origin, queue in reroutes}
        self.addresses: dict[str, str] = {}
        self.errors: dict[str, Exception] = {}
        self.described: set[str] = set()

    def name(self, queue: str) -> str:
        return self.broker.queue_name(queue) or queue

    def address(self, queue: str) -> str:
        if queue not in self.addresses and queue not in self.errors:
            try:
                self.addresses[queue] = self.broker.destination(queue)
            except RedriveError:
                raise
            except Exception as error:
                self.errors[queue] = error
        if queue in self.errors:
            raise RefusalError("bad_source", queue=queue, detail=self.errors[queue])
        return self.addresses[queue]

    def describe(self, queue: str, origin: Origin | None) -> str:
        """Shows the consumers and failure route of a queue that a person names, and returns its address."""
        address = self.address(queue)
        if address not in self.described:
            self.described.add(address)
            self.console.say("destination", queue=self.name(address), **self.broker.summarize(address, origin))
        return address

    def check_plan(self, entries: list[Planned]) -> None:
        """Raises unless every queue that the plan or the options name can be reached."""
        for queue in self.reroutes.values():
            self.address(queue)
        unnamed = [entry for entry in entries if entry.source is None]
        # `dlq-lab redrive` shows each refusal before it asks for the approval, and holds only those messages.
        for entry in () if self.console.is_driven else entries:
            if entry.source:
                address = self.address(self.reroutes.get(self.name(entry.source), entry.source))
                if self.to and not unnamed and self.address(self.to) != address:
                    raise RedriveError("other_source", number=entry.number, queue=entry.source)
        is_answered = self.to or self.reroutes or any(entry.destination for entry in unnamed)
        if unnamed and len(unnamed) == len(entries) and not is_answered:
            self.ask({entry.number: entry.origin for entry in unnamed})
            raise RedriveError("no_source", number=unnamed[0].number)

    def is_open(self, entry: Planned, origin: Origin | None) -> bool:
        """Whether only `--to` can give this message a destination."""
        if entry.source and not (origin and origin.is_in_doubt):
            return False
        return not entry.destination and not self.rerouted(entry, origin)

    def rerouted(self, entry: Planned, origin: Origin | None) -> str | None:
        names = [self.name(it) for it in (origin.label if origin else None, entry.source) if it]
        return next((self.reroutes[name] for name in names if name in self.reroutes), None)

    def check_origins(self, pairs: Iterable[tuple[Planned, Origin | None]], is_selected: bool) -> None:
        """Raises if `--to` could collect the messages of several queues.

        `is_selected` says that the operator named the messages by their numbers.
        """
        origins = {origin for entry, origin in pairs if origin and self.is_open(entry, origin)}
        if not self.to or not origins:
            return
        to = self.name(self.address(self.to))
        choices = {it: [self.name(queue) for queue in ([it.queue] if it.queue else it.candidates)] for it in origins}
        labels = {it.label for it in origins}
        is_one_origin = len({(it.label, it.candidates) for it in origins}) == 1
        is_one_exchange = len({it.exchange for it in origins}) == 1 and all(
            it.kind == "exchange" and to in choices[it] for it in origins
        )
        # An origin that can have no other queue needs no answer of its own.
        is_confirmed = all(choices[it] == [to] or it.kind == "subscription" for it in origins)
        if not (is_one_origin or is_one_exchange or is_confirmed):
            raise RedriveError("mixed_origins", origins=listed(labels))
        is_unnamed = not is_selected and any(it.kind in UNNAMED_KINDS for it in origins)
        if is_unnamed and len(sources := self.broker.source_queues()) > 1:
            raise RedriveError("mixed_origins", origins=listed(map(self.name, sources)))

    def choose(self, entry: Planned, origin: Origin | None) -> str | None:
        """Returns None only in a dry run that cannot tell, because the plan has no origin."""
        known = origin.queue if origin else None
        if entry.source and known and self.name(entry.source) != self.name(known):
            raise RefusalError("other_source", number=entry.number, queue=known)
        if queue := self.rerouted(entry, origin):
            return self.describe(queue, origin)
        if entry.source and not (origin and origin.is_in_doubt):
            return self.address(entry.source)
        if not (queue := entry.destination or self.to):
            if origin is None and self.reroutes:
                return None
            raise RefusalError("no_source", number=entry.number)
        allowed = [known] if known else origin.candidates if origin and not entry.destination else ()
        if allowed and self.name(self.address(queue)) not in map(self.name, allowed):
            raise RefusalError("other_source", number=entry.number, queue=listed(allowed))
        if origin and origin.kind == "rule":
            self.console.warn("input_transformer")
        return self.describe(queue, origin)

    def ask(self, origins: dict[int, Origin | None]) -> None:
        """Says for each origin why its queue is in doubt, and which queue is likely."""
        for group in doubts(origins):
            origin = next(iter(group.values()))
            why = reason_to_ask(origin, listed(it.label for it in group.values()), self.console)
            answer = shlex.join([origin.label, self.name(origin.suggestion or "QUEUE")])
            self.console.warn("name_queue", count=len(group), why=why, answer=answer)
            if origin.suggestion:
                with suppress(RedriveError):
                    self.describe(origin.suggestion, origin)


def doubts(origins: dict[int, Origin | None]) -> Iterable[dict[int, Origin]]:
    """Returns each set of messages, by number, whose queue is in doubt and that one answer can cover."""
    groups: dict[object, dict[int, Origin]] = defaultdict(dict)
    for number, it in origins.items():
        if it and not it.queue:
            groups[it.kind, it.exchange if it.kind == "exchange" else it.label, it.candidates][number] = it
    return groups.values()


def reason_to_ask(origin: Origin, labels: str, console: Console) -> str:
    return console.text(f"origin {origin.kind}", origin=labels, queues=listed(origin.candidates))
