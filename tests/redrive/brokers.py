# A source queue and its DLQ on each broker, seeded and inspected without redrive.py.

import base64
import json
import os
import subprocess
import time
import urllib.request
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any


def wait_until(condition: Callable[[], object], seconds: int = 60) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, "The broker never reached the expected state"
        time.sleep(0.02)


def management_api(url: str, path: str, body: object = None, method: str | None = None) -> Any:
    request = urllib.request.Request(
        f"{url}/api/{path}",
        data=json.dumps(body).encode() if body else None,
        headers={
            "Authorization": f"Basic {base64.b64encode(b'guest:guest').decode()}",
            "Content-Type": "application/json",
        },
        method=method or ("PUT" if body else "GET"),
    )
    with urllib.request.urlopen(request) as response:
        return json.loads(response.read() or "null")


@dataclass
class Node:
    """The running RabbitMQ."""

    ports: tuple[int, int]
    rabbitmqctl: Path
    environment: dict[str, str]

    def control(self, *arguments: str) -> None:
        command = [str(self.rabbitmqctl), *arguments]
        subprocess.run(command, env=os.environ | self.environment, check=True, capture_output=True)

    @contextmanager
    def alarm(self) -> Iterator[None]:
        """Blocks every publisher, as a full disk does."""
        self.control("set_disk_free_limit", "1000000GB")
        try:
            yield
        finally:
            self.control("set_disk_free_limit", "1MB")


@dataclass
class Message:
    body: bytes
    id: str | None = None
    attributes: dict[str, Any] = field(default_factory=dict)
    # SendMessage parameters or AMQP properties when seeding; what the broker returns when draining.
    extra: dict[str, Any] = field(default_factory=dict)
    routing_key: str = "order.created"


def order(operation: str, **extra: Any) -> Message:
    return Message(json.dumps({"operation_id": operation}).encode(), str(uuid.uuid4()), extra=extra)


def in_order(messages: list[Message]) -> list[str]:
    return [json.loads(message.body)["operation_id"] for message in messages]


def operations(messages: list[Message]) -> list[str]:
    return sorted(in_order(messages))


class SqsQueues:
    broker = "sqs"
    # The bytes that identify each request on the wire.
    RECEIVE, SEND, DELETE = b"AmazonSQS.ReceiveMessage", b"AmazonSQS.SendMessage", b"AmazonSQS.DeleteMessage"

    def __init__(self, port: int, is_fifo: bool = False) -> None:
        import boto3

        self.port = port
        self.client = boto3.client("sqs", endpoint_url=f"http://127.0.0.1:{port}")
        suffix, attributes = (".fifo", {"FifoQueue": "true"}) if is_fifo else ("", {})
        name = uuid.uuid4().hex
        self.dlq: str = self.client.create_queue(QueueName=f"{name}-dlq{suffix}", Attributes=attributes)["QueueUrl"]
        self.source = self.add_source(name + suffix)
        self.source_id = self.attribute(self.source, "QueueArn")

    def add_source(self, name: str | None = None) -> str:
        """Creates a queue that moves a message to the DLQ after one receive."""
        policy = json.dumps({"deadLetterTargetArn": self.attribute(self.dlq, "QueueArn"), "maxReceiveCount": 1})
        suffix, attributes = (".fifo", {"FifoQueue": "true"}) if self.dlq.endswith(".fifo") else ("", {})
        created = self.client.create_queue(
            QueueName=name or uuid.uuid4().hex + suffix, Attributes=attributes | {"RedrivePolicy": policy}
        )
        return str(created["QueueUrl"])

    def attribute(self, queue: str, name: str) -> str:
        return str(self.client.get_queue_attributes(QueueUrl=queue, AttributeNames=[name])["Attributes"][name])

    def options(self, port: int | None = None) -> list[str]:
        return ["--queue", self.dlq, "--endpoint-url", f"http://127.0.0.1:{port or self.port}", "--wait", "0"]

    def other_spelling(self) -> list[str]:
        return ["--queue", self.attribute(self.dlq, "QueueArn"), "--endpoint-url", f"http://localhost:{self.port}"]

    def seed(self, messages: list[Message]) -> list[Message]:
        """Puts the messages in the DLQ, and replaces their IDs with those that SQS assigns."""
        entries = [
            {
                "Id": str(index),
                "MessageBody": message.body.decode(),
                "MessageAttributes": {
                    name: {"DataType": "Binary", "BinaryValue": value}
                    if isinstance(value, bytes)
                    else {"DataType": "String", "StringValue": value}
                    for name, value in message.attributes.items()
                },
                **message.extra,
            }
            for index, message in enumerate(messages)
        ]
        for start in range(0, len(entries), 10):
            response = self.client.send_message_batch(QueueUrl=self.dlq, Entries=entries[start : start + 10])
            for sent in response["Successful"]:
                messages[int(sent["Id"])].id = sent["MessageId"]
        return messages

    def depth(self, queue: str) -> int:
        return int(self.attribute(queue, "ApproximateNumberOfMessages"))

    def drain(self, queue: str) -> list[Message]:
        messages = []
        while batch := self.client.receive_message(
            QueueUrl=queue,
            MaxNumberOfMessages=10,
            VisibilityTimeout=3600,
            MessageSystemAttributeNames=["All"],
            MessageAttributeNames=["All"],
        ).get("Messages"):
            for raw in batch:
                attributes = {
                    name: value.get("StringValue", value.get("BinaryValue"))
                    for name, value in raw.get("MessageAttributes", {}).items()
                }
                messages.append(Message(raw["Body"].encode(), raw["MessageId"], attributes, raw["Attributes"]))
        return messages

    def reject(self, queue: str) -> None:
        """Has every message of a source queue fail."""
        while self.depth(queue):
            self.client.receive_message(QueueUrl=queue, MaxNumberOfMessages=10)
            self.client.tag_queue(QueueUrl=queue, Tags={"visibility": "ended"})

    def delete_source(self) -> None:
        self.client.delete_queue(QueueUrl=self.source)

    def create_source(self) -> None:
        self.add_source(self.source.rpartition("/")[2])


class RabbitQueues:
    broker = "rabbitmq"
    # The class and method IDs of basic.get, basic.publish and basic.ack.
    RECEIVE, SEND, DELETE = b"\0\x3c\0\x46", b"\0\x3c\0\x28", b"\0\x3c\0\x50"
    # A quorum queue is read with basic.consume.
    CONSUME = b"\0\x3c\0\x14"

    def __init__(self, port: int, management_port: int) -> None:
        import pika

        self.port = port
        self.management = f"http://127.0.0.1:{management_port}"
        self.connection = pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", port, heartbeat=0))
        self.channel: Any = self.connection.channel()
        self.channel.confirm_delivery()
        self.source = self.source_id = uuid.uuid4().hex
        self.dlq = f"{self.source}/dlq"
        self.channel.queue_declare(self.dlq, durable=True)
        self.create_source()

    def close(self) -> None:
        self.delete_source()
        self.channel.queue_delete(self.dlq)
        self.connection.close()

    def api(self, path: str, body: object = None) -> Any:
        return management_api(self.management, path, body)

    def use_quorum_dlq(self, limit: int | None) -> None:
        self.channel.queue_delete(self.dlq)
        self.RECEIVE = self.CONSUME
        arguments = {} if limit is None else {"x-delivery-limit": limit}
        self.channel.queue_declare(self.dlq, durable=True, arguments={"x-queue-type": "quorum", **arguments})
        wait_until(self.reported_limit)

    def reported_limit(self) -> object:
        return self.api(f"queues/%2F/{self.source}%2Fdlq").get("delivery_limit")

    def options(self, port: int | None = None) -> list[str]:
        amqp = f"amqp://guest:guest@127.0.0.1:{port or self.port}/%2F"
        return ["--queue", self.dlq, "--amqp-url", amqp, "--management-url", self.management]

    def other_spelling(self) -> list[str]:
        return ["--amqp-url", f"amqp://localhost:{self.port}"]

    def seed(self, messages: list[Message]) -> list[Message]:
        """Publishes to the source queue, whose consumer then rejects everything."""
        import pika

        for message in messages:
            properties = pika.BasicProperties(message_id=message.id, headers=message.attributes, **message.extra)
            self.channel.basic_publish("amq.topic", message.routing_key, message.body, properties, mandatory=True)
        self.reject(len(messages))
        return messages

    def reject(self, count: int) -> None:
        expected = self.depth(self.dlq) + count
        tags = [self.channel.basic_get(self.source)[0].delivery_tag for _ in range(count)]
        self.channel.basic_nack(tags[-1], multiple=True, requeue=False)
        wait_until(lambda: self.depth(self.dlq) == expected)

    def depth(self, queue: str) -> int:
        return int(self.channel.queue_declare(queue, passive=True).method.message_count)

    def declare(self, suffix: str, **arguments: Any) -> str:
        """Declares another queue. `message_ttl=1` stands for `x-message-ttl`."""
        name = f"{self.source}.{suffix}"
        arguments = {"x-" + key.replace("_", "-"): value for key, value in arguments.items()}
        self.channel.queue_declare(name, durable=True, arguments=arguments)
        return name

    def publish(self, key: str, operation: str, headers: dict[str, Any] | None = None, exchange: str = "") -> None:
        import pika

        properties = pika.BasicProperties(headers=headers, timestamp=int(time.time()))
        self.channel.basic_publish(exchange, key, order(operation).body, properties, mandatory=True)

    def drain(self, queue: str) -> list[Message]:
        messages = []
        while (delivery := self.channel.basic_get(queue, auto_ack=True))[0]:
            method, properties, body = delivery
            headers = {name: value for name, value in (properties.headers or {}).items() if not name.startswith("x-")}
            extra = vars(properties) | vars(method)
            messages.append(Message(body, properties.message_id, headers, extra, method.routing_key))
        return messages

    def delete_source(self) -> None:
        self.channel.queue_delete(self.source)

    def create_source(self, arguments: dict[str, Any] | None = None) -> None:
        dead_letter = {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": self.dlq}
        self.channel.queue_declare(self.source, durable=True, arguments=dead_letter | (arguments or {}))
        self.channel.queue_bind(self.source, "amq.topic", "order.*")


Queues = SqsQueues | RabbitQueues
