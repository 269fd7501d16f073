"""Finds a RabbitMQ message's source queue. Headers can be inherited from another message, so they must agree."""

from contextlib import suppress
from dataclasses import replace

from .amqp import Properties
from .broker import Message
from .console import RedriveError
from .frameworks import framework_of
from .management import Management
from .origin import Origin, only
from .queue_settings import queue_setting
from .rabbitmq_message import CONSUMER_FAILURE, EXCHANGE_PREFIX, deaths_in, headers_of, reported_queues
from .records import Json
from .routing import Router


class Origins:
    """Compares a message's headers with the broker's bindings."""

    def __init__(self, management: Management, dlq: str) -> None:
        self.management, self.dlq = management, dlq

    def of(self, message: Message) -> Origin:
        origin = self.source(message)
        exchange, key = self.route(message, origin.queue or origin.suggestion)
        framework = framework_of(message.body, headers_of(message))
        return replace(origin, exchange=exchange, routing_key=key, framework=framework)

    def source(self, message: Message) -> Origin:
        headers = headers_of(message)
        router = Router(self.management, headers, trusts_plugins=True)
        recorded, delay = self.recorded_queues(message, router)
        reported = reported_queues(headers)
        named = tuple(dict.fromkeys([*reported, *recorded]))
        # Spring names the exchange and routing key instead of a queue.
        exchange, key = headers.get("x-original-exchange"), headers.get("x-original-routingKey")
        has_exchange = bool(exchange) and key is not None
        bound = self.queues(router.route(str(exchange), str(key), set())) if has_exchange else ()
        if len(named) > 1 or (named and bound and named[0] not in bound):
            candidates = tuple(dict.fromkeys([*named, *bound]))
            return Origin("conflict", named[0], candidates, only(list(reported)) or only(bound))
        if named and reported.get(named[0], True):
            is_reported = reported or any(CONSUMER_FAILURE.fullmatch(name.encode()) for name in headers)
            return Origin("reported" if is_reported else "dead_lettered", named[0])
        if has_exchange:
            return Origin("exchange", f"{exchange}/{key}", bound, only(bound))
        if delay and not named:
            targets = self.queues(self.next_queues(delay, router))
            return Origin("delay", str(delay.get("queue")), targets, only(targets))
        # The queue of an earlier redrive is only a hint: a consumer may have copied that header to a new message.
        hint = headers.get("x-dlq-lab-queue")
        return Origin("unknown", named[0] if named else str(hint or "?"), suggestion=str(hint) if hint else None)

    def queues(self, names: set[str]) -> tuple[str, ...]:
        return tuple(sorted(names - {self.dlq}))

    def recorded_queues(self, message: Message, router: Router) -> tuple[list[str], Json | None]:
        """Returns the source queues that `x-death` speaks for, and its entry if it is that of a delay queue."""
        deaths = deaths_in(headers_of(message).get("x-death"))
        failures = [str(it.get("queue")) for it in deaths if it.get("reason") != "expired"][:1]
        if not deaths or deaths[0].get("reason") != "expired":
            return failures, None
        last, name = deaths[0], str(deaths[0].get("queue"))
        targets = self.next_queues(last, router)
        if self.dlq in targets and queue_setting(self.settings(name), "dead-letter-exchange") == message.raw.exchange:
            return failures or [name], None
        # A retry queue leads back to the queue that rejected the message.
        return ([*failures, *sorted(targets)] if failures and failures[0] not in targets else failures), last

    def settings(self, queue: str) -> Json:
        # Without statistics a queue's policy is unknown, and so the origin stays in doubt.
        with suppress(RedriveError):
            return self.management.queue(queue)
        return {}

    def next_queues(self, death: Json, router: Router) -> set[str]:
        name = str(death.get("queue"))
        return router.next_queues(name, str(first_key(death) or ""))[0] if self.settings(name) else set()

    def route(self, message: Message, source: str | None) -> tuple[str | bytes, str | bytes | None]:
        """Returns the exchange and routing key with which the message reached `source`. The key may be unknown."""
        header = Properties.decode(message.raw.properties).get
        deaths = sorted(deaths_in(header(b"x-death")), key=lambda it: it.get("reason") == "expired")
        death = next((it for it in deaths if it.get("queue") == source), {})
        if header(b"x-original-routingKey") is not None and death.get("reason") in {None, "expired"}:
            exchange, key = header(b"x-original-exchange"), header(b"x-original-routingKey")
        elif first_key(death) is not None:
            exchange, key = death.get("exchange"), first_key(death)
        elif deaths and deaths[0].get("reason") == "expired":
            delay = self.settings(str(deaths[0].get("queue")))
            exchange, key = (queue_setting(delay, f"dead-letter-{it}") for it in ("exchange", "routing-key"))
            key = first_key(deaths[0]) if key is None and exchange is not None else key
        else:
            # On the default exchange, the key only addressed the DLQ.
            exchange, key = message.raw.exchange, message.raw.routing_key if message.raw.exchange else None
        if header(b"x-dlq-lab-routing-key") is not None and header(b"x-dlq-lab-queue") in {None, source}:
            if str(exchange).startswith(EXCHANGE_PREFIX):
                exchange = header(b"x-dlq-lab-exchange")
            elif not exchange:
                exchange, key = header(b"x-dlq-lab-exchange"), header(b"x-dlq-lab-routing-key")
        return exchange if isinstance(exchange, str | bytes) else "", key if isinstance(key, str | bytes) else None


def first_key(death: Json) -> object:
    """The other keys came from CC."""
    keys = death.get("routing-keys")
    return keys[0] if isinstance(keys, list) and keys else None
