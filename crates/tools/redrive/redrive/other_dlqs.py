"""Finds the queues that get a copy of a RabbitMQ dead letter. A redrive from two of them would send it twice."""

import shlex

from .broker import Message
from .console import RefusalError
from .management import Management
from .rabbitmq_message import headers_of
from .records import Json, to_json
from .routing import Router


def queues_beside(
    management: Management, dlq: str, destination: str, key: str, headers: Json | None, message: Message | None
) -> set[str]:
    """Returns the queues that one step fills together with the DLQ. `headers` are those of the redriven message."""
    # A dry run has no headers to route by, so it leaves such an exchange to the run that has them.
    router = Router(management, headers, trusts_plugins=message is not None)
    steps = list(router.failure_steps(destination, key, dlq))
    if message:
        # The step that brought it here counts even if its source queue has since been changed or replaced.
        exchange, last_key = (str(to_json(it)) for it in (message.raw.exchange, message.raw.routing_key))
        steps.append(Router(management, headers_of(message), trusts_plugins=True).route(exchange, last_key, set()))
    return {queue for targets in steps if dlq in targets for queue in targets} - {dlq}


def other_dlq(queue: str) -> RefusalError:
    return RefusalError("other_dlq", queue=queue, flag=shlex.quote(f"--not-redriven-from={queue}"))
