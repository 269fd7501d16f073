# One generated incident in two copies: RabbitMQ's shovel empties one DLQ, and the redrive the other.

import json
import re
import time
import uuid
from contextlib import ExitStack
from dataclasses import dataclass

import pika

from brokers import management_api, order, wait_until
from generated.rabbitmq_world import declare_dlq
from operator_shell import EXECUTE
from workers import Service

# The refusals that an incident may meet, each with the only situation that justifies it.
PERMITTED = {
    "alarm": lambda case: case.has_alarm,
    "no_consumer": lambda case: case.has_ttl and not case.is_consuming,
    "no_dlq": lambda case: case.failure != "reject",
    "worker_permission": lambda case: case.consumer == "celery" and case.exchange,
    "no_source": lambda case: case.failure in {"bare", "delay"} or (case.failure == "spring" and case.exchange),
}
# The flag that lifts a refusal for the source queue.
FLAGS = {"no_source": "--to", "no_dlq": "--accept-no-dlq", "worker_permission": "--workers-can-write"}
# How long a worker with an empty queue may be silent before its missing tasks count as lost.
SILENCE_SECONDS = 15
# Ends the test if a worker has crashed.
STALL_SECONDS = 300


@dataclass(frozen=True)
class Case:
    consumer: str
    count: int
    # The type of the producer's exchange; None for the default exchange.
    exchange: str | None
    source_kind: str
    dlq_kind: str
    # The broker dead-letters a rejection. Otherwise the consumer republishes: with Spring's or NServiceBus's headers,
    # with none, or with those of a delay queue.
    failure: str
    # A message expires in the source queue unless a consumer is waiting.
    has_ttl: bool
    is_consuming: bool
    has_alarm: bool
    has_canary: bool
    retries: bool
    has_follow_up: bool

    @classmethod
    def draw(cls, random):
        consumer = random.choice(["plain", "plain", "plain", "celery", "dramatiq"])
        is_plain = consumer == "plain"
        failure = (
            random.choice(["reject", "reject", "spring", "nservicebus", "bare", "delay"]) if is_plain else "reject"
        )
        return cls(
            consumer=consumer,
            count=random.choice([1, 3, 12, 25]),
            exchange=None if consumer == "dramatiq" else random.choice([None, "topic", "direct" if is_plain else None]),
            source_kind=random.choice(["classic", "quorum"]) if is_plain else "classic",
            dlq_kind="ttl" if consumer == "dramatiq" else random.choice(["classic", "quorum", "auto-delete", "ttl"]),
            failure=failure,
            has_ttl=is_plain and random.random() < 0.25,
            is_consuming=random.random() < 0.5,
            has_alarm=random.random() < 0.05,
            has_canary=random.random() < 0.3,
            retries=not is_plain and random.random() < 0.8,
            has_follow_up=random.random() < 0.2,
        )


class Twin:
    """The queues, producer and consumer of one copy."""

    def __init__(self, case, node, folder, stack):
        self.case, self.folder, self.stack, self.port = case, folder, stack, node.ports[0]
        self.management, self.url = f"http://127.0.0.1:{node.ports[1]}", f"amqp://guest:guest@127.0.0.1:{self.port}/%2F"
        self.source = f"q{uuid.uuid4().hex[:12]}"
        self.dlq, self.delay, self.next = (f"{self.source}.{it}" for it in ("XQ", "DQ", "next"))
        self.operations = [f"op-{number}" for number in range(case.count)]
        self.connection = stack.enter_context(pika.BlockingConnection(pika.URLParameters(f"{self.url}?heartbeat=0")))
        self.channel = self.connection.channel()
        self.channel.confirm_delivery()
        stack.callback(self.delete)
        follow_up, topic = self.next if case.has_follow_up else None, self.source if case.exchange else None
        log = str(folder / f"{self.source}.log")
        self.service = Service(case.consumer, self.url, self.source, topic, case.retries, follow_up, log)
        self.is_started = False
        self.channel.queue_declare(self.next, durable=True)
        if case.consumer != "dramatiq":
            declare_dlq(self.channel, self.dlq, case.dlq_kind)
            self.declare_source(has_ttl=False)
        self.produce()
        self.fail()
        if case.has_ttl:
            self.channel.queue_delete(self.source)
            self.declare_source(has_ttl=True)

    def options(self):
        return ["--queue", self.dlq, "--amqp-url", self.url, "--management-url", self.management]

    def delete(self):
        for queue in (self.source, self.dlq, self.delay, self.next, f"{self.next}.dead"):
            self.channel.queue_delete(queue)
        self.channel.exchange_delete(self.source)

    def depth(self, queue):
        return self.channel.queue_declare(queue, passive=True).method.message_count

    def key(self, operation):
        return {None: self.source, "direct": "invoice", "topic": f"invoice.{operation}"}[self.case.exchange]

    def declare_source(self, has_ttl):
        arguments = {"x-queue-type": self.case.source_kind} | ({"x-message-ttl": 500} if has_ttl else {})
        if self.case.failure == "reject":
            arguments |= {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": self.dlq}
        self.channel.queue_declare(self.source, durable=True, arguments=arguments)
        if self.case.exchange:
            self.channel.exchange_declare(self.source, self.case.exchange, durable=True)
            self.channel.queue_bind(self.source, self.source, self.key("*"))

    def produce(self):
        if self.case.consumer != "plain":
            return self.service.publish(self.operations)
        if is_delayed := self.case.failure == "delay":
            route = {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": self.source}
            self.channel.queue_declare(self.delay, durable=True, arguments={"x-message-ttl": 0, **route})
        for operation in self.operations:
            address = (
                ("", self.delay) if is_delayed else (self.source if self.case.exchange else "", self.key(operation))
            )
            self.channel.basic_publish(*address, order(operation).body, mandatory=True)
        return None

    def fail(self):
        wait_until(lambda: self.depth(self.source) == self.case.count)
        for _ in self.operations:
            method, properties, body = self.channel.basic_get(self.source)
            if self.case.failure == "reject":
                self.channel.basic_reject(method.delivery_tag, requeue=False)
                continue
            spring = {"x-original-exchange": method.exchange, "x-original-routingKey": method.routing_key}
            headers = {
                "spring": {"x-exception-message": "boom", **spring},
                "nservicebus": {"NServiceBus.FailedQ": self.source},
                "delay": properties.headers,
            }.get(self.case.failure)
            self.channel.basic_publish("", self.dlq, body, pika.BasicProperties(headers=headers))
            self.channel.basic_ack(method.delivery_tag)
        wait_until(lambda: self.depth(self.dlq) == self.case.count)

    def start_consumer(self):
        def process(channel, _method, properties, body):
            operation = json.loads(body)["operation_id"]
            if self.case.has_follow_up:
                channel.basic_publish("", self.next, order(f"after-{operation}").body, properties)
            self.service.record(operation)

        if not self.is_started:
            self.is_started = True
            if self.case.consumer == "plain":
                self.connection.channel().basic_consume(self.source, process, auto_ack=True)
            else:
                self.stack.enter_context(self.service.running(self.folder))
            wait_until(lambda: self.channel.queue_declare(self.source, passive=True).method.consumer_count)

    def outcome(self, silence=SILENCE_SECONDS):
        """Returns what the consumer processed, in its order, and how many messages are in the DLQ."""
        if self.case.has_ttl and not self.is_started:
            wait_until(lambda: self.depth(self.source) == 0)
        self.start_consumer()
        # Only a worker can hold a message where no queue counts it.
        silence = 1 if self.case.consumer == "plain" and self.case.has_ttl else silence
        count = -1
        while count < self.case.count:
            self.connection.process_data_events(0.02)
            now, is_waiting = time.monotonic(), self.depth(self.source) > 0
            if (found := len(self.service.processed()) + self.depth(self.dlq)) > count:
                count, progress_at, silent_since = found, now, now
            elif is_waiting:
                assert now - progress_at < STALL_SECONDS, "The consumer has stopped, but its queue has messages"
                silent_since = now
            elif now - silent_since >= silence:
                break
        return self.service.processed(), self.depth(self.dlq)

    def shovel(self):
        """Moves the messages as the management UI does."""
        value = {"src-uri": "amqp://", "src-queue": self.dlq, "src-delete-after": "queue-length"}
        value |= {"dest-uri": "amqp://", "dest-queue": self.source, "src-predeclared": True, "dest-predeclared": True}
        path = f"parameters/shovel/%2F/{self.source}"
        management_api(self.management, path, {"value": value})
        wait_until(
            lambda: all(it["name"] != self.source for it in management_api(self.management, "parameters/shovel"))
        )
        # The shovel was the last consumer of an auto-delete queue.
        if self.case.dlq_kind == "auto-delete":
            self.channel.queue_delete(self.dlq)
            declare_dlq(self.channel, self.dlq, "classic")


class Comparison:
    """Runs both copies, and judges the redrive by the shovel's result."""

    def __init__(self, case, node, shell):
        self.case, self.node, self.shell = case, node, shell
        self.log, self.violations, self.refusals = [str(case)], [], set()
        self.is_finished = False

    def run(self):
        with ExitStack() as stack:
            shovelled, redriven = (Twin(self.case, self.node, self.shell.folder, stack) for _ in range(2))
            for twin in (shovelled, redriven) if self.case.is_consuming else ():
                twin.start_consumer()
            shovelled.shovel()
            self.redrive(redriven)
            expected, (processed, left) = shovelled.outcome()[0], redriven.outcome()
            self.log.append(f"shovel: {expected}\nredrive: {processed}, in the DLQ: {left}")
            self.require(set(expected) <= set(processed), "the shovel got more processed")
            self.require(len(processed) + left >= self.case.count, "message lost")
            self.require(len(set(processed)) == len(processed), "processed twice")
            # A worker's retries race with the sends, in both copies.
            if not self.case.retries:
                self.require(
                    [it for it in processed if it in expected] == [it for it in expected if it in processed],
                    "reordered",
                )
            self.is_finished = sorted(processed) == sorted(redriven.operations)
            if self.case.has_follow_up and self.is_finished:
                self.redrive_follow_ups(redriven)

    def require(self, condition, violation):
        self.violations += [] if condition else [violation]

    def command(self, twin, *arguments):
        status, output = self.shell.start(twin.options(), *arguments).wait()
        self.log.append(f"$ {' '.join(arguments)} (status {status})\n{output}")
        codes = set(re.findall(r"^(?:redrive\.py:|\[\d+/\d+\] message .*?\)) (\w+): ", output, re.MULTILINE))
        return codes - {"sent", "exchange_permission", "name_queue"}

    def redrive(self, twin):
        """Does what each permitted refusal says, and runs the plan again."""
        operation = {"celery": "properties.correlation_id", "dramatiq": "body.message_id"}.get(self.case.consumer)
        self.shell.triage(twin, operation=operation or "body.operation_id", created=str(int(time.time())))
        flags, canary = [], ["--max", "1"] if self.case.has_canary else []
        with ExitStack() as alarm:
            if self.case.has_alarm:
                alarm.enter_context(self.node.alarm())
            while (refusals := self.command(twin, *EXECUTE, *flags, *canary)) or canary:
                permitted = {code for code, applies in PERMITTED.items() if applies(self.case)} - self.refusals
                if unexpected := refusals - permitted:
                    self.violations += [f"refused: {it}" for it in unexpected]
                    return
                self.refusals |= refusals
                canary = canary if refusals else []
                flags += [f"{FLAGS[code]}={twin.source}" for code in sorted(refusals & FLAGS.keys())]
                if "no_consumer" in refusals:
                    twin.start_consumer()
                if "alarm" in refusals:
                    alarm.close()

    def redrive_follow_ups(self, twin):
        """Each follow-up has its parent's headers, and fails in a queue whose framework names it."""
        dlq, twin.dlq = twin.dlq, twin.channel.queue_declare(f"{twin.next}.dead", durable=True).method.queue
        wait_until(lambda: twin.depth(twin.next) == self.case.count)
        for _ in twin.operations:
            _, properties, body = twin.channel.basic_get(twin.next, auto_ack=True)
            headers = (properties.headers or {}) | {"NServiceBus.FailedQ": twin.next}
            twin.channel.basic_publish("", twin.dlq, body, pika.BasicProperties(headers=headers))
        self.shell.triage(twin, "follow-ups", created=str(int(time.time())), redrives=1, budget=2)
        self.command(twin, "run", "follow-ups", "--execute", "--rate", "10000", "--accept-no-dlq", twin.next)
        self.require(twin.depth(twin.next) == self.case.count, "follow-up misrouted")
        twin.dlq = dlq
