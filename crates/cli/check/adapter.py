"""Connects a file with the course's `Demo` class to the check protocol. Usage: adapter.py FILE SECONDS."""

from __future__ import annotations

import json
import os
import sys
import threading
import time
import traceback
from collections.abc import Iterable
from enum import Enum
from types import FrameType, ModuleType
from typing import Any, NoReturn

Json = dict[str, Any]

PROTOCOL = 1
METHODS = ("receive_cycle", "redrive", "consume")


class Adapter:
    """Puts a `Demo` in the state that a request describes, and makes the call."""

    def __init__(self, demo_class: Any) -> None:
        self.demo_class = demo_class
        self.demo: Any = None
        self.original_bodies: dict[str, str] = {}

    def execute(self, request: Json) -> Json:
        answer = None
        if request["call"] == "create":
            self.create(request)
        else:
            self.restore(request)
            # An absent candidate body is left to the parameter's default.
            arguments = {name: value for name, value in request["args"].items() if value is not None}
            answer = getattr(self.demo, request["call"])(**arguments)
        demo = self.demo
        reply = {
            "id": request["id"],
            "answer": answer,
            "record": {name: getattr(demo.record, name) for name in request["record"]},
            "now": demo.now,
            "supported": sorted(demo.supported_schemas),
        }
        if self.has_quarantine():
            reply["in_quarantine"] = demo.record in demo.quarantine
        return reply

    def create(self, request: Json) -> None:
        body = json.dumps(request["record"]["body"])
        self.demo = self.demo_class()
        if not request["args"].get("example"):
            self.replace_record(request["record"], body)
            self.set_world(request)
        self.original_bodies[self.demo.record.original_hash] = body

    def restore(self, request: Json) -> None:
        fields = request["record"]
        if not request["keep"]:
            self.demo = self.demo_class()
            # The constructor gets the original values, because it may derive its own fields from them.
            self.replace_record(fields, self.original_bodies.get(fields["original_hash"]) or json.dumps(fields["body"]))
        self.set_world(request)
        record = self.demo.record
        for name, value in fields.items():
            current = getattr(record, name)
            # Equal fields may be read-only. Equal bodies may still differ in key order.
            if name == "body" or current != value:
                setattr(record, name, type(current)(value) if isinstance(current, Enum) else value)
        if fields["state"] == "QUARANTINED" and self.has_quarantine() and record not in self.demo.quarantine:
            self.demo.quarantine.append(record)

    def replace_record(self, fields: Json, body: str) -> None:
        self.demo.record = type(self.demo.record)(
            operation_id=fields["original_operation_id"],
            body=json.loads(body),
            trace_id=fields["trace_id"],
            created_at=fields["created_at"],
        )

    def set_world(self, request: Json) -> None:
        self.demo.now = request["now"]
        self.demo.supported_schemas = set(request["supported"])

    def has_quarantine(self) -> bool:
        return isinstance(getattr(self.demo, "quarantine", None), list)


class Server:
    """Answers requests on private copies of the standard streams, so `print` and `input` cannot disturb them."""

    def __init__(self, path: str, timeout: float) -> None:
        self.path = path
        self.timeout = timeout
        self.busy_since: float | None = time.monotonic()
        self.encode = json.JSONEncoder(default=describe, separators=(",", ":")).encode
        self.requests = os.fdopen(os.dup(0), encoding="utf-8")
        self.replies = os.fdopen(os.dup(1), "wb")
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)

    def run(self) -> NoReturn:
        threading.Thread(target=self.watch, args=[threading.get_ident()], daemon=True).start()
        try:
            adapter = Adapter(self.load())
            self.busy_since = None
            for line in self.requests:
                request = json.loads(line)
                if request["protocol"] != PROTOCOL:
                    self.fail("unsupported_protocol")
                self.busy_since = time.monotonic()
                reply = adapter.execute(request)
                self.busy_since = None
                self.send(reply)
        except BaseException as error:
            name = type(error).__name__
            if isinstance(error, SyntaxError) and error.filename in (self.path, None):
                self.fail("syntax_error", f"{name}: {error.msg}", error.lineno)
            frames = reversed(list(traceback.walk_tb(error.__traceback__)))
            self.fail("exception", f"{name}: {error}" if str(error) else name, self.line_in(frames))
        # A normal exit would wait for any thread that the checked code started.
        os._exit(0)

    def load(self) -> Any:
        """Runs the source, never cached bytecode, and skips its `__main__` block."""
        directory, file_name = os.path.split(os.path.realpath(self.path))
        name = file_name.rpartition(".")[0]
        module = ModuleType("checked_module" if name in sys.modules else name)
        module.__file__ = self.path
        sys.modules[module.__name__] = module
        sys.path.insert(0, directory)
        sys.argv = [self.path]
        with open(self.path, "rb") as file:  # noqa: PTH123 (pathlib is slow to import)
            code = compile(file.read(), self.path, "exec", dont_inherit=True)
        exec(code, vars(module))
        if not hasattr(module, "Demo"):
            self.fail("missing_function", "class Demo")
        if missing := [f"Demo.{method}" for method in METHODS if not hasattr(module.Demo, method)]:
            self.fail("missing_function", ", ".join(missing))
        return module.Demo

    def watch(self, thread: int) -> NoReturn:
        """Reports the line at which a call is stuck."""
        while (since := self.busy_since) is None or time.monotonic() - since < self.timeout:
            time.sleep(0.1)
        self.fail("timeout", line=self.line_in(traceback.walk_stack(sys._current_frames()[thread])))

    def line_in(self, frames: Iterable[tuple[FrameType, int]]) -> int | None:
        return next((line for frame, line in frames if frame.f_code.co_filename == self.path), None)

    def send(self, reply: Json) -> None:
        # Flushing each reply lets the checker identify the call that crashes the interpreter.
        self.replies.write(self.encode(reply).encode() + b"\n")
        self.replies.flush()

    def fail(self, code: str, message: str = "", line: int | None = None) -> NoReturn:
        try:
            self.send({"error": {"code": code, "message": message[:1000], "line": line}})
        finally:
            os._exit(1)


def describe(value: object) -> str:
    """Stands in for a value that JSON lacks. `repr` could contain an address, which would look nondeterministic."""
    return f"<{type(value).__name__}>"


if __name__ == "__main__":
    Server(sys.argv[1], float(sys.argv[2])).run()
