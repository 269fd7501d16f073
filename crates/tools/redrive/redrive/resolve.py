"""The `resolve` command: records the result of a send whose effect is unknown."""

import argparse
import shlex

from .console import RedriveError
from .records import rfc3339
from .scan import Queue


def warn_unresolved(queue: Queue) -> bool:
    """Lists the sends that have no result, and returns whether there are any."""
    attempts = [attempt for attempt in queue.ledger.attempts() if attempt.event == "intent"]
    for it in attempts:
        word = shlex.quote(it.operation_id)
        queue.console.warn("unresolved", operation=it.operation_id, word=word, at=rfc3339(it.at), queue=it.destination)
    return bool(attempts)


def resolve(queue: Queue, options: argparse.Namespace) -> int:
    attempt = queue.ledger.last(options.operation)
    if attempt is None or attempt.event != "intent":
        raise RedriveError("nothing_to_resolve", operation=options.operation)
    if options.not_sent:
        queue.broker.check_settled(attempt.connection)
    queue.ledger.record(
        "sent" if options.sent else "failed",
        attempt.operation_id,
        attempt.redrive,
        resolved_by=options.who,
        source=options.source,
    )
    queue.console.say("resolved_sent" if options.sent else "resolved_not_sent", operation=options.operation)
    return 0
