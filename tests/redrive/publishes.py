# Producers whose every publish gets a new ID, and a consumer that counts what it processes.

import json
import re
from collections.abc import Iterable
from typing import Any

from envelopes import WRAPPERS, new_id, now, sns, unwrap
from test_guided import fail

from brokers import Message, Queues, SqsQueues

SQS_ENVELOPES = ["sns", "eventbridge", "sns+eventbridge"]
# The broker's fixture, and where the publish's ID is.
ENVELOPES = [*(("sqs", it) for it in SQS_ENVELOPES), ("rabbitmq", "message_id")]
ONE_OPERATION, THIS_SET = "Is each set one operation", "Is this set one operation"
SETS = "Sets of messages that may be copies:"
IDEMPOTENT = "process one twice"
PUBLISHED_TWICE = "published twice with two"


def publish(
    envelope: str,
    payload: dict[str, Any],
    group: str | None = None,
    is_reordered: bool = False,
    kind: str = "created",
    attributes: dict[str, str] | None = None,
) -> Message:
    """`is_reordered` writes the same JSON as another instance of the producer might.

    `envelope` joins names with `+`. `event_type` and `type` put the kind in that attribute or AMQP property, on one
    topic or routing key. `message_id` and `raw` add nothing to the body.
    """
    parts, attributes, name = envelope.split("+"), dict(attributes or {}), new_id()
    extra = {"MessageGroupId": group, "MessageDeduplicationId": name} if group else {}
    payload = dict(reversed(payload.items())) if is_reordered else payload
    body = json.dumps(payload, indent=1 if is_reordered else None)
    if "event_type" in parts:
        attributes["event_type"], kind = f"order-{kind}", "events"
    if "type" in parts:
        extra["type"], kind = f"order-{kind}", "events"
    if wrap := WRAPPERS.get(parts[-1]):
        body, kind = json.dumps(wrap(payload, kind)), "events"
    if "sns" in parts:
        body, attributes = json.dumps(sns(body, kind, attributes)), {}
    return Message(body.encode(), name, attributes, extra, f"order.{kind}")


def stamped(order: str, **fields: Any) -> dict[str, Any]:
    """A payload whose time is new at each publish."""
    return {"order_id": order, "published_at": now(), **fields}


def fail_orders(queues: Queues, envelope: str, orders: Iterable[str], group: str | None = None) -> None:
    fail(queues, [publish(envelope, {"order": name}, group) for name in orders])


def consume(queues: Queues, queue: str) -> list[Message]:
    if not isinstance(queues, SqsQueues):
        return queues.drain(queue)
    messages, options = [], {"MaxNumberOfMessages": 10, "MessageAttributeNames": ["All"]}
    while batch := queues.client.receive_message(QueueUrl=queue, **options).get("Messages"):
        for raw in batch:
            queues.client.delete_message(QueueUrl=queue, ReceiptHandle=raw["ReceiptHandle"])
            attributes = {name: it.get("StringValue") for name, it in raw.get("MessageAttributes", {}).items()}
            messages.append(Message(raw["Body"].encode(), raw["MessageId"], attributes))
    return messages


def process(queues: Queues, queue: str) -> list[dict[str, Any]]:
    """Consumes a queue, and returns the payloads."""
    return [unwrap(it.body)[0] for it in consume(queues, queue)]


def processed_orders(queues: Queues) -> list[str]:
    return sorted(it.get("order_id") or it["order"] for it in process(queues, queues.source))


def side_effect(message: Message) -> tuple[str, str]:
    """The business ID and the kind, as the consumer sees them. A heartbeat has only its service's name."""
    payload, name = unwrap(message.body)
    name = name or message.attributes.get("event_type") or message.extra.get("type") or message.routing_key
    return payload.get("order_id") or payload["service"], re.split(r"[-_.]", name)[-1]


def side_effects(queues: Queues) -> list[tuple[str, str]]:
    return sorted(map(side_effect, consume(queues, queues.source)))


def questions(output: str) -> list[str]:
    """The screens that ask about copies, without the saved answers that a resumed run repeats."""
    screens = (it.rpartition("Your earlier answer")[2] for it in output.splitlines())
    return [screen for screen in screens if ONE_OPERATION in screen or THIS_SET in screen]
