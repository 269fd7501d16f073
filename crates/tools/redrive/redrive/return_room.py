"""Keeps room for returns in a RabbitMQ DLQ that rejects new messages when it is full."""

import time
from functools import cached_property

from .console import Console, RedriveError, RefusalError
from .management import REFRESH_SECONDS, TOTALS, Management
from .publisher import Publisher
from .queue_settings import queue_limit
from .rabbitmq_reader import Reader

# How often arrivals are received, and for how long they are watched at least.
KEEP_SECONDS, MIN_WATCH_SECONDS = 0.02, 1
# How long to wait for the consumers, if the DLQ would be full after the release.
MAX_WATCH_SECONDS = 60
# Arrivals are assumed to go on at their rate for this long.
HORIZON_SECONDS = 600


class ReturnRoom:
    """A length limit counts only ready messages, so a DLQ has room for as long as this connection holds them all.

    After the release, each sent message has left room for its own return, unless arrivals take it or the DLQ was over
    its limit. Then this sends at most what the limit takes, and holds until the consumers have finished with that.
    """

    def __init__(self, reader: Reader, management: Management, console: Console, publisher: Publisher) -> None:
        self.reader, self.management, self.console, self.publisher = reader, management, console, publisher
        self.declare = publisher.declare
        queue = management.queue(reader.queue)
        self.limits = [queue_limit(queue, name) for name in ("max-length", "max-length-bytes")]
        self.started, self.count_at_start = time.monotonic(), reader.count
        # The destination and size of each send that the consumers may not have finished with.
        self.open: list[tuple[str, int]] = []
        self.is_exhausted = False

    def exceeds(self, count: float, size: float) -> bool:
        return any(limit is not None and it > limit for it, limit in zip((count, size), self.limits, strict=True))

    @property
    def is_short(self) -> bool:
        """Whether the DLQ will lack room after the release, if every message returns that was sent."""
        count, size = self.reader.count, self.reader.size
        seconds = max(MIN_WATCH_SECONDS, time.monotonic() - self.started)
        expected = count + (count - self.count_at_start) * HORIZON_SECONDS / seconds
        return self.exceeds(expected, size * expected / max(1, count))

    def hold(self, seconds: float) -> None:
        """Waits, and receives whatever arrives."""
        deadline = time.monotonic() + seconds
        self.reader.keep()
        while (left := deadline - time.monotonic()) > 0:
            self.reader.sleep(min(left, KEEP_SECONDS))
            self.reader.keep()

    @cached_property
    def ready_bytes(self) -> int:
        """A dry run receives nothing, so it waits for the statistics if the DLQ has a byte limit."""
        if self.limits[1] is None:
            return 0
        size = self.publisher.fresh_statistics(self.reader.queue).get("message_bytes_ready")
        if not isinstance(size, int):
            raise RedriveError("limit_unknown", queue=self.reader.queue, detail="message_bytes_ready")
        return size

    def check_preview(self, destination: str) -> None:
        if not self.declare(destination).consumer_count and self.exceeds(self.reader.ready(), self.ready_bytes):
            raise RefusalError("dlq_full")

    def check(self, destination: str, size: int) -> None:
        """Raises unless there is room for this message's return."""
        has_consumer = self.declare(destination).consumer_count > 0
        # A full DLQ shows no arrivals until it is held.
        self.hold(0 if has_consumer else self.started + MIN_WATCH_SECONDS - time.monotonic())
        if self.is_short and self.exceeds(len(self.open) + 1, sum(it for _, it in self.open) + size):
            self.await_returns()
        if self.is_exhausted or (self.is_short and not has_consumer):
            raise RefusalError("dlq_full")

    def is_idle(self, name: str, waited: float) -> bool:
        totals = self.management.describe(name, lambda _: True, TOTALS)
        is_current = totals.get("type") == "classic" or waited >= REFRESH_SECONDS[TOTALS]
        return is_current and not totals.get("messages") and not self.declare(name).message_count

    def await_returns(self) -> bool:
        """Holds while the sent messages can still fail. Returns false if a return may find the DLQ full."""
        started, queues = time.monotonic(), {name for name, _ in self.open}
        consumed = {name for name in queues if self.declare(name).consumer_count}
        busy = set(consumed)
        while busy and time.monotonic() - started < (MAX_WATCH_SECONDS if self.is_short else REFRESH_SECONDS[TOTALS]):
            busy = {name for name in busy if not self.is_idle(name, time.monotonic() - started)}
            # A rejected message takes a moment to arrive.
            self.hold(MIN_WATCH_SECONDS)
        at_risk = sum(name in busy or name not in consumed for name, _ in self.open) if self.is_short else 0
        self.open.clear()
        if at_risk:
            self.is_exhausted = True
            self.console.warn("return_at_risk", count=at_risk)
        return not self.is_exhausted
