"""A RabbitMQ classic or quorum queue."""

import argparse
import base64
import os
import time
import warnings
from contextlib import ExitStack, suppress
from dataclasses import replace
from urllib.parse import quote, unquote, urlsplit

from .broker import TIMEOUT_SECONDS, Message
from .console import Console, RedriveError, RefusalError
from .management import STATISTICS, TOTALS, Management, delivery_limit, queue_setting
from .publisher import Publisher
from .rabbitmq_message import Delivery, is_moved_by_consumer, original_route, publishable, redrive_properties
from .records import Json, digest, to_json
from .routing import Router


class RabbitMq:
    """A connection to one RabbitMQ queue."""

    has_unique_ids = False

    def __init__(self, options: argparse.Namespace, console: Console, stack: ExitStack) -> None:
        import pika

        amqp_url = options.amqp_url or os.environ.get("DLQ_LAB_AMQP_URL", "")
        url = urlsplit(amqp_url)
        if url.scheme not in {"amqp", "amqps"} or not url.hostname:
            raise RedriveError("amqp_url")
        parameters = pika.URLParameters(amqp_url)
        parameters.blocked_connection_timeout = TIMEOUT_SECONDS
        self.options, self.console = options, console
        self.user = unquote(url.username or "guest")
        self.queue: str = options.queue
        vhost = parameters.virtual_host
        # Its replacement is only needed for pika 2, which the dependency range excludes.
        with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
            self.connection = pika.BlockingConnection(parameters)
        self.management = Management(options.management_url or "", amqp_url, vhost, self.sleep)
        self.publisher = Publisher(self.connection, self.management, self.queue)
        stack.callback(self.close)
        self.channel = self.connection.channel()
        self.channel.queue_declare(self.queue, passive=True)
        # No host is part of the identity: a cluster has many addresses, and its name can change.
        self.identity = f"rabbitmq:{quote(vhost, safe='')}:{quote(self.queue, safe='')}"
        server = self.connection._impl.server_properties or {}  # pika has no public accessor.
        self.cluster: str | None = server.get("cluster_name")
        self.version = str(server.get("version"))
        # The body size of each unacknowledged message, by its delivery tag.
        self.held: dict[int, int] = {}
        self.originals: dict[str, Delivery] = {}

    def close(self) -> None:
        from pika.exceptions import AMQPError

        if getattr(self.options, "execute", False):
            self.publisher.remove_exchanges()
        # However the connection ends, the broker requeues what was not acknowledged.
        with suppress(AMQPError):
            self.connection.close()

    def check_readable(self) -> None:
        cluster = self.management.get("overview").get("cluster_name")
        if cluster != self.cluster:
            raise RedriveError("wrong_cluster", amqp=self.cluster, management=cluster)
        queue = self.management.describe(self.queue, lambda _: True, TOTALS)
        if queue.get("type") == "quorum" and delivery_limit(queue, self.version) == "unknown":
            queue = self.management.describe(self.queue, lambda it: "effective_policy_definition" in it, STATISTICS)
        limit = delivery_limit(queue, self.version)
        if limit == "unknown":
            raise RedriveError("limit_unknown", queue=self.queue, detail=f"type={queue.get('type')}")
        if limit != "unlimited":
            raise RedriveError("delivery_limit", queue=self.queue, limit=limit)

    def ready(self) -> int:
        return int(self.channel.queue_declare(self.queue, passive=True).method.message_count or 0)

    def depth(self) -> int:
        # AMQP counts only ready messages. A quorum queue's totals lag, also behind this script's previous command.
        queue = self.management.describe(self.queue, lambda it: it.get("messages", 0) <= self.ready(), TOTALS)
        return self.ready() + int(queue.get("messages_unacknowledged", 0))

    def receive(self) -> list[Message]:
        messages: list[Message] = []
        while True:
            method, properties, body = self.channel.basic_get(self.queue)
            if method is None:
                return messages
            delivery = Delivery(method.exchange or "", method.routing_key or "", vars(properties)["wire"])
            message = delivery.to_message(body or b"", bool(method.redelivered))
            is_ours = method.exchange in {"", self.publisher.exchange_name(self.queue)}
            if self.originals and is_ours and (original := self.originals.get(self.content(message))):
                message = original.to_message(message.body)
            message.receipt = method.delivery_tag
            self.held[message.receipt] = len(message.body)
            messages.append(message)

    def delete(self, message: Message) -> None:
        self.channel.basic_ack(message.receipt)
        # An acknowledgement has no reply. This round trip shows that the broker has read it.
        self.ready()
        del self.held[message.receipt]

    def queue_name(self, address: str | None) -> str | None:
        return address

    def destination(self, queue: str) -> str:
        if queue == self.queue:
            raise RedriveError("same_queue", queue=queue)
        self.publisher.channel.queue_declare(queue, passive=True)
        return queue

    def source_queues(self) -> list[str]:
        # A message that the broker dead-lettered always names its source.
        return []

    def check_send(self, destination: str, message: Message | None) -> None:
        self.publisher.check_room(destination, len(message.body) if message else 0)
        if message is None:
            return
        key = str(to_json(original_route(message, destination)[1]))
        # The broker adds these headers before it routes the message.
        headers = redrive_properties(message, self.user, destination, "").to_json()["headers"]
        headers |= {
            name: value for name, value in message.record["properties"].get("headers", {}).items() if "-death-" in name
        }
        dlqs = {self.queue, *self.options.returns_to}
        is_automatic = not is_moved_by_consumer(message)
        route = Router(self.management, headers, trusts_plugins=True).after_failure(destination, key, self.queue)
        # A route back to the source queue is a retry loop, which the consumer ends.
        if is_automatic and not route & {*dlqs, destination}:
            raise RefusalError("no_return_route", queue=destination, key=key, found=", ".join(sorted(route)) or "-")
        if self.publisher.exchange(destination) or key == destination:
            return
        has_fixed_key = queue_setting(self.management.queue(destination), "dead-letter-routing-key") is not None
        changed = Router(self.management, headers, trusts_plugins=False).after_failure(
            destination, destination, self.queue
        )
        if not (is_automatic and (has_fixed_key or (changed == route and route & dlqs))):
            raise RefusalError("key_needed", queue=destination, key=key)
        self.console.warn("key_changes", queue=destination)

    def send(self, message: Message, destination: str, redrive_id: str) -> str | None:
        properties = redrive_properties(message, self.user, destination, redrive_id)
        self.publisher.publish(destination, original_route(message, destination)[1], message.body, properties)
        return None

    def serialize(self, message: Message) -> Json:
        names = {name: getattr(message.raw, name) for name in ("exchange", "routing_key")}
        parts = {name: value.encode() if isinstance(value, str) else value for name, value in names.items()}
        return dict(to_json({**parts, "properties": message.raw.properties, "body": message.body}))

    def deserialize(self, saved: Json) -> Message:
        def name(key: str) -> str | bytes:
            value = base64.b64decode(saved[key], validate=True)
            with suppress(UnicodeDecodeError):
                return value.decode()
            return value

        properties, body = (base64.b64decode(saved[key], validate=True) for key in ("properties", "body"))
        return Delivery(name("exchange"), name("routing_key"), properties).to_message(body)

    def content(self, message: Message) -> str:
        properties = publishable(message, user=None)
        # The broker may sort the headers, and drop an empty table.
        headers = sorted(properties.headers.items())
        return digest(message.body, headers, replace(properties, headers={}).to_json() | {"headers": None})

    def restore(self, message: Message, token: str) -> str | None:
        self.publisher.check_room(self.queue, len(message.body), (len(self.held), sum(self.held.values())))
        # A fanout exchange ignores CC.
        properties = publishable(message, self.user, keeps_cc=self.publisher.exchange(self.queue) is not None)
        self.publisher.publish(self.queue, message.raw.routing_key, message.body, properties)
        return None

    def remember_restored(self, original: Message, new_id: str | None) -> None:
        self.originals[self.content(original)] = original.raw

    def sleep(self, seconds: float) -> None:
        from pika.exceptions import ChannelClosedByBroker

        deadline = time.monotonic() + seconds
        while True:
            try:
                self.connection.sleep(max(0, deadline - time.monotonic()))  # Keeps heartbeats going.
                return
            except ChannelClosedByBroker:
                # pika raises a refusal on the publisher's channel here a second time.
                if not self.channel.is_open:
                    raise
