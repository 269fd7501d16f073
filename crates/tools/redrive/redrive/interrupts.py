"""Lets a send finish after Ctrl+C, so that an interruption rarely leaves its result unknown."""

import os
import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager

GRACE_SECONDS = 2


@contextmanager
def deferred_interrupt() -> Iterator[None]:
    """Raises `KeyboardInterrupt` after the block, or within it if the block outlasts the grace period."""
    timer = threading.Timer(GRACE_SECONDS, os.kill, [os.getpid(), signal.SIGTERM])
    interrupts: list[int] = []

    def defer(number: int, _frame: object) -> None:
        interrupts.append(number)
        if len(interrupts) == 1:
            timer.start()

    previous = signal.signal(signal.SIGINT, defer)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, previous)
        timer.cancel()
    if interrupts:
        raise KeyboardInterrupt
