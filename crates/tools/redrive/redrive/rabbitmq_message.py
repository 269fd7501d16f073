"""What a RabbitMQ message says about its origin, and the properties that it is published with."""

import base64
import re
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from .amqp import Properties
from .broker import Message
from .jobs import job_of
from .records import Json, digest, to_json

# Headers that change with each receive, and those that describe a failure.
COUNTERS = ("x-delivery-count", "x-acquired-count")
BROKER_FAILURE = re.compile(rb"x-death|x-(first|last)-death-.*")
CONSUMER_FAILURE = re.compile(
    rb"x-exception-.*|x-original-(exchange|routingKey)|rbs2-(error-details|delivery-count)"
    rb"|MT-(Reason|Fault-.*)|NServiceBus\.(FailedQ|ExceptionInfo\..*)"
)
# The script's exchanges start with this.
EXCHANGE_PREFIX = "dlq-lab.redrive."
# Links a restored message to its record in the archive.
RESTORED_HEADER = "x-dlq-lab-restored"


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
        redrive_id, deaths = headers.get("x-dlq-lab-redrive-id"), deaths_in(headers.get("x-death"))
        return Message(
            message_id=shown.get("message_id") or None,
            body=body,
            fingerprint=fingerprint,
            record=record,
            raw=self,
            queues=(*reported_queues(headers), *(str(it.get("queue")) for it in deaths)),
            lineage=redrive_id if isinstance(redrive_id, str) else None,
            died_at=time_of_death(deaths),
            job=job_of(body, headers),
            is_dated=bool(deaths),
        )


def time_of_death(deaths: list[Json]) -> datetime | None:
    """An entry has the time of its first death, in whole seconds, so this can be too early but not too late."""
    with suppress(LookupError, TypeError, ValueError, OverflowError, OSError):
        return datetime.fromtimestamp(deaths[0]["time"], UTC)
    return None


def exchange_name(queue: str) -> str:
    return f"{EXCHANGE_PREFIX}to.{digest(queue)[:16]}"


def headers_of(message: Message) -> Json:
    return dict(message.record["properties"].get("headers", {}))


def deaths_in(header: Any) -> list[Json]:
    """Returns the entries of `x-death`, the newest first."""
    return [death for death in header if isinstance(death, dict)] if isinstance(header, list) else []


def reported_queues(headers: Json) -> dict[str, bool]:
    """Returns each address in a consumer's failure headers, and whether it is certainly a queue's name."""
    found = {}
    if queue := headers.get("rbs2-source-queue"):
        found[str(queue)] = True
    if queue := headers.get("NServiceBus.FailedQ"):
        found[str(queue)] = "@" not in str(queue)
    if address := str(headers.get("MT-Fault-InputAddress") or ""):
        url = re.fullmatch(r"(?:rabbitmq|amqp)s?://[^?]+/([^/?%]+)(\?.*)?", address)
        found |= {url[1]: True} if url and "queue=" not in (url[2] or "") else {address: False}
    exchange, key = headers.get("x-original-exchange"), headers.get("x-original-routingKey")
    if exchange == "" and key:
        found[str(key)] = True
    # The exchanges of earlier releases end in the same digest.
    if (queue := headers.get("x-dlq-lab-queue")) and str(exchange).startswith(EXCHANGE_PREFIX):
        found |= {str(queue): True} if str(exchange).endswith(digest(queue)[:16]) else {}
    return found


def publishable(message: Message, user: str | None) -> Properties:
    """Moves to headers what would route further copies, expire the message, or make the broker refuse it."""
    properties = Properties.decode(message.raw.properties)
    headers, fields = properties.headers, properties.fields
    for name in (*COUNTERS, RESTORED_HEADER):
        headers.pop(name.encode(), None)
    for routing in (b"CC", b"BCC"):
        if routing in headers:
            headers[b"x-dlq-lab-" + routing.lower()] = headers.pop(routing)
    if fields.expiration is not None:
        properties.set("x-dlq-lab-expiration", fields.expiration)
        fields.expiration = None
    if fields.user_id not in {None, user}:
        properties.set("x-dlq-lab-user-id", fields.user_id)
        fields.user_id = None
    return properties


def redriven(
    message: Message, user: str, queue: str, route: tuple[str | bytes, str | bytes], redrive_id: str
) -> Properties:
    exchange, key = route
    properties = publishable(message, user)
    for name in list(properties.headers):
        if BROKER_FAILURE.fullmatch(name) or CONSUMER_FAILURE.fullmatch(name):
            del properties.headers[name]
    properties.set("x-dlq-lab-routing-key", key)
    properties.set("x-dlq-lab-exchange", exchange)
    properties.set("x-dlq-lab-queue", queue)
    properties.set("x-dlq-lab-redrive-id", redrive_id)
    return properties
