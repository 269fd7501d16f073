# Producers whose every publish gets a new ID, and a consumer that counts what it processes.

import json
import uuid
from collections.abc import Iterable
from datetime import UTC, datetime
from typing import Any

from test_guided import fail

from brokers import Message, Queues, SqsQueues

SQS_ENVELOPES = ["sns", "eventbridge", "sns+eventbridge"]
# The broker's fixture, and where the publish's ID is.
ENVELOPES = [*(("sqs", it) for it in SQS_ENVELOPES), ("rabbitmq", "message_id")]
ONE_OPERATION = "Is each set one operation"


def publish(envelope: str, payload: dict[str, Any], group: str | None = None, is_reordered: bool = False) -> Message:
    """`is_reordered` writes the same JSON as another instance of the producer might."""
    payload = dict(reversed(payload.items())) if is_reordered else payload
    body, now = json.dumps(payload, indent=1 if is_reordered else None), datetime.now(UTC).isoformat()
    if "eventbridge" in envelope:
        event = {"version": "0", "id": str(uuid.uuid4()), "detail-type": "OrderPlaced", "source": "shop", "time": now}
        body = json.dumps(event | {"detail": payload})
    if "sns" in envelope:
        notification = {"Type": "Notification", "MessageId": str(uuid.uuid4()), "Timestamp": now}
        body = json.dumps(notification | {"TopicArn": "arn:aws:sns:eu-west-1:123456789012:orders", "Message": body})
    name = str(uuid.uuid4())
    return Message(
        body.encode(), name, extra={"MessageGroupId": group, "MessageDeduplicationId": name} if group else {}
    )


def fail_orders(queues: Queues, envelope: str, orders: Iterable[str], group: str | None = None) -> None:
    fail(queues, [publish(envelope, {"order": name}, group) for name in orders])


def payload_of(body: bytes) -> dict[str, Any]:
    fields = json.loads(body)
    fields = json.loads(fields["Message"]) if "TopicArn" in fields else fields
    return dict(fields.get("detail", fields))


def process(queues: Queues, queue: str) -> list[dict[str, Any]]:
    """Consumes a queue, and returns the payloads."""
    if not isinstance(queues, SqsQueues):
        return [payload_of(it.body) for it in queues.drain(queue)]
    payloads = []
    while batch := queues.client.receive_message(QueueUrl=queue, MaxNumberOfMessages=10).get("Messages"):
        for message in batch:
            queues.client.delete_message(QueueUrl=queue, ReceiptHandle=message["ReceiptHandle"])
            payloads.append(payload_of(message["Body"].encode()))
    return payloads


def processed_orders(queues: Queues) -> list[str]:
    return sorted(it["order"] for it in process(queues, queues.source))
