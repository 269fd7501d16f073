"""Works out where RabbitMQ would dead-letter a message."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from .console import RedriveError
from .management import Management
from .queue_settings import queue_setting
from .records import Json


def topic_matches(pattern: str, key: str) -> bool:
    words = key.split(".") if key else []
    # How many words the parts so far can have matched.
    matched = {0}
    for part in pattern.split(".") if pattern else []:
        if part == "#":
            matched = set(range(min(matched, default=len(words) + 1), len(words) + 1))
        else:
            matched = {count + 1 for count in matched if count < len(words) and part in {"*", words[count]}}
    return len(words) in matched


def headers_match(arguments: Json, headers: Json) -> bool:
    mode = str(arguments.get("x-match", "all"))
    names = [
        name for name in arguments if name != "x-match" and (mode.endswith("-with-x") or not name.startswith("x-"))
    ]
    results = [name in headers and arguments[name] in (headers[name], None, "undefined") for name in names]
    return any(results) if mode.startswith("any") else all(results)


class Router:
    """Follows bindings as the broker's built-in exchange types do."""

    def __init__(self, management: Management, headers: Json | None, trusts_plugins: bool) -> None:
        """`trusts_plugins` assumes that an exchange of another type routes to all its bindings, instead of none.

        Without `headers`, a headers exchange counts as one of those.
        """
        self.management, self.headers, self.trusts_plugins = management, headers, trusts_plugins

    def after_failure(self, source: str, key: str, dlq: str) -> set[str]:
        """Returns every queue on the dead-letter route from `source`, through any retry queues."""
        return {queue for targets in self.failure_steps(source, key, dlq) for queue in targets}

    def failure_steps(self, source: str, key: str, dlq: str) -> Iterator[set[str]]:
        """Yields the queues that each dead-lettering step on that route puts the message in."""
        steps, seen = [(source, key)], {(source, key)}
        while steps:
            name, key = steps.pop()
            targets, key = self.next_queues(name, key)
            yield targets
            for target in targets:
                if target not in {source, dlq} and (target, key) not in seen:
                    seen.add((target, key))
                    steps.append((target, key))

    def next_queues(self, name: str, key: str) -> tuple[set[str], str]:
        """Returns the queues that a queue dead-letters into, and the routing key that the message then has."""
        queue = self.management.queue(name)
        exchange, new_key = (queue_setting(queue, it) for it in ("dead-letter-exchange", "dead-letter-routing-key"))
        key = key if new_key is None else new_key
        return set() if exchange is None else self.route(exchange, key, set()), key

    def route(self, name: str, key: str, visited: set[str]) -> set[str]:
        if name == "":
            return {key} if key and self.management.queue(key) else set()
        exchange = self.management.cached("exchanges", name)
        if not exchange or name in visited:
            return set()
        visited.add(name)
        kind = dict(exchange.get("arguments") or {}).get("x-delayed-type", exchange["type"])
        bindings = self.management.cached("exchanges", name, "bindings", "source") or []
        targets = [(it["destination_type"], it["destination"]) for it in bindings if self.matches(kind, it, key)]
        if not targets and (alternate := self.alternate(exchange)) is not None:
            targets = [("exchange", alternate)]
        return {
            queue
            for target_type, target in targets
            for queue in ([target] if target_type == "queue" else self.route(target, key, visited))
        }

    def matches(self, kind: str, binding: Json, key: str) -> bool:
        if kind == "direct":
            return bool(binding["routing_key"] == key)
        if kind == "topic":
            return topic_matches(binding["routing_key"], key)
        if kind == "headers" and self.headers is not None:
            return headers_match(dict(binding.get("arguments") or {}), self.headers)
        return kind == "fanout" or self.trusts_plugins

    def alternate(self, exchange: Json) -> Any:
        name = dict(exchange.get("arguments") or {}).get("alternate-exchange")
        if name is None and exchange.get("policy"):
            # Reading a policy needs the policymaker tag. Without it, the route counts as missing.
            with suppress(RedriveError):
                policy = self.management.cached("policies", exchange["policy"]) or {}
                name = policy.get("definition", {}).get("alternate-exchange")
        return name
