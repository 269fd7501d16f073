"""Reads a RabbitMQ queue without acknowledging, in a way that leaves the queue and its order as they were."""

import time
from collections.abc import Callable
from typing import Any

from .console import RedriveError

# AMQP's largest prefetch. Without a limit, a quorum queue stops delivering at 2,000.
PREFETCH = 65_535
# How long to wait for a message that the queue counted. Another consumer may have taken it.
STALL_SECONDS = 5

# pika's method, properties and body.
Frames = tuple[Any, Any, bytes | None]


class Reader:
    """Returns each ready message once. Closing the channel puts them back."""

    def __init__(self, channel: Any, queue: str, ready: Callable[[], int]) -> None:
        self.channel, self.queue, self.ready = channel, queue, ready
        self.consumers = 0
        self.unread: list[Frames] = []
        self.is_quorum = self.is_cancelled = False
        # The number of messages that were received, the size of their bodies, and that of the largest.
        self.count = self.size = self.largest = 0

    def read(self) -> list[Frames]:
        self.keep()
        frames, self.unread = self.unread, []
        return frames

    def keep(self) -> None:
        """Receives the ready messages, which the next `read` returns."""
        if self.is_quorum:
            self.consume()
        else:
            self.get()
        self.check_not_cancelled()

    def check_not_cancelled(self) -> None:
        """After a consumer timeout, RabbitMQ 4.3 requeues the messages and ignores their acknowledgements."""
        if self.is_cancelled:
            raise RedriveError("consumer_cancelled", queue=self.queue)

    def acknowledge(self, delivery_tag: int) -> None:
        """Raises if the message may still be in the queue."""
        self.check_not_cancelled()
        self.channel.basic_ack(delivery_tag)
        # An acknowledgement has no reply. This round trip shows that the broker has read it.
        self.ready()
        if self.is_quorum:
            # A cancellation that reached the channel during that request follows its reply.
            self.ready()
        self.check_not_cancelled()

    def sleep(self, seconds: float) -> None:
        from pika.exceptions import ChannelClosedByBroker

        deadline = time.monotonic() + seconds
        while True:
            try:
                self.channel.connection.sleep(max(0, deadline - time.monotonic()))  # Keeps heartbeats going.
                self.check_not_cancelled()
                return
            except ChannelClosedByBroker:
                # pika raises a refusal on the publisher's channel here a second time.
                if not self.channel.is_open:
                    raise

    def add(self, frames: Frames) -> None:
        size = len(frames[2] or b"")
        self.count, self.size, self.largest = self.count + 1, self.size + size, max(self.largest, size)
        self.unread.append(frames)

    def get(self) -> None:
        """For a classic queue, which a departing consumer would delete if it is auto-delete."""
        # Arrivals queue behind these, and could keep the read going for ever.
        expected = self.count + self.ready()
        while self.count < expected and (message := self.channel.basic_get(self.queue))[0] is not None:
            self.add(message)

    def consume(self) -> None:
        """For a quorum queue. It returns each `basic.get` separately, in the order of their tags as text."""
        expected = self.count + self.ready()
        deadline = time.monotonic() + STALL_SECONDS
        while self.count < expected and time.monotonic() < deadline:
            if self.count >= self.consumers * PREFETCH:
                self.add_consumer()
            before = self.count
            self.sleep(0.01)
            if self.count > before:
                deadline = time.monotonic() + STALL_SECONDS

    def add_consumer(self) -> None:
        def on_message(_channel: object, method: Any, properties: Any, body: bytes) -> None:
            self.add((method, properties, body))

        if not self.consumers:
            self.watch_for_cancel()
        self.channel.basic_qos(prefetch_count=PREFETCH)
        # pika's public method would reject late arrivals when the channel closes, which puts them ahead of the rest.
        self.channel._basic_consume_ok_result.reset()
        # The broker returns the consumers' messages in the order of these tags.
        self.channel._impl.basic_consume(self.queue, on_message, consumer_tag=f"dlq-lab.{self.consumers:06}")
        self.consumers += 1

    def watch_for_cancel(self) -> None:
        from pika.spec import Basic

        def on_cancel(_frame: object) -> None:
            self.is_cancelled = True

        # pika's own handler fails for a consumer that its public method did not start.
        channel = self.channel._impl
        channel.callbacks.remove(channel.channel_number, Basic.Cancel, self.channel._on_consumer_cancelled_by_broker)
        channel.add_on_cancel_callback(on_cancel)
