"""Decides when a read of an SQS queue is over. Only an empty poll shows that it has seen everything."""

from collections.abc import Callable
from dataclasses import dataclass

# Even a long poll can be empty while the queue is not.
MAX_EMPTY_POLLS = 3
# How often the count may grow, and how long a read may poll beyond it, before the rest is taken for arrivals.
MAX_GROWTHS = 3
MAX_SURPLUS_SECONDS = 15
# The queue is counted again after this many polls that were not full.
MAX_SMALL_POLLS, FULL_BATCH = 4, 10


@dataclass
class Batch:
    """One poll."""

    size: int
    # How many of its messages are new to this connection, and how many of those were sent after it began.
    new: int
    arrivals: int
    seconds: float


class SqsRead:
    """Standard SQS keeps a dead letter's timestamp, so most arrivals show only as messages beyond the count."""

    def __init__(self, expected: int, recount: Callable[[], int]) -> None:
        self.expected, self.recount = expected, recount
        self.growths = self.repeats = self.empty_polls = self.fruitless_polls = 0
        self.surplus_seconds = 0.0
        self.small_polls = self.trickles = 0
        # The queue's count when it last changed, and how many messages this read had received by then.
        self.count, self.received, self.received_at_count = expected, 0, 0
        self.has_arrivals = False
        self.is_cut_short = False

    def wait(self, seconds: int) -> int:
        """The next poll's long polling time. Steady arrivals would never leave a long one empty."""
        return min(seconds, 1) if self.has_arrivals or self.surplus_seconds else seconds

    def is_over(self, batch: Batch, seen: int, arrivals: int) -> bool:
        """`seen` and `arrivals` are the connection's totals."""
        self.has_arrivals |= batch.arrivals > 0
        self.empty_polls = 0 if batch.size else self.empty_polls + 1
        self.repeats = 0 if batch.new else self.repeats + batch.size
        if batch.new:
            self.fruitless_polls = self.fruitless_polls + 1 if batch.new == batch.arrivals else 0
        self.watch_for_trickle(batch)
        is_surplus = seen - arrivals > self.expected
        if is_surplus:
            self.surplus_seconds += batch.seconds
        # A surplus without any sign of arrivals means that the count lags, and so says nothing about the end.
        may_have_more = seen - arrivals < self.expected or (is_surplus and not self.has_arrivals)
        # Held messages reappear after their visibility timeout, so the queue may never look empty.
        is_drained = self.empty_polls > (MAX_EMPTY_POLLS if may_have_more else 0) or self.repeats > 2 * seen
        if (is_drained or is_surplus) and self.has_grown(seen, arrivals):
            is_drained &= seen - arrivals >= self.expected
        self.is_cut_short = not is_drained and (
            self.fruitless_polls > MAX_EMPTY_POLLS
            or max(self.growths, self.trickles) > MAX_GROWTHS
            or self.surplus_seconds > MAX_SURPLUS_SECONDS
        )
        return is_drained or self.is_cut_short

    def watch_for_trickle(self, batch: Batch) -> None:
        """Arrivals could take hours to make up for hidden messages. They show as a count that keeps up."""
        self.received += batch.new
        self.small_polls += 0 < batch.new < FULL_BATCH
        if self.small_polls < MAX_SMALL_POLLS:
            return
        self.small_polls, count = 0, self.recount()
        if 2 * (count - self.count) >= self.received - self.received_at_count:
            self.trickles += 1
        if count != self.count:
            self.count, self.received_at_count = count, self.received

    def has_grown(self, seen: int, arrivals: int) -> bool:
        """Counts again. A count below what was received lags, and is no news."""
        count = self.recount()
        if count < seen or count - arrivals <= self.expected:
            return False
        self.expected, self.has_arrivals = count - arrivals, True
        self.growths += 1
        self.empty_polls, self.surplus_seconds = 0, 0
        return True
