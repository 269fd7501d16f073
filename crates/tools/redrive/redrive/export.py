"""The `export` command: saves the messages and leaves them in the DLQ."""

import sys
from pathlib import Path

from .console import RedriveError
from .destinations import doubts, reason_to_ask
from .open_incident import may_be_over, still_missed, update_last_note
from .origin import Origin
from .reconcile import say_retention
from .records import json_line
from .scan import Queue, Scan
from .stocktake import Stocktake


def export(queue: Queue, output: Path | None) -> int:
    broker, console = queue.broker, queue.console
    if output and output.exists():
        raise RedriveError("output_exists", path=output)
    scan = Scan(queue)
    messages = []
    for message in broker.receive():
        messages.append(scan.add(message))
        if len(messages) % 1000 == 0:
            console.say("exporting", count=len(messages), depth=scan.depth)
    origins: dict[int, Origin | None] = {}
    for number, message in enumerate(messages, 1):
        origins[number] = origin = broker.origin(message)
        message.record["dlq_lab"]["origin"] = origin.to_json()
        if attempt := queue.ledger.retried(message):
            message.record["dlq_lab"]["retry_of"] = attempt.redrive_id
    for group in doubts(origins):
        origin, labels = next(iter(group.values())), {number: it.label for number, it in group.items()}
        # `dlq-lab redrive` fills in the labels of the messages that it asks about.
        console.event("doubt", labels=labels, why=reason_to_ask(origin, "{labels}", console), **origin.to_json())
    lines = (json_line(message.record) for message in messages)
    if output:
        output.touch(mode=0o600, exist_ok=False)
        with output.open("wb") as file:
            file.writelines(lines)
    else:
        sys.stdout.buffer.writelines(lines)
        sys.stdout.buffer.flush()
    console.say("exported", count=len(messages))
    say_retention(messages, queue)
    queue.missed = still_missed(queue, messages)
    stock = Stocktake(queue, list(queue.rounds.values()), messages, scan.unseen)
    stock.report_returns()
    stock.say_missing()
    if not messages:
        stock.say_counted()
    stock.say_return_time()
    stock.say_unkept_failures()
    if stock.is_cut_short:
        console.warn("cut_short", count=len(messages))
    elif stock.unseen > len(stock.hidden):
        console.warn("incomplete", count=len(messages), depth=len(messages) + stock.unseen)
        console.say("incomplete_fifo" if any(it.fifo_group for it in messages) else "incomplete_in_flight")
    if queue.rounds:
        update_last_note(queue, scan, messages)
    is_over = bool(queue.rounds) and may_be_over(queue, messages)
    missed = None if stock.is_whole else queue.missed or max(0, stock.unseen - len(stock.hidden))
    console.event("read", count=len(messages), missed=missed, lagging=stock.lagging, may_be_over=is_over)
    return int(not stock.is_whole)
