"""The `resolve` command: records the result of a send whose effect is unknown."""

import argparse

from .console import RedriveError
from .scan import Queue


def resolve(queue: Queue, options: argparse.Namespace) -> int:
    attempt = queue.ledger.last(options.operation)
    if attempt is None or attempt.event != "intent":
        raise RedriveError("nothing_to_resolve", operation=options.operation)
    queue.ledger.record(
        "sent" if options.sent else "failed",
        attempt.operation_id,
        attempt.redrive,
        resolved_by=options.who,
        source=options.source,
    )
    queue.console.say("resolved_sent" if options.sent else "resolved_not_sent", operation=options.operation)
    return 0
