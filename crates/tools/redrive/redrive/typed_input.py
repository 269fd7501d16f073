"""Discards what the operator typed before a question was on the screen."""

import sys
from contextlib import suppress
from pathlib import Path

# The standard input of this process is a pipe from `dlq-lab redrive`.
TERMINAL = Path("/dev/tty")


def discard_typed_input() -> None:
    """Does nothing without a terminal, or if it refuses."""
    if sys.platform == "win32":
        import msvcrt

        with suppress(OSError):
            while msvcrt.kbhit():
                msvcrt.getwch()
    else:
        import termios

        with suppress(OSError, termios.error), TERMINAL.open("rb", buffering=0) as terminal:
            termios.tcflush(terminal, termios.TCIFLUSH)
