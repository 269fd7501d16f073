"""The pass of a FIFO queue, where a message group shows nothing new while any of its messages is held."""

import argparse
import time

from .broker import Message
from .guided_pass import SqsPass
from .plan import Plan, Planned
from .returns import ReturnWatch
from .scan import Queue, Scan


class FifoPass(SqsPass):
    """If the DLQ's count does not fall with each send, receives a group again before its next send."""

    def __init__(self, plan: Plan, queue: Queue, options: argparse.Namespace, watch: ReturnWatch) -> None:
        super().__init__(plan, queue, options, watch)
        # The count plus the sends, which grows only with an arrival or a lagging count.
        self.total = self.broker.depth()
        self.growths = 0
        # The number of growths at each group's latest send.
        self.checked: dict[str | None, int] = {}

    def redrive(self, entry: Planned, message: Message, scan: Scan) -> None:
        group = message.fifo_group
        if group in self.checked and group not in self.watch.held_groups:
            self.broker.sleep(max(0, self.next_send - time.monotonic()))
            previous, self.total = self.total, self.broker.current_depth() + self.sends
            self.growths += self.total > previous
            if self.checked[group] < self.growths:
                self.broker.release(group)
            if not self.hold_again(message, scan):
                self.report(entry, "not_found")
                return
        self.checked[group] = self.growths
        super().redrive(entry, message, scan)

    def hold_again(self, message: Message, scan: Scan) -> bool:
        """A released message cannot be deleted, so it must not be sent until it has been received again."""
        for _ in range(scan.depth + 1):
            if message.receipt in self.broker.handles:
                break
            size, new = self.broker.receive_batch(self.options.wait)
            self.receive(scan, new)
            if not size:
                break
        return message.receipt in self.broker.handles
