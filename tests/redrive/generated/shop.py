# A producer that repeats some publishes, and a consumer that counts side effects.

import random
import re
from collections import Counter
from dataclasses import dataclass, field

from disturbance import in_dlq
from envelopes import new_id, now
from publishes import SETS, consume, publish, questions, side_effect
from test_guided import fail

from brokers import Message, Queues, SqsQueues

# The operation's business ID and kind. Orders are named `o-…`, top-ups `t-…` and heartbeats `h-…`.
Operation = tuple[str, str]

ID_FIELDS = ["event_id", "eventId", "message_id", "request_id", "requestId", "correlation_id", "correlationId"]
TIME_FIELDS = ["published_at", "publishedAt", "sent_at", "occurred_at", "occurredAt", "created_at", "timestamp"]
PARENTS = [(), (), ("meta",), ("context", "trace")]


def is_repeatable(name: str) -> bool:
    """Every publish of a top-up or a heartbeat is an operation. A second publish of an order is a producer's retry."""
    return not name.startswith("o-")


@dataclass
class Producer:
    envelope: str
    # The paths of the payload's fields that are new at each publish.
    varying: list[tuple[str, ...]]
    # The attribute with the idempotency key, and the first wave that has it.
    key_name: str
    keyed_from: int | None

    @classmethod
    def draw(cls, rng: random.Random, broker: str, envelope: str) -> "Producer":
        # Laravel's payload is a serialized PHP object, whose fields are not compared.
        names = rng.sample(ID_FIELDS + TIME_FIELDS, 0 if envelope == "laravel" else rng.choice([0, 1, 1, 2, 3]))
        varying = [(*rng.choice(PARENTS), name) for name in names]
        # On SQS, a message without an envelope has no other ID that survives a redrive.
        varying += [("event_id",)] if broker != "rabbitmq" and envelope == "event_type" else []
        key_name = rng.choice(["idempotency_key", "x-idempotency-key", "IdempotencyKey"])
        return cls(envelope, varying, key_name, rng.choice([None, None, None, 0, 1]))

    def message(self, rng: random.Random, operation: Operation, wave: int, group: str | None) -> Message:
        name, kind = operation
        payload = {"service": name, "sent_at": now()} if name.startswith("h-") else {"order_id": name, "total": 5}
        for *parents, last in self.varying:
            fields = payload
            for parent in parents:
                fields = fields.setdefault(parent, {})
            fields[last] = new_id() if last in ID_FIELDS else now()
        key = new_id() if is_repeatable(name) else f"{kind}/{name}"
        attributes = {self.key_name: key} if self.keyed_from is not None and wave >= self.keyed_from else {}
        return publish(self.envelope, payload, group, rng.random() < 0.3, kind, attributes)


@dataclass
class Shop:
    """Counts publishes and side effects by source queue, business ID and kind."""

    queues: Queues
    producer: Producer
    sources: list[str]
    published: Counter[tuple[str, str, str]] = field(default_factory=Counter)
    effects: Counter[tuple[str, str, str]] = field(default_factory=Counter)

    @property
    def expected(self) -> Counter[tuple[str, str, str]]:
        return Counter({it: count if is_repeatable(it[1]) else 1 for it, count in self.published.items()})

    def fail(self, rng: random.Random, operations: list[Operation], wave: int, groups: str) -> None:
        for source in rng.sample(self.sources, rng.randint(1, len(self.sources))):
            self.queues.source = source
            self.published.update((source, *it) for it in operations)
            messages = [self.producer.message(rng, it, wave, rng.choice(groups or [None])) for it in operations]
            fail(self.queues, messages)

    def consume(self, log: str) -> None:
        for source in self.sources:
            self.effects.update((source, *side_effect(it)) for it in consume(self.queues, source))
        assert not self.effects - self.expected, f"Processed twice by {self.producer}:\n{log}"

    def in_dlq(self) -> int:
        return in_dlq(self.queues) if isinstance(self.queues, SqsQueues) else self.queues.depth(self.queues.dlq)

    def shown_name(self, screen: str) -> str:
        """The business ID of the pair on the screen, which must be one that the rule can pair."""
        names = set(re.findall(r"\b[oth]-\d-\d+\b", questions(screen)[0].rpartition(SETS)[2]))
        assert len(names) == 1, f"The question does not show one business ID of {self.producer}:\n{screen}"
        [name] = names
        unpaired = ("h-", "t-") if self.producer.keyed_from == 0 else ("h-",)
        is_repeated = any(it[1] == name and count > 1 for it, count in self.published.items())
        assert is_repeated, f"A question about one publish of {self.producer}:\n{screen}"
        assert not name.startswith(unpaired), f"A question about different operations of {self.producer}:\n{screen}"
        return name
