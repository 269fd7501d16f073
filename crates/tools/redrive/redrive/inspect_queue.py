"""The `inspect` command: shows what to check before a redrive, and receives nothing."""

from .destinations import Destinations
from .origin import Origin
from .resolve import warn_unresolved
from .scan import Queue


def inspect_queue(queue: Queue, name: str | None, routing_key: str | None) -> int:
    """Describes the queue of this name. Without one, lists the DLQ's unresolved sends."""
    if name is None:
        if queue.console.is_driven:
            queue.console.event("activity", **queue.broker.activity())
        return int(warn_unresolved(queue))
    Destinations(queue.broker, queue.console, None, []).describe(name, Origin("unknown", routing_key=routing_key))
    return 0
