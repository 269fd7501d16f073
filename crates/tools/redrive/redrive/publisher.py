"""Publishes to exactly one RabbitMQ queue, if that queue has room."""

from typing import Any

from .amqp import Properties, wire_properties_class
from .broker import NotSentError
from .console import Console, RedriveError, RefusalError, listed, printable
from .management import STATISTICS, Management
from .queue_settings import queue_limit
from .rabbitmq_message import exchange_name
from .records import Json

ACCESS_REFUSED, NOT_FOUND, PRECONDITION_FAILED = 403, 404, 406


class Publisher:
    """Keeps a routing key that is not the queue's name by publishing through a fanout exchange of that queue.

    The exchange is never deleted or unbound, since a consumer may publish its retries there. It goes with its queue.
    """

    def __init__(self, connection: Any, management: Management, console: Console, dlq: str) -> None:
        self.connection, self.management, self.console, self.dlq = connection, management, console, dlq
        self.wire_properties = wire_properties_class()
        self.open_channel: Any = None
        # The exchange for each queue, or None if the user may not declare or bind it.
        self.exchanges: dict[str, str | None] = {}
        self.may_use_default = True
        # For each queue with a byte limit: a number of ready messages, and their total size.
        self.sizes: dict[str, tuple[int, int]] = {}

    @property
    def channel(self) -> Any:
        """A refused request closes its channel, which must not be the one that holds the DLQ's messages."""
        if self.open_channel is None or not self.open_channel.is_open:
            self.open_channel = self.connection.channel()
            self.open_channel.confirm_delivery()
        return self.open_channel

    def declare(self, name: str) -> Any:
        """Returns a queue's `message_count` and `consumer_count`."""
        from pika.exceptions import ChannelClosedByBroker

        try:
            return self.channel.queue_declare(name, passive=True).method
        except ChannelClosedByBroker as error:
            raise RefusalError("send_failed", detail=error.reply_text) from error

    def check_bindings(self, queue: str) -> None:
        name = exchange_name(queue)
        bindings = self.management.cached("exchanges", name, "bindings", "source") or []
        if others := {(it["destination_type"], it["destination"]) for it in bindings} - {("queue", queue)}:
            raise RefusalError("other_binding", exchange=name, queue=queue, found=listed(it for _, it in others))

    def announce(self, queue: str) -> None:
        if queue != self.dlq:
            self.console.warn("exchange_permission", exchange=exchange_name(queue), queue=queue)

    def exchange(self, queue: str) -> str | None:
        from pika.exceptions import ChannelClosedByBroker

        if queue not in self.exchanges:
            name = exchange_name(queue)
            self.check_bindings(queue)
            try:
                self.channel.exchange_declare(name, "fanout", durable=True, auto_delete=True)
                self.channel.queue_bind(queue, name)
            except ChannelClosedByBroker as error:
                if error.reply_code != ACCESS_REFUSED:
                    raise RefusalError("send_failed", detail=error.reply_text) from error
                self.exchanges[queue] = None
            else:
                self.exchanges[queue] = name
                self.announce(queue)
        return self.exchanges[queue]

    def check_room(self, name: str, size: int, held: tuple[int, int], keeps_expired: bool) -> None:
        """Raises if the queue would refuse or drop a message, or evict another.

        `held` is the number and size of the messages that this connection will return to it, or would have sent.
        `keeps_expired` says that a message that expires there reaches a DLQ.
        """
        queue = self.management.queue(name)
        limits = {it: queue_limit(queue, it) for it in ("max-length", "max-length-bytes", "message-ttl", "expires")}
        if all(limit is None for limit in limits.values()):
            return
        state = self.declare(name)
        if not state.consumer_count and name != self.dlq:
            if (ttl := limits["message-ttl"]) is not None and (ttl == 0 or not keeps_expired):
                raise RefusalError("no_consumer", queue=name, setting=f"message-ttl={ttl}")
            if limits["expires"] is not None:
                raise RefusalError("no_consumer", queue=name, setting=f"expires={limits['expires']}")
        if state.consumer_count and name != self.dlq:
            held = 0, 0
        if (limit := limits["max-length"]) is not None and state.message_count + held[0] >= limit:
            raise RefusalError("queue_full", queue=name, setting=f"max-length={limit}")
        if (limit := limits["max-length-bytes"]) is not None:
            ready = self.ready_bytes(name, state.message_count, limit - size - held[1])
            if ready is None or ready + size + held[1] > limit:
                raise RefusalError("queue_full", queue=name, setting=f"max-length-bytes={limit}")

    def ready_bytes(self, name: str, count: int, room: int) -> int | None:
        """Estimates the size of a queue's `count` ready messages on the high side. Returns None if it is unknown."""

        def estimate() -> int | None:
            known_count, size = self.sizes.get(name, (0, 0))
            if count <= known_count:
                return size
            # What producers have added since is taken to be twice the average size.
            return size + 2 * (count - known_count) * size // known_count if known_count else None

        if count == 0:
            self.sizes[name] = 0, 0
        elif (size := estimate()) is None or (size > room and count != self.sizes[name][0]):
            queue = self.fresh_statistics(name)
            self.sizes[name] = queue.get("messages_ready", 0), queue.get("message_bytes_ready", 0)
        return estimate()

    def fresh_statistics(self, name: str) -> Json:
        """Waits for two refreshes, because the first may have been collected before this call."""
        samples = set()

        def is_fresh(queue: Json) -> bool:
            # An idle classic queue publishes no statistics.
            self.channel.queue_declare(name, passive=True)
            samples.add(queue.get("reductions"))
            return len(samples) > 2

        return self.management.describe(name, is_fresh, STATISTICS)

    def publish(
        self, queue: str, key: str | bytes, body: bytes, properties: Properties, may_use_exchange: bool
    ) -> None:
        """Without permission for the queue's exchange, the key becomes the queue's name."""
        from pika.exceptions import AMQPError, ChannelClosedByBroker, UnroutableError

        try:
            exchange = None if key == queue and self.may_use_default else self.exchange(queue)
            if exchange and not may_use_exchange:
                raise RefusalError("default_exchange_needed")
            wire, channel = self.wire_properties(properties.encode()), self.channel
        except RedriveError as error:
            raise NotSentError(self.console.text(error.code, **error.values)) from error
        except AMQPError as error:
            raise NotSentError(printable(error)) from error
        try:
            # The broker also confirms a message that reaches no queue; `mandatory` returns it first.
            # A nack is left as an unknown effect, because a failing queue may have stored the message.
            channel.basic_publish(exchange or "", key if exchange else queue, body, wire, mandatory=True)
        except UnroutableError as error:
            raise NotSentError("NO_ROUTE") from error
        except ChannelClosedByBroker as error:
            if error.reply_code == ACCESS_REFUSED and not exchange and self.may_use_default:
                # The user may have permission only for the script's exchanges.
                self.may_use_default = False
                self.publish(queue, key, body, properties, may_use_exchange)
                return
            if error.reply_code in {ACCESS_REFUSED, NOT_FOUND, PRECONDITION_FAILED}:
                raise NotSentError(error.reply_text) from error
            raise
        if queue in self.sizes:
            count, size = self.sizes[queue]
            self.sizes[queue] = count + 1, size + len(body)
