"""What `dlq-lab redrive` says before the approval: how long sending takes, and whether it can see failures."""

import argparse
import timeit
from collections import Counter

from .broker import Broker
from .console import Console
from .records import Json

# This machine's own work for one message: to match it, and to sync its three ledger lines.
READ_SECONDS, SEND_SECONDS = 0.0004, 0.002
# One request at a time reaches this many messages a second, even with a distant SQS.
SURE_RATE = 10


def read_ahead_limit(options: argparse.Namespace) -> int:
    """How many SQS messages a pass can hold, and still send well within their visibility timeout."""
    return max(1, int(min(options.rate, SURE_RATE) * options.visibility_timeout / 2))


def blind_spots(broker: Broker, options: argparse.Namespace, sends: Counter[str]) -> Json:
    """Returns why failures may not stop the pass, how long one takes to return, and how many are sent by then."""
    queues = [queue for queue in sends if queue != "--reroute"]
    if not broker.has_unique_ids and any(broker.summarize(it, None)["consumers"] == 0 for it in queues):
        return {"blind_spots": ["no_consumer"]}
    delays = [broker.return_time(it) for it in queues]
    # Where the consumer decides when a failure returns, that can take any time.
    if None in delays:
        return {"blind_spots": ["slow"]}
    seconds = max((int(it.total_seconds()) for it in delays if it), default=0)
    count = min(sends.total(), int(seconds * options.rate) + 1)
    is_behind = broker.identity.endswith(".fifo") or sends.total() > read_ahead_limit(options)
    found = {"late": count > 1, "behind": is_behind and count < sends.total()}
    return {"blind_spots": [name for name in found if found[name]], "return_seconds": seconds, "blind_sends": count}


def report_forecast(broker: Broker, console: Console, options: argparse.Namespace, sends: Counter[str]) -> None:
    latency = min(timeit.repeat(broker.ping, number=1, repeat=3))
    # SQS receives and releases ten messages a request, and a read ends with an empty long poll.
    wait, read_requests, send_requests = (options.wait, 0.2, 2) if broker.has_unique_ids else (0, 1, 3)
    send_seconds = max(1 / options.rate, send_requests * latency + SEND_SECONDS)
    console.event(
        "forecast",
        poll_seconds=wait,
        read_seconds=read_requests * latency + READ_SECONDS,
        send_seconds=send_seconds,
        **blind_spots(broker, options, sends),
    )
