"""Loads a learner's Python and serves a runtime of `codecheck`. Usage: adapter.py FILE SECONDS [-].

With `-`, the first line of standard input is the JSON array [runtime, source, set_order], because a Windows command
line is too short for them. It ends with unit_tests for a state machine, and with null and neighbors for a handler.
Without `-`, the source is FILE, and the runtime and set_order are the checkout's, for a state machine.
"""

from __future__ import annotations

import json
import os
import sys
import threading
import traceback
from collections.abc import Callable, Iterable
from functools import partial
from time import monotonic, sleep  # Bound now, because the handler runtime simulates the module's functions.
from types import FrameType, ModuleType
from typing import NoReturn

MIN_VERSION = (3, 11)


class Server:
    """Answers requests on private copies of the standard streams, so `print` and `input` cannot disturb them."""

    def __init__(self, path: str, timeout: float) -> None:
        self.path = path
        self.timeout = timeout
        self.busy_since: float | None = monotonic()
        self.requests = os.fdopen(os.dup(0), encoding="utf-8")
        self.replies = os.fdopen(os.dup(1), "wb")
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)

    def run(self, *, has_job: bool) -> NoReturn:
        if sys.version_info < MIN_VERSION:
            self.fail(
                "exception", f"Python 3.11 or later is required, not {sys.version.split()[0]}. Use --interpreter."
            )
        threading.Thread(target=self.watch, args=[threading.get_ident()], daemon=True).start()
        try:
            if has_job:
                reply = self.start(*json.loads(self.requests.readline()))
            else:
                folder = os.path.realpath(f"{__file__}/../../../tools/codecheck/runtime")
                reply = self.start(read(f"{folder}/lifecycle.py"), read(self.path), read(f"{folder}/set_order.py"))
            self.busy_since = None
            for line in self.requests:
                self.busy_since = monotonic()
                result = reply(line)
                self.busy_since = None
                self.send(result)
        except BaseException as error:
            name = type(error).__name__
            if isinstance(error, SyntaxError) and error.filename in (self.path, None):
                self.fail("syntax_error", f"{name}: {error.msg}", error.lineno)
            frames = reversed(list(traceback.walk_tb(error.__traceback__)))
            self.fail("exception", f"{name}: {error}" if str(error) else name, self.line_in(frames))
        # A normal exit would wait for any thread that the checked code started.
        os._exit(0)

    def start(
        self,
        runtime_source: str | bytes,
        source: str | bytes,
        order_source: str | bytes,
        tests_source: str | None = None,
        neighbors_source: str | None = None,
    ) -> Callable[[str], str]:
        """Runs the source, never cached bytecode, and skips its `__main__` block."""
        # The runtime's imports come first, so that a neighboring file cannot shadow them.
        runtime, set_order = create_module("runtime", runtime_source), create_module("set_order", order_source)
        create = runtime.create_runtime
        if tests_source:
            create = partial(create_module("unit_tests", tests_source).create_runtime, create)
        code = set_order.compile_source(source, self.path)
        directory, file_name = os.path.split(os.path.realpath(self.path))
        stem = file_name.rpartition(".")[0]
        name = "checked_module" if stem in sys.modules or stem in sys.stdlib_module_names else stem
        if neighbors_source:
            neighbors = create_module("neighbors", neighbors_source).Neighbors(directory, name, runtime.importing)
            create = partial(create, switch_worker=neighbors.switch)
        # Last, so that one student's `copy.py` cannot replace the standard library for the files beside it.
        sys.path.append(directory)
        sys.argv = [self.path]

        def load(variables: dict[str, object]) -> dict[str, object]:
            module = sys.modules[name] = ModuleType(name)
            vars(module).update(variables, **set_order.GLOBALS, __file__=self.path)
            exec(code, vars(module))
            return vars(module)

        reply: Callable[[str], str] = set_order.vary(create(load, self.path))
        return reply

    def watch(self, thread: int) -> NoReturn:
        """Reports the line at which a call is stuck."""
        while (since := self.busy_since) is None or monotonic() - since < self.timeout:
            sleep(0.1)
        self.fail("timeout", line=self.line_in(traceback.walk_stack(sys._current_frames()[thread])))

    def line_in(self, frames: Iterable[tuple[FrameType, int]]) -> int | None:
        return next((line for frame, line in frames if frame.f_code.co_filename == self.path), None)

    def send(self, reply: str) -> None:
        # Flushing each reply lets the checker identify the call that crashes the interpreter.
        self.replies.write(reply.encode(errors="replace") + b"\n")
        self.replies.flush()

    def fail(self, code: str, message: str = "", line: int | None = None) -> NoReturn:
        try:
            self.send(json.dumps({"error": {"code": code, "message": message[:1000], "line": line}}))
        finally:
            os._exit(1)


def create_module(name: str, source: str | bytes) -> ModuleType:
    module = sys.modules[f"dlq_lab_{name}"] = ModuleType(f"dlq_lab_{name}")
    exec(compile(source, f"<dlq-lab {name}>", "exec", dont_inherit=True), vars(module))
    return module


def read(path: str) -> bytes:
    with open(path, "rb") as file:  # noqa: PTH123 (pathlib is slow to import)
        return file.read()


def fix_hash_seed() -> None:
    """Restarts Python so that a hash is the same in every check. Windows cannot replace a process."""
    if os.name == "posix" and os.environ.get("PYTHONHASHSEED") != "0":
        os.execve(sys.executable, [sys.executable, *sys.orig_argv[1:]], {**os.environ, "PYTHONHASHSEED": "0"})


if __name__ == "__main__":
    fix_hash_seed()
    Server(sys.argv[1], float(sys.argv[2])).run(has_job=sys.argv[3:] == ["-"])
