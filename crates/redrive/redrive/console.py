"""Errors, and output in the operator's language."""

import sys
from dataclasses import dataclass, field

from .text import TEXT


class RedriveError(Exception):
    """An error whose code is a key of `TEXT`."""

    def __init__(self, code: str, **values: object) -> None:
        super().__init__(code)
        self.code = code
        self.values = values


class RefusalError(RedriveError):
    """A reason to leave one message where it is. The command continues with the next."""


@dataclass
class Console:
    """Writes to standard error."""

    language: str
    said: set[str] = field(default_factory=set)

    def text(self, code: str, **values: object) -> str:
        english, thai = TEXT[code]
        template = thai if self.language == "th" else english
        return template.format_map({name: printable(value) for name, value in values.items()})

    def say(self, code: str, **values: object) -> str:
        line = self.text(code, **values)
        print(line, file=sys.stderr)
        return line

    def progress(self, done: int, total: int, number: int, name: str, outcome: str, /, **values: object) -> None:
        text = self.text(outcome, **values)
        self.say("progress", done=done, total=total, number=number, operation=name, outcome=outcome, text=text)

    def warn(self, code: str, **values: object) -> None:
        """Prints a line with its code, unless the same line was printed before."""
        line = f"redrive.py: {code}: {self.text(code, **values)}"
        if line not in self.said:
            self.said.add(line)
            print(line, file=sys.stderr)


def printable(value: object) -> str:
    """Escapes control characters, so that a message's text cannot drive the terminal."""
    text = (str(value) or repr(value)) if isinstance(value, Exception) else str(value)
    return "".join(char if char.isprintable() else ascii(char)[1:-1] for char in text)
