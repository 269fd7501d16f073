"""Errors, and output in the operator's language."""

import json
import os
import re
import sys
from collections.abc import Iterable
from dataclasses import dataclass, field

from .guided_text import GUIDED_TEXT
from .text import TEXT

MAX_LISTED = 20


class RedriveError(Exception):
    """An error whose code is a key of `TEXT`."""

    def __init__(self, code: str, **values: object) -> None:
        super().__init__(code)
        self.code = code
        self.values = values


class RefusalError(RedriveError):
    """A reason to leave one message where it is. The command continues with the next."""


def check_certificate(error: Exception, variable: str) -> None:
    """Raises if a client's error is about an unverified certificate. That client reads its CAs from `variable`."""
    if found := re.search(r"CERTIFICATE_VERIFY_FAILED\] ([^(]+)", f"{error} {error!r}"):
        raise RedriveError("certificate", detail=found[1].strip(), variable=variable) from error


@dataclass
class Console:
    """Writes lines to standard error, or events to the standard output that `dlq-lab redrive` reads."""

    language: str
    is_driven: bool = False
    # The parts of the commands that sentences suggest.
    command: dict[str, str] = field(default_factory=dict)
    said: set[str] = field(default_factory=set)
    # Whether `dlq-lab redrive` has stopped reading.
    is_closed: bool = False
    # A FIFO queue has its own version of some sentences.
    is_fifo: bool = False

    def text(self, code: str, **values: object) -> str:
        code = f"{code} fifo" if self.is_fifo and f"{code} fifo" in TEXT else code
        english, thai = GUIDED_TEXT[code] if self.is_driven and code in GUIDED_TEXT else TEXT[code]
        template = thai if self.language == "th" else english
        return template.format_map({name: printable(value) for name, value in (self.command | values).items()})

    def say(self, code: str, **values: object) -> str:
        line = self.text(code, **values)
        self.write(line, code, line, values)
        return line

    def progress(self, done: int, total: int, number: int, name: str, outcome: str, /, **values: object) -> None:
        """The value `wording` names a sentence to use in place of the outcome's own."""
        text = self.text(str(values.get("wording", outcome)), **values)
        facts = {"number": number, "operation": name, "outcome": outcome}
        facts |= {key: values.get(key) for key in ("queue", "fifo_group")}
        self.say("progress", done=done, total=total, text=text, **facts)

    def warn(self, code: str, **values: object) -> None:
        """Prints a line with its code, unless the same line was printed before."""
        text = self.text(code, **values)
        if text not in self.said:
            self.said.add(text)
            self.write(f"redrive.py: {code}: {text}", code, text, values)

    def write(self, line: str, code: str, text: str, values: dict[str, object]) -> None:
        if self.is_driven:
            self.event(code, text, **values)
        else:
            print(line, file=sys.stderr)

    def event(self, code: str, text: str = "", /, **values: object) -> None:
        """Tells only `dlq-lab redrive`. That program and this script are one build, so events have no version."""
        if self.is_driven:
            try:
                print(json.dumps({"code": code, "text": text, "values": values}, default=str), flush=True)
            except OSError:
                self.is_closed = True
                os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


class SilentConsole(Console):
    """Composes the same lines, and writes none."""

    def write(self, line: str, code: str, text: str, values: dict[str, object]) -> None:
        pass

    def event(self, code: str, text: str = "", /, **values: object) -> None:
        pass


def printable(value: object) -> str:
    """Escapes control characters, so that a message's text cannot drive the terminal."""
    text = (str(value) or repr(value)) if isinstance(value, Exception) else str(value)
    return "".join(char if char.isprintable() else ascii(char)[1:-1] for char in text)


def listed(names: Iterable[str]) -> str:
    unique = sorted(set(names))
    return ", ".join([*unique[:MAX_LISTED], *(["…"] if len(unique) > MAX_LISTED else [])]) or "-"
