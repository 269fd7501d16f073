"""What a RabbitMQ message says about its origin, and the properties that it is published with."""

import base64
import re
from dataclasses import dataclass
from typing import Any
from urllib.parse import unquote, urlsplit

from .amqp import Properties
from .broker import Message, Origin
from .records import Json, digest, to_json

# Headers that change with each receive, and those that describe a failure.
COUNTERS = ("x-delivery-count", "x-acquired-count")
BROKER_FAILURE = re.compile(rb"x-death|x-(first|last)-death-.*")
CONSUMER_FAILURE = re.compile(
    rb"x-exception-.*|x-original-(exchange|routingKey)|rbs2-(error-details|delivery-count)"
    rb"|MT-(Reason|Fault-.*)|NServiceBus\.(FailedQ|ExceptionInfo\..*)"
)
# The script's temporary exchanges start with this.
EXCHANGE_PREFIX = "dlq-lab.redrive."


@dataclass(frozen=True)
class Delivery:
    """A message as the DLQ delivered it. pika gives names that are not UTF-8 as bytes."""

    exchange: str | bytes
    routing_key: str | bytes
    properties: bytes

    def to_message(self, body: bytes, redelivered: bool = False) -> Message:
        shown = Properties.decode(self.properties).to_json()
        try:
            payload, encoding = body.decode(), "string"
        except UnicodeDecodeError:
            payload, encoding = base64.b64encode(body).decode(), "base64"
        headers = shown.get("headers", {})
        stable = {name: value for name, value in headers.items() if name not in COUNTERS}
        fingerprint = digest(body, self.exchange, self.routing_key, {**shown, "headers": stable})
        record = {
            "exchange": to_json(self.exchange),
            "routing_key": to_json(self.routing_key),
            "redelivered": redelivered,
            "properties": shown,
            "payload": payload,
            "payload_bytes": len(body),
            "payload_encoding": encoding,
            "dlq_lab": {"fingerprint": fingerprint},
        }
        redrive_id = headers.get("x-dlq-lab-redrive-id")
        return Message(
            message_id=shown.get("message_id") or None,
            body=body,
            fingerprint=fingerprint,
            record=record,
            raw=self,
            origin=origin_of(headers),
            lineage=redrive_id if isinstance(redrive_id, str) else None,
            is_dated=bool(deaths_in(headers.get("x-death"))),
        )


def deaths_in(header: Any) -> list[Json]:
    """Returns the entries of `x-death`, the newest first. Expiry in a delay queue comes last."""
    deaths = [death for death in header if isinstance(death, dict)] if isinstance(header, list) else []
    return sorted(deaths, key=lambda death: death.get("reason") == "expired")


def origin_of(headers: Json) -> Origin | None:
    deaths = deaths_in(headers.get("x-death"))
    exchange, key = headers.get("x-original-exchange"), headers.get("x-original-routingKey")
    fault_address = urlsplit(str(headers.get("MT-Fault-InputAddress", ""))).path
    named = [
        headers.get("rbs2-source-queue"),
        headers.get("NServiceBus.FailedQ"),
        unquote(fault_address.rpartition("/")[2]),
        key if exchange == "" else None,
        headers.get("x-dlq-lab-queue") if not deaths or str(exchange).startswith(EXCHANGE_PREFIX) else None,
        *(death.get("queue") for death in deaths if death.get("reason") != "expired"),
    ]
    consumed = [str(queue) for queue in named if queue]
    queues = [*consumed, *(str(death.get("queue")) for death in deaths)]
    if not consumed and key is not None:
        return Origin(f"{exchange}/{key}", frozenset(queues))
    return Origin(queues[0], frozenset(queues), is_consumer_queue=bool(consumed)) if queues else None


def is_moved_by_consumer(message: Message) -> bool:
    """Whether the consumer published it to the DLQ, so that the source queue's dead-letter route was not used."""
    headers = Properties.decode(message.raw.properties).headers
    return not message.is_dated or any(CONSUMER_FAILURE.fullmatch(name) for name in headers)


def original_route(message: Message, source: str) -> tuple[str | bytes, str | bytes]:
    """Returns the exchange and routing key with which the message reached its source queue."""
    header = Properties.decode(message.raw.properties).get
    deaths = deaths_in(header(b"x-death"))
    death = next((it for it in deaths if it.get("queue") == source), deaths[0] if deaths else {})
    died_there = death.get("queue") == source and death.get("reason") != "expired"
    if header(b"x-original-routingKey") is not None and not died_there:
        exchange, key = header(b"x-original-exchange"), header(b"x-original-routingKey")
    elif death.get("routing-keys"):
        # The other keys came from CC.
        exchange, key = death.get("exchange"), death["routing-keys"][0]
    else:
        exchange, key = message.raw.exchange, message.raw.routing_key
    is_redriven = exchange == "" or str(exchange).startswith(EXCHANGE_PREFIX)
    if is_redriven and header(b"x-dlq-lab-routing-key") is not None and header(b"x-dlq-lab-queue") in {None, source}:
        exchange, key = header(b"x-dlq-lab-exchange"), header(b"x-dlq-lab-routing-key")
    return as_name(exchange), as_name(key)


def as_name(value: object) -> str | bytes:
    return value if isinstance(value, str | bytes) else ""


def publishable(message: Message, user: str | None, keeps_cc: bool = False) -> Properties:
    """Moves to headers what would route further copies, expire the message, or make the broker refuse it."""
    properties = Properties.decode(message.raw.properties)
    headers, fields = properties.headers, properties.fields
    for name in COUNTERS:
        headers.pop(name.encode(), None)
    for routing in () if keeps_cc else (b"CC", b"BCC"):
        if routing in headers:
            headers[b"x-dlq-lab-" + routing.lower()] = headers.pop(routing)
    if fields.expiration is not None:
        properties.set("x-dlq-lab-expiration", fields.expiration)
        fields.expiration = None
    if fields.user_id not in {None, user}:
        properties.set("x-dlq-lab-user-id", fields.user_id)
        fields.user_id = None
    return properties


def redrive_properties(message: Message, user: str, queue: str, redrive_id: str) -> Properties:
    exchange, key = original_route(message, queue)
    properties = publishable(message, user)
    for name in list(properties.headers):
        if BROKER_FAILURE.fullmatch(name) or CONSUMER_FAILURE.fullmatch(name):
            del properties.headers[name]
    properties.set("x-dlq-lab-routing-key", key)
    properties.set("x-dlq-lab-exchange", exchange)
    properties.set("x-dlq-lab-queue", queue)
    properties.set("x-dlq-lab-redrive-id", redrive_id)
    return properties
