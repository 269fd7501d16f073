"""A RabbitMQ classic or quorum queue."""

import argparse
import base64
import json
import os
import re
import shlex
import time
import uuid
import warnings
from contextlib import ExitStack, suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from urllib.parse import quote, unquote, urlsplit

from .broker import TIMEOUT_SECONDS, LengthLimit, Message
from .console import Console, RedriveError, RefusalError, listed
from .frameworks import CELERY
from .management import REFRESH_SECONDS, STATISTICS, TOTALS, Management
from .origin import Origin
from .other_dlqs import other_dlq, queues_beside
from .publisher import Publisher
from .queue_settings import delayed_retry_type, delivery_limit, overflow_mode, queue_limit, queue_setting
from .rabbitmq_message import EXCHANGE_PREFIX, RESTORED_HEADER, Delivery, deaths_in, headers_of, publishable, redriven
from .rabbitmq_origin import Origins
from .rabbitmq_reader import Reader
from .records import Json, digest, rfc3339, to_json
from .return_room import ReturnRoom
from .routing import Router
from .unkept import no_dlq

# How often a run asks for alarms.
ALARM_SECONDS = 1


class RabbitMq:
    """A connection to one RabbitMQ queue."""

    has_unique_ids = False
    is_cut_short = False

    def __init__(self, options: argparse.Namespace, console: Console, stack: ExitStack) -> None:
        import pika

        amqp_url = options.amqp_url or os.environ.get("DLQ_LAB_AMQP_URL", "")
        try:
            url, parameters = urlsplit(amqp_url), pika.URLParameters(amqp_url)
        except Exception:
            # The error could quote the password.
            raise RedriveError("amqp_url") from None
        if url.scheme not in {"amqp", "amqps"} or not url.hostname:
            raise RedriveError("amqp_url")
        self.connection_name: str | None = f"dlq-lab redrive {uuid.uuid4()}"
        parameters.client_properties = {"connection_name": self.connection_name}
        parameters.blocked_connection_timeout = TIMEOUT_SECONDS
        self.options, self.console = options, console
        self.user = unquote(url.username or "guest")
        self.queue: str = options.queue
        vhost = parameters.virtual_host
        # Its replacement is only needed for pika 2, which the dependency range excludes.
        with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
            self.connection = pika.BlockingConnection(parameters)
        self.management = Management(options.management_url or "", amqp_url, vhost, self.sleep)
        self.publisher = Publisher(self.connection, self.management, console, self.queue)
        self.origins = Origins(self.management, self.queue)
        stack.callback(self.close)
        self.channel = self.connection.channel()
        self.channel.queue_declare(self.queue, passive=True)
        # No host is part of the identity: a cluster has many addresses, and its name can change.
        self.identity = f"rabbitmq:{quote(vhost, safe='')}:{quote(self.queue, safe='')}"
        server = self.connection._impl.server_properties or {}  # pika has no public accessor.
        self.cluster: str | None = server.get("cluster_name")
        self.description = f"RabbitMQ {self.cluster} ({parameters.host}:{parameters.port}, {vhost})"
        self.version = str(server.get("version"))
        # The body size of each unacknowledged message, by its delivery tag.
        self.held: dict[int, int] = {}
        self.originals: dict[tuple[str, object], Delivery] = {}
        self.reader = Reader(self.channel, self.queue, self.ready)
        # From the first send, if the DLQ rejects messages when it is full.
        self.room: ReturnRoom | None = None
        self.held_elsewhere = 0
        self.next_alarm_check = 0.0
        # In a dry run, the number and size of the messages that each queue would have received.
        self.previewed: dict[str, tuple[int, int]] = {}

    def close(self) -> None:
        from pika.exceptions import AMQPError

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
        # A delayed message counts as neither ready nor unacknowledged, and a read requeues every message.
        if kind := delayed_retry_type(queue):
            raise RedriveError("delayed_retry", queue=self.queue, kind=kind)
        if limit != "unlimited":
            if not self.version.startswith("3.") and "x-delivery-limit" not in dict(queue.get("arguments") or {}):
                self.console.warn("lift_limit", command=self.policy_command(queue, {"delivery-limit": -1}))
            raise RedriveError("delivery_limit", queue=self.queue, limit=limit)
        self.reader.is_quorum = queue.get("type") == "quorum"

    def policy_command(self, queue: Json, changes: Json) -> str:
        """Only the policy with the highest priority applies to a queue, so this one repeats its present settings."""
        settings = dict(queue.get("effective_policy_definition") or {}) | changes
        definition = json.dumps({name: value for name, value in settings.items() if value is not None})
        kind = "quorum_queues" if queue.get("type") == "quorum" else "queues"
        scope = ["--vhost", self.management.vhost, "--apply-to", kind, "--priority", "1000"]
        names = [f"{self.queue}-unlimited", f"^{re.escape(self.queue)}$"]
        return shlex.join(["rabbitmqctl", "set_policy", *scope, *names, definition])

    def activity(self) -> Json:
        route = None
        with suppress(RedriveError):
            route = queue_setting(self.management.queue(self.queue), "dead-letter-exchange")
        return {"consumers": self.channel.queue_declare(self.queue, passive=True).method.consumer_count, "route": route}

    def return_time(self, destination: str) -> timedelta | None:
        return None

    def ready(self) -> int:
        return int(self.channel.queue_declare(self.queue, passive=True).method.message_count or 0)

    def ping(self) -> None:
        self.ready()

    def depth(self) -> int:
        # AMQP counts only ready messages. A quorum queue's totals lag, also behind this script's previous command.
        # Totals from while that command held the messages would count each of them twice.
        def is_current(totals: Json) -> bool:
            return not totals.get("messages_unacknowledged") and totals.get("messages", 0) <= self.ready()

        queue = self.management.describe(self.queue, is_current, TOTALS)
        self.held_elsewhere = int(queue.get("messages_unacknowledged", 0))
        return self.ready() + self.held_elsewhere

    def unread(self, depth: int, received: int) -> int:
        return max(depth - received, self.held_elsewhere)

    def length_limit(self) -> LengthLimit | None:
        with suppress(RedriveError):
            queue = self.management.queue(self.queue)
            used = {"max-length": self.reader.count, "max-length-bytes": self.reader.size + self.reader.largest}
            if limits := {name: limit for name in used if (limit := queue_limit(queue, name)) is not None}:
                return LengthLimit(
                    ", ".join(f"{name} {limit}" for name, limit in limits.items()),
                    is_rejecting=overflow_mode(queue) != "drop-head",
                    is_reached=any(used[name] >= limit for name, limit in limits.items()),
                )
        return None

    def check_room_for_return(self, destination: str, size: int, is_dry_run: bool) -> None:
        if self.room is None and (limit := self.length_limit()) and limit.is_rejecting:
            self.room = ReturnRoom(self.reader, self.management, self.console, self.publisher)
        try:
            if self.room and is_dry_run:
                self.room.check_preview(destination)
            elif self.room:
                self.room.check(destination, size)
        except RefusalError as refusal:
            if refusal.code == "dlq_full":
                self.say_how_to_lift()
            raise

    def say_how_to_lift(self) -> None:
        queue, names = self.management.queue(self.queue), ("max-length", "max-length-bytes")
        if any(f"x-{name}" in dict(queue.get("arguments") or {}) for name in names):
            self.console.warn("limit_is_argument", queue=self.queue)
            return
        # A policy needs at least one setting.
        changes = dict.fromkeys(names) | {"overflow": overflow_mode(queue)}
        self.console.warn("lift_limit", command=self.policy_command(queue, changes))
        if queue.get("operator_policy"):
            self.console.warn("operator_policy", name=queue["operator_policy"])

    def await_returns(self) -> bool:
        if self.room is None or self.room.await_returns():
            return True
        self.say_how_to_lift()
        return False

    def receive(self) -> list[Message]:
        messages: list[Message] = []
        for method, properties, body in self.reader.read():
            delivery = Delivery(method.exchange or "", method.routing_key or "", vars(properties)["wire"])
            message = delivery.to_message(body or b"", bool(method.redelivered))
            if self.originals and (not method.exchange or str(method.exchange).startswith(EXCHANGE_PREFIX)):
                mark = headers_of(message).get(RESTORED_HEADER) or delivery.routing_key
                if original := self.originals.get((self.content(message), str(mark))):
                    message = original.to_message(message.body)
            message.receipt, message.retention = method.delivery_tag, self.retention(message)
            if isinstance(message.retention, datetime):
                message.record["dlq_lab"]["retention_ends"] = rfc3339(message.retention)
            self.held[message.receipt] = len(message.body)
            messages.append(message)
        return messages

    def retention(self, message: Message) -> datetime | timedelta | None:
        try:
            queue = self.management.queue(self.queue)
        except RedriveError as error:
            self.console.warn(error.code, **error.values)
            return None
        now, expiration = datetime.now(UTC), str(message.record["properties"].get("expiration"))
        ttls = [queue_limit(queue, "message-ttl"), int(expiration) if expiration.isdecimal() else None]
        unused = queue_limit(queue, "expires")
        ends = [] if unused is None else [now + timedelta(milliseconds=unused)]
        if (ttl := min((it for it in ttls if it is not None), default=None)) is not None:
            # An entry has the time of its first death, so this can be too early but not too late.
            died = next((it.get("time") for it in deaths_in(headers_of(message).get("x-death"))), None)
            if not (isinstance(died, int) and 0 <= now.timestamp() - died < ttl / 1000):
                return timedelta(milliseconds=min(ttl, unused or ttl))
            ends.append(datetime.fromtimestamp(died, UTC) + timedelta(milliseconds=ttl))
        return min(ends, default=None)

    def delete(self, message: Message) -> None:
        self.reader.acknowledge(message.receipt)
        del self.held[message.receipt]

    def origin(self, message: Message) -> Origin:
        return self.origins.of(message)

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

    def failure_route(self, destination: str, origin: Origin | None) -> set[str]:
        key = destination if origin is None or origin.routing_key is None else str(to_json(origin.routing_key))
        return Router(self.management, None, trusts_plugins=True).after_failure(destination, key, self.queue)

    def lacks_failure_route(self, destination: str, origin: Origin | None) -> bool:
        with suppress(RedriveError):
            # The route of a queue that is gone is unknown.
            if not (queue := self.management.queue(destination)):
                return False
            # Without an origin, so is the routing key, and any exchange may lead to a queue.
            if origin is None:
                return queue_setting(queue, "dead-letter-exchange") is None
            return not self.failure_route(destination, origin)
        return False

    def summarize(self, destination: str, origin: Origin | None) -> Json:
        consumers = self.publisher.channel.queue_declare(destination, passive=True).method.consumer_count
        route = self.failure_route(destination, origin)
        return {"consumers": consumers, "route": listed(route) if route else self.console.text("no_route")}

    def check_alarms(self) -> None:
        if time.monotonic() >= self.next_alarm_check:
            if self.management.has_alarm():
                raise RefusalError("alarm")
            self.next_alarm_check = time.monotonic() + ALARM_SECONDS

    def route(self, destination: str, origin: Origin, message: Message | None) -> tuple[str | bytes, str | bytes]:
        exchange, key = origin.exchange, origin.routing_key
        if message and not origin.queue:
            exchange, key = self.origins.route(message, destination)
        return exchange, destination if key is None else key

    def check_send(self, destination: str, origin: Origin | None, size: int, message: Message | None) -> None:
        self.check_alarms()
        count, total = self.previewed.get(destination, (0, 0))
        if origin is None:
            has_route = queue_setting(self.management.queue(destination), "dead-letter-exchange") is not None
            self.publisher.check_room(destination, size, (count, total), keeps_expired=has_route)
            self.check_has_dlq(destination, has_route)
        else:
            self.check_route(destination, origin, size, message)
        self.check_room_for_return(destination, size, is_dry_run=message is None)
        self.reader.check_not_cancelled()
        if message is None:
            self.previewed[destination] = count + 1, total + size

    def check_has_dlq(self, destination: str, has_route: bool) -> None:
        if not has_route and destination not in self.options.accept_no_dlq:
            raise no_dlq(destination)

    def may_use_exchange(self, destination: str, origin: Origin) -> bool:
        return origin.framework != CELERY or destination in self.options.workers_can_write

    def check_route(self, destination: str, origin: Origin, size: int, message: Message | None) -> None:
        sent_by = self.route(destination, origin, message)
        key, headers = str(to_json(sent_by[1])), None
        if message:
            # The broker adds these headers before it routes the message.
            headers = redriven(message, self.user, destination, sent_by, "").to_json()["headers"]
            headers |= {name: value for name, value in headers_of(message).items() if "-death-" in name}
        dlqs = {self.queue, *self.options.returns_to}
        route = Router(self.management, headers, trusts_plugins=True).after_failure(destination, key, self.queue)
        previewed = self.previewed.get(destination, (0, 0))
        self.publisher.check_room(destination, size, previewed, keeps_expired=bool(route & dlqs))
        is_automatic = origin.kind == "dead_lettered"
        # A route back to the source queue is a retry loop, which the consumer ends.
        if is_automatic and not route & {*dlqs, destination}:
            raise RefusalError("no_return_route", queue=destination, key=key, found=listed(route))
        self.check_has_dlq(destination, bool(route))
        others = queues_beside(self.management, self.queue, destination, key, headers, message)
        if unnamed := others - set(self.options.not_redriven_from):
            raise other_dlq(min(unnamed))
        if key == destination:
            return
        if not self.may_use_exchange(destination, origin):
            flag = shlex.quote(f"--workers-can-write={destination}")
            raise RefusalError("worker_permission", queue=destination, flag=flag)
        if message is None:
            self.publisher.check_bindings(destination)
            self.publisher.announce(destination)
        elif not self.publisher.exchange(destination):
            has_fixed_key = queue_setting(self.management.queue(destination), "dead-letter-routing-key") is not None
            router = Router(self.management, headers, trusts_plugins=False)
            is_unchanged = router.after_failure(destination, destination, self.queue) == route and route & dlqs
            if not (is_automatic and (has_fixed_key or is_unchanged)):
                raise RefusalError("key_needed", queue=destination, key=key)
            if destination not in self.options.accept_key_change:
                flag = shlex.quote(f"--accept-key-change={destination}")
                raise RefusalError("key_changes", queue=destination, flag=flag)

    def send(self, message: Message, destination: str, redrive_id: str) -> str | None:
        origin = self.origin(message)
        route = self.route(destination, origin, message)
        properties = redriven(message, self.user, destination, route, redrive_id)
        self.publisher.publish(
            destination, route[1], message.body, properties, self.may_use_exchange(destination, origin)
        )
        if self.room:
            self.room.open.append((destination, len(message.body)))
        return None

    def check_settled(self, connection_name: str | None) -> None:
        # The broker keeps a blocked connection after its client has gone, and reads its publish once the alarm ends.
        if self.management.has_alarm():
            raise RedriveError("send_pending")
        deadline = time.monotonic() + REFRESH_SECONDS[STATISTICS]
        while connection_name:
            names, is_late = self.management.connection_names(), time.monotonic() > deadline
            # Once the list has this connection, it would also have an older one.
            if connection_name not in names and (self.connection_name in names or is_late):
                return
            if is_late:
                raise RedriveError("send_pending")
            self.sleep(0.1)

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
        self.check_alarms()
        held = len(self.held), sum(self.held.values())
        self.publisher.check_room(self.queue, len(message.body), held, keeps_expired=True)
        properties = publishable(message, self.user)
        properties.set(RESTORED_HEADER, token)
        self.publisher.publish(self.queue, message.raw.routing_key, message.body, properties, may_use_exchange=True)
        return token

    def remember_restored(self, original: Message, new_id: str | None) -> None:
        # An earlier release did not mark the message. It kept the key, or else used the default exchange.
        for mark in [new_id] if new_id else [original.raw.routing_key, self.queue]:
            self.originals[self.content(original), str(mark)] = original.raw

    def sleep(self, seconds: float) -> None:
        if self.room and self.held:
            self.room.hold(seconds)
        else:
            self.reader.sleep(seconds)
