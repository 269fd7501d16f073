# Keeps the truth about each message, and finds where the deliveries contradict it.

import json
from collections import Counter
from dataclasses import dataclass, field


@dataclass(frozen=True)
class Event:
    """What a producer publishes. `copies` of it fail in each of `queues`."""

    operation: int | None
    queues: frozenset[int]
    copies: int
    is_poison: bool
    has_id: bool
    # How many redriven deliveries in each queue fail again.
    failures: int
    group: str
    has_cc: bool


@dataclass
class Seen:
    """A message as a queue delivered it."""

    queue: int | str
    body: bytes
    key: str | None
    properties: dict

    @property
    def event(self):
        return json.loads(self.body).get("event")


@dataclass
class Judge:
    budget: int
    independent_queues: bool
    idempotent_consumer: bool
    events: list[Event] = field(default_factory=list)
    # By event and queue: the first delivery, and how many redriven ones arrived and were processed.
    originals: dict = field(default_factory=dict)
    arrivals: Counter = field(default_factory=Counter)
    processed: Counter = field(default_factory=Counter)
    # The events about which a kill left a doubt that nobody can settle, so that holding them is right.
    doubtful: set[int] = field(default_factory=set)
    live_messages: int = 0
    log: list[str] = field(default_factory=list)
    violations: list[tuple[str, str]] = field(default_factory=list)

    def require(self, condition, kind, detail):
        if not condition:
            self.violations.append((kind, str(detail)))

    def deliver(self, seen, may_change_key):
        """Checks a delivery after the incident began. Returns whether the consumer processes it."""
        self.log.append(f"delivery: {seen.queue} {seen.key} {seen.body}")
        if seen.event is None:
            self.live_messages -= 1
            return True
        pair, event = (seen.event, seen.queue), self.events[seen.event]
        self.require(pair in self.originals, "wrong queue", seen)
        original = self.originals.get(pair, seen)
        self.require(seen.body == original.body, "body changed", seen)
        self.require(seen.properties == original.properties, "properties changed", (original, seen))
        self.require(seen.key == original.key or may_change_key, "key changed", seen)
        self.require(not self.is_held(event), "held message arrived", seen)
        self.arrivals[pair] += 1
        self.require(self.arrivals[pair] <= self.budget * self.lineages(event), "budget exceeded", seen)
        self.require(self.processed[pair] < self.lineages(event), "processed twice", seen)
        for other, queue in +self.arrivals if event.operation is not None else ():
            if self.events[other].operation == event.operation and (other, queue) != pair:
                self.require(queue != seen.queue, "two bodies of one operation arrived", seen)
                self.require(self.independent_queues, "one operation arrived in two queues", seen)
        is_processed = self.arrivals[pair] > event.failures
        self.processed[pair] += is_processed
        return is_processed

    def is_held(self, event):
        return event.is_poison or (event.operation is None and not self.idempotent_consumer)

    @staticmethod
    def lineages(event):
        """Without an operation ID, nothing shows that two equal messages are duplicates."""
        return event.copies if event.operation is None else 1

    def is_eligible(self, number, queue):
        event = self.events[number]
        if self.is_held(event) or number in self.doubtful:
            return False
        if event.operation is None:
            return True
        others = {it for it in self.originals if self.events[it[0]].operation == event.operation} - {(number, queue)}
        return all(other_queue != queue and self.independent_queues for _, other_queue in others)

    def check_plan_arrived(self, planned, arrivals_at_export):
        """After exit 0. `planned` has the event and source queue of each message in the plan."""
        for pair, count in Counter(planned).items():
            operation = self.events[pair[0]].operation
            rivals = [it for it in +self.arrivals if it != pair and self.events[it[0]].operation == operation]
            case = "other body" if any(it[1] == pair[1] for it in rivals) else "other queue" if rivals else "alone"
            has_arrived = self.arrivals[pair] - arrivals_at_export[pair] >= count
            self.require(has_arrived, f"exit 0, but a planned message did not arrive ({case})", pair)

    def check_empty(self, output, count_dlq):
        """No consumer runs during a command, so the DLQ still has what it had at the last read."""
        if "The DLQ is empty" in output:
            self.require(count_dlq() == 0, "called empty", output)

    def check_order(self, planned, arrived):
        """What one run sent to a queue must be in the plan's order."""
        for queue in {seen.queue for seen in arrived}:
            events = [seen.event for seen in arrived if seen.queue == queue and seen.event is not None]
            expected = iter([event for event, source in planned if source == queue])
            self.require(all(event in expected for event in events), "out of order", (events, planned))

    def check_end(self, left):
        """`left` has everything in the DLQ after the archive was restored."""
        self.require(self.live_messages == 0, "live message evicted", self.live_messages)
        remaining = Counter((seen.event, seen.queue) for seen in left)
        for seen in left:
            original = self.originals.get((seen.event, seen.queue), seen)
            self.require(
                (seen.body, seen.properties) == (original.body, original.properties), "changed in the DLQ", seen
            )
        for number, event in enumerate(self.events):
            pairs = [pair for pair in self.originals if pair[0] == number]
            found = sum(count for pair, count in (self.processed + remaining).items() if pair[0] == number)
            self.require(found >= event.copies * len(pairs), "message vanished", (number, event))
            self.require(found <= event.copies * len(pairs) or number in self.doubtful, "extra copy", (number, event))
            for pair in pairs:
                needed = min(
                    self.budget * self.lineages(event), self.lineages(event) + min(event.failures, self.budget - 1)
                )
                if self.is_eligible(*pair):
                    self.require(self.arrivals[pair] >= needed, "eligible message did not arrive", (pair, event))
