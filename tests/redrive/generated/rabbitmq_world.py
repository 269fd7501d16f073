# A generated RabbitMQ topology, with its producers and consumers.

import json
import struct
import time
import uuid
from contextlib import contextmanager
from dataclasses import dataclass
from unittest.mock import patch

import pika
from hypothesis import strategies as st

from brokers import RabbitQueues, management_api, wait_until
from generated.judge import Seen

# A byte, a short, a float and a timestamp in milliseconds, none of which survives pika's decoding and encoding.
TYPED = b"A" + struct.pack(">I", 19) + b"b\x07s\x01\x02f\x3f\xc0\0\0T" + struct.pack(">Q", 1_772_366_400_000)
LIMIT = 2
LIMITS = {
    "none": {},
    "drop-head": {"max-length": LIMIT},
    "reject-publish": {"max-length": LIMIT, "overflow": "reject-publish"},
    "bytes": {"max-length-bytes": 250},
}


@dataclass(frozen=True)
class Source:
    kind: str
    limit: str
    has_dead_letter_key: bool
    uses_policy: bool


@dataclass(frozen=True)
class Topology:
    exchange: str
    dead_letter_exchange: str
    sources: list[Source]
    dlq_kind: str
    # How messages first fail: the consumer rejects them, they expire, or the consumer republishes them like Spring.
    failure: str
    may_declare: bool


kinds = st.sampled_from(["classic", "classic", "quorum"])
topologies = st.builds(
    Topology,
    exchange=st.sampled_from(["direct", "topic", "fanout", "headers", "default"]),
    dead_letter_exchange=st.sampled_from(["direct", "topic", "fanout", "headers"]),
    sources=st.lists(st.builds(Source, kind=kinds, limit=st.sampled_from(["none", *LIMITS])), min_size=1, max_size=3),
    dlq_kind=st.sampled_from(["classic", "quorum", "auto-delete", "ttl"]),
    failure=st.sampled_from(["reject", "reject", "reject", "expire", "republish"]),
    may_declare=st.sampled_from([True, True, False]),
)


def codec_patches():
    """Lets pika pass `TYPED` through as it is, so that a changed type shows."""
    encode, decode = pika.data.encode_value, pika.data.decode_value

    def encode_value(pieces, value):
        if value is not TYPED:
            return encode(pieces, value)
        pieces.append(TYPED)
        return len(TYPED)

    def decode_value(encoded, offset):
        return (TYPED, offset + len(TYPED)) if encoded.startswith(TYPED, offset) else decode(encoded, offset)

    return patch.multiple(pika.data, encode_value=encode_value, decode_value=decode_value)


def declare_dlq(channel, name, kind):
    arguments = {"quorum": {"x-queue-type": "quorum", "x-delivery-limit": -1}, "ttl": {"x-message-ttl": 86_400_000}}
    channel.queue_declare(name, durable=True, auto_delete=kind == "auto-delete", arguments=arguments.get(kind))


class RabbitWorld:
    RECEIVE, SEND, DELETE = RabbitQueues.RECEIVE, RabbitQueues.SEND, RabbitQueues.DELETE

    def __init__(self, topology, ports, stack):
        self.topology, self.port = topology, ports[0]
        self.management = f"http://127.0.0.1:{ports[1]}"
        self.name = uuid.uuid4().hex[:12]
        self.dlq, self.dlx = f"{self.name}.dead", f"{self.name}.dlx"
        self.queues = [f"{self.name}.{index}" for index in range(len(topology.sources))]
        # It is bound like the source queues, and named like the routing key.
        self.bystander = self.key = f"{self.name}.order"
        self.is_default = topology.exchange == "default" or topology.failure != "reject"
        self.is_restricted = not topology.may_declare
        if topology.dlq_kind == "quorum":
            self.RECEIVE = RabbitQueues.CONSUME
        stack.enter_context(codec_patches())
        connection = pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", self.port, heartbeat=0))
        self.channel = stack.enter_context(connection).channel()
        self.channel.confirm_delivery()
        stack.callback(self.delete)
        self.declare()

    def api(self, path, body=None, method=None):
        return management_api(self.management, path, body, method)

    def declare(self):
        channel, topology = self.channel, self.topology
        channel.exchange_declare(self.name, "direct" if self.is_default else topology.exchange)
        channel.exchange_declare(self.dlx, topology.dead_letter_exchange)
        declare_dlq(channel, self.dlq, topology.dlq_kind)
        channel.queue_declare(self.bystander, durable=True)
        for queue, source in zip(self.queues, topology.sources, strict=True):
            settings = {"dead-letter-exchange": self.dlx, **LIMITS[source.limit]}
            if source.has_dead_letter_key:
                settings["dead-letter-routing-key"] = "dead"
            if source.uses_policy:
                self.api(
                    f"policies/%2F/{queue}", {"pattern": f"^{queue}$", "definition": settings, "apply-to": "queues"}
                )
            arguments = {} if source.uses_policy else {f"x-{name}": value for name, value in settings.items()}
            channel.queue_declare(queue, durable=True, arguments={"x-queue-type": source.kind, **arguments})
        for queue in (*self.queues, self.bystander):
            channel.queue_bind(
                queue, self.name, "*.order" if topology.exchange == "topic" else self.key, {"tenant": "a"}
            )
        for key in ("dead", *(self.queues if self.is_default else [self.key])):
            pattern = "#." + key.rpartition(".")[2] if topology.dead_letter_exchange == "topic" else key
            channel.queue_bind(self.dlq, self.dlx, pattern, {"tenant": "a"})

    def delete(self):
        for queue, source in zip(self.queues, self.topology.sources, strict=True):
            if source.uses_policy:
                self.api(f"policies/%2F/{queue}", method="DELETE")
        for queue in (*self.queues, self.dlq, self.bystander):
            self.channel.queue_delete(queue)
        for exchange in (self.name, self.dlx):
            self.channel.exchange_delete(exchange)

    def options(self, port=None):
        user = "restricted" if self.is_restricted else "guest"
        amqp = f"amqp://{user}:{user}@127.0.0.1:{port or self.port}/%2F"
        return ["--queue", self.dlq, "--amqp-url", amqp, "--management-url", self.management]

    def count(self, queue):
        return self.channel.queue_declare(queue, passive=True).method.message_count

    def in_dlq(self):
        return self.count(self.dlq)

    def set_dlq_policy(self, definition):
        policy = {"pattern": f"^{self.dlq}$", "definition": definition}
        self.api(f"policies/%2F/{self.dlq}", definition and policy, "PUT" if definition else "DELETE")
        wait_until(lambda: (self.api(f"queues/%2F/{self.dlq}").get("effective_policy_definition") or {}) == definition)

    @contextmanager
    def dlq_limit(self, overflow, room):
        """The mode comes first, or a classic queue would drop what is over the limit."""
        self.set_dlq_policy({"overflow": overflow})
        self.set_dlq_policy({"overflow": overflow, "max-length": max(1, self.in_dlq() + room)})
        yield
        self.set_dlq_policy({})

    def seen(self, queue, method, properties, body):
        headers = {name: value for name, value in properties.headers.items() if not name.startswith(("x-", "CC"))}
        return Seen(queue, body, method.routing_key, vars(properties) | {"headers": headers})

    def fail(self, index, method, properties, body):
        before = self.count(self.dlq)
        if self.topology.failure == "republish":
            properties.headers |= {
                "x-exception-message": "database unavailable",
                "x-original-exchange": method.exchange,
                "x-original-routingKey": method.routing_key,
            }
            self.channel.basic_publish("", self.dlq, body, properties)
            self.channel.basic_ack(method.delivery_tag)
        else:
            self.channel.basic_reject(method.delivery_tag, requeue=False)
        self.await_dead_letter(before)

    def await_dead_letter(self, before):
        """If the message never arrives, the judge reports it as vanished."""
        deadline = time.monotonic() + 3
        while self.count(self.dlq) <= before and time.monotonic() < deadline:
            time.sleep(0.005)

    def dead_letter(self, number, event, body):
        """Publishes an event and has it fail. Returns its deliveries."""
        properties = pika.BasicProperties(
            content_type="application/json",
            delivery_mode=2,
            message_id=f"m-{number}" if event.has_id else None,
            correlation_id="c",
            headers={"tenant": "a", "typed": TYPED, **({"CC": [self.bystander]} if event.has_cc else {})},
        )
        deliveries = []
        for _ in range(event.copies):
            if self.is_default:
                for index in event.queues:
                    self.channel.basic_publish("", self.queues[index], body, properties)
            else:
                self.channel.basic_publish(self.name, self.key, body, properties)
            for index in event.queues if self.is_default else range(len(self.queues)):
                method, received, _ = self.channel.basic_get(self.queues[index])
                if index not in event.queues:
                    self.channel.basic_ack(method.delivery_tag)
                    continue
                deliveries.append(self.seen(index, method, received, body))
                if self.topology.failure == "expire":
                    self.channel.basic_ack(method.delivery_tag)
                    before, received.expiration = self.count(self.dlq), "0"
                    self.channel.basic_publish("", self.queues[index], body, received)
                    self.await_dead_letter(before)
                else:
                    self.fail(index, method, received, body)
            self.channel.queue_purge(self.bystander)
        return deliveries

    def add_live_messages(self, index):
        """Fills a queue up to its limit."""
        for _ in range(LIMIT):
            properties = pika.BasicProperties(headers={"tenant": "a"})
            self.channel.basic_publish("", self.queues[index], b'{"live": "%s"}' % (b"." * 100), properties)
        return LIMIT

    def consume(self, deliver):
        for index, queue in [*enumerate(self.queues), ("bystander", self.bystander)]:
            while (delivery := self.channel.basic_get(queue))[0]:
                if deliver(self.seen(index, *delivery)) or index == "bystander":
                    self.channel.basic_ack(delivery[0].delivery_tag)
                else:
                    self.fail(index, *delivery)

    def recover(self):
        """Waits until the broker has noticed a killed client, and returned its messages."""
        path = f"queues/%2F/{self.dlq}?disable_stats=true&enable_queue_totals=true"
        time.sleep(0.15)
        wait_until(lambda: self.api(path)["messages"] == self.count(self.dlq))

    def source_of(self, headers):
        names = [death["queue"] for death in headers.get("x-death", [])] or [headers.get("x-original-routingKey")]
        return self.queues.index(names[0]) if names[0] in self.queues else None

    def exported(self, record):
        return json.loads(record["payload"]).get("event"), self.source_of(record["properties"]["headers"])

    def drain_dlq(self):
        deliveries = iter(lambda: self.channel.basic_get(self.dlq, auto_ack=True), (None, None, None))
        return [self.seen(self.source_of(delivery[1].headers), *delivery) for delivery in deliveries]

    def doubts(self, step, phase, is_anonymous):
        """A republished message has no time of death, so an undeleted copy could be a later arrival."""
        return self.topology.failure == "republish" and step != "RECEIVE"
