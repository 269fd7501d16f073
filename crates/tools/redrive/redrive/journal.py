"""Append-only JSON Lines files that survive a crash, and the lock on them."""

import json
import os
import sys
from collections.abc import Callable
from contextlib import ExitStack, suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import BinaryIO

from .console import RedriveError
from .records import Json, check_header, json_line, rfc3339


def lock(file: BinaryIO) -> None:
    """Takes an exclusive lock, which the operating system releases when the process ends."""
    if sys.platform == "win32":
        import msvcrt

        msvcrt.locking(file.fileno(), msvcrt.LK_NBLCK, 1)
    else:
        import fcntl

        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)


def sync_file(file: BinaryIO) -> None:
    file.flush()
    os.fsync(file.fileno())
    if sys.platform == "darwin":
        import fcntl

        # fsync stops at the drive's cache on macOS. Network volumes lack this call.
        with suppress(OSError):
            fcntl.fcntl(file, fcntl.F_FULLFSYNC)


def sync_directory(path: Path) -> None:
    if sys.platform != "win32":
        descriptor = os.open(path, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


def open_private(path: Path) -> BinaryIO:
    """Opens a file for appending. If it or its folder is new, only the owner can read it."""
    created = [it for it in (path, *path.parents) if not it.exists()]
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    path.touch(mode=0o600)
    for new in created:
        sync_directory(new.parent)
    return path.open("ab")


class Journal:
    """A header, then one event per line. `apply` validates each event, whether it is read or written."""

    def __init__(self, path: Path, header: Json, apply: Callable[[Json], None], stack: ExitStack) -> None:
        self.path, self.header, self.apply, self.stack = path, header, apply, stack
        self.file: BinaryIO | None = None

    def load(self, error_code: str) -> None:
        """Replays the file, then repairs a last line that a crash interrupted.

        Dropping that line is safe, because no step starts until the line before it is on disk.
        """
        data = self.path.read_bytes() if self.path.exists() else b""
        lines = data.splitlines()
        torn = b""
        is_unterminated = bool(data) and not data.endswith((b"\n", b"\r"))
        if is_unterminated:
            try:
                json.loads(lines[-1])
            except ValueError:
                torn = lines.pop()
        for number, line in enumerate(lines, 1):
            try:
                if number == 1:
                    header = json.loads(line)
                    check_header(header, {key: self.header[key] for key in ("format", "version", "queue")})
                    self.header = header
                elif line.strip():
                    self.apply(json.loads(line))
            except ValueError as error:
                raise RedriveError(error_code, path=self.path, line=number, detail=error) from error
        if torn:
            os.truncate(self.path, len(data) - len(torn))
        elif is_unterminated:
            with self.path.open("ab") as file:
                file.write(b"\n")

    def open(self) -> BinaryIO:
        if self.file is None:
            self.file = self.stack.enter_context(open_private(self.path))
            if self.file.tell() == 0:
                self.file.write(json_line(self.header))
                sync_file(self.file)
        return self.file

    def append(self, event: Json, **details: object) -> int:
        """Syncs an event to disk with the current time, and returns the offset of its line."""
        record = {**event, "at": rfc3339(datetime.now(UTC), "milliseconds"), **details}
        self.apply(record)
        file = self.open()
        offset = file.tell()
        file.write(json_line(record))
        sync_file(file)
        return offset

    def read_back(self, offset: int) -> Json:
        with self.path.open("rb") as file:
            file.seek(offset)
            return dict(json.loads(file.readline()))
