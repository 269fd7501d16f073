"""Chooses the queue that each planned message goes back to."""

from .broker import Broker, Message
from .console import RedriveError, RefusalError
from .plan import Planned


class Destinations:
    """A message goes to its own source queue. `--to` names a missing one, and `--reroute` replaces one."""

    def __init__(self, broker: Broker, to: str | None, reroutes: list[list[str]]) -> None:
        self.broker, self.to = broker, to
        self.reroutes = {self.name(origin): queue for origin, queue in reroutes}
        self.addresses: dict[str, str] = {}

    def name(self, queue: str) -> str:
        return self.broker.queue_name(queue) or queue

    def address(self, queue: str) -> str:
        if queue not in self.addresses:
            try:
                self.addresses[queue] = self.broker.destination(queue)
            except RedriveError:
                raise
            except Exception as error:
                raise RedriveError("bad_source", queue=queue, detail=error) from error
        return self.addresses[queue]

    def check_plan(self, entries: list[Planned]) -> None:
        """Raises unless every queue that the plan or the options name can be reached."""
        for queue in self.reroutes.values():
            self.address(queue)
        is_to_needed = any(entry.source is None for entry in entries)
        for entry in entries:
            address = self.of_entry(entry)
            if address is None and not self.reroutes:
                raise RedriveError("no_source", number=entry.number)
            if self.to and not is_to_needed and self.address(self.to) != address:
                raise RedriveError("other_source", number=entry.number, queue=entry.source)

    def check_origins(self, messages: list[Message]) -> None:
        """Raises if `--to` would collect the messages of several queues. Their entries name no source."""
        origins = {self.name(it.origin.label) if it.origin else "?" for it in messages} - set(self.reroutes)
        if len(origins) > 1:
            raise RedriveError("mixed_origins", origins=", ".join(sorted(origins)[:20]))

    def of_entry(self, entry: Planned) -> str | None:
        queue = self.reroutes.get(self.name(entry.source), entry.source) if entry.source else self.to
        return self.address(queue) if queue else None

    def of_message(self, entry: Planned, message: Message, is_selected: bool) -> str:
        """`is_selected` says that the operator named this message by its number."""
        origin = message.origin
        if not entry.source and origin and (queue := self.reroutes.get(self.name(origin.label))):
            return self.address(queue)
        address = self.of_entry(entry)
        if address is None:
            raise RefusalError("no_source", number=entry.number)
        if origin and (origin.queues if entry.source else origin.is_consumer_queue):
            if self.name(entry.source or address) not in map(self.name, origin.queues):
                raise RefusalError("other_source", number=entry.number, queue=origin.label)
        elif not (origin or entry.source or is_selected) and len(sources := self.broker.source_queues()) > 1:
            raise RedriveError("mixed_origins", origins=", ".join(map(self.name, sources[:20])))
        return address
