"""Finds the destinations that have no DLQ. A message that fails there again may end in no queue."""

import shlex
from collections.abc import Iterable

from .broker import Broker
from .console import RefusalError, listed
from .origin import Origin
from .plan import Plan


def no_dlq(queue: str) -> RefusalError:
    return RefusalError("no_dlq", queue=queue, flag=shlex.quote(f"--accept-no-dlq={queue}"))


def unkept_failures(plan: Plan, sends: Iterable[tuple[str, Origin | None]], broker: Broker) -> dict[str, str] | None:
    """Returns the values of the sentence `unkept_failures`, if it applies. Each send is a destination and an origin."""
    queues = [queue for queue, origin in set(sends) if broker.lacks_failure_route(queue, origin)]
    if not queues:
        return None
    # A round of `dlq-lab redrive` has its export in place of the plan's bodies.
    export = plan.path.with_name("export.json")
    bodies = export if export.is_file() else plan.path.with_name("bodies")
    return {"queues": listed(broker.queue_name(queue) or queue for queue in queues), "path": str(bodies)}
