"""Runs a learner's Python in the sandbox: compiles it, stops endless loops, and passes requests to a runtime."""

from __future__ import annotations

import importlib
import io
import json
import sys
import traceback
from collections.abc import Callable
from functools import partial
from time import monotonic
from types import CodeType, FrameType, ModuleType
from typing import Any, NoReturn

FILENAME = "solution.py"

# Loop iterations and function calls for one request.
MAX_STEPS = 400_000
# For loops with expensive iterations.
MAX_LOOP_SECONDS = 3
STEPS_PER_CLOCK_READ = 12
# The most that the time between two reads counts for, so that a slow import does not look like an endless loop.
MAX_PAUSE_SECONDS = MAX_LOOP_SECONDS / 4

# Compiling these takes longer than a handler check, so it is done once.
PRELOADED = ("copy", "dataclasses", "datetime", "enum", "hashlib", "typing", "uuid")

# Type checkers know this attribute only from Python 3.12.
monitoring: Any = vars(sys)["monitoring"]
TOOL = 4

runtimes: dict[str, ModuleType] = {}


class Stop(BaseException):
    """Unwinds code that exceeded a limit."""


class Guard:
    """Counts steps in the learner's code only. The limits catch mistakes; isolation does not depend on them."""

    def __init__(self) -> None:
        self.stopped_at: int | None = None
        self.start_request()
        monitoring.use_tool_id(TOOL, "dlq-lab")
        monitoring.register_callback(TOOL, monitoring.events.JUMP, self.on_jump)
        monitoring.register_callback(TOOL, monitoring.events.PY_START, self.on_call)

    def start_request(self) -> None:
        self.steps = 0
        self.seconds = 0.0
        self.last_time = monotonic()
        # Past half of a limit: the start of the outermost loop that each frame still repeats.
        self.loops: dict[FrameType, int] | None = None

    def watch(self, code: CodeType) -> None:
        monitoring.set_local_events(TOOL, code, monitoring.events.JUMP | monitoring.events.PY_START)
        for constant in code.co_consts:
            if isinstance(constant, CodeType):
                self.watch(constant)

    def on_jump(self, _code: CodeType, offset: int, target: int) -> object:
        if target > offset:
            return monitoring.DISABLE
        if self.loops is not None:
            frame = sys._getframe(1)
            self.loops[frame] = min(target, self.loops.get(frame, target))
        self.step()
        return None

    def on_call(self, _code: CodeType, _offset: int) -> None:
        self.step()

    def step(self) -> None:
        # Raising at every later step also ends a loop with a bare `except`.
        if self.stopped_at is not None:
            raise Stop
        self.steps += 1
        if self.steps % STEPS_PER_CLOCK_READ:
            return
        now = monotonic()
        self.seconds += min(now - self.last_time, MAX_PAUSE_SECONDS)
        self.last_time = now
        used = max(self.steps / MAX_STEPS, self.seconds / MAX_LOOP_SECONDS)
        if self.loops is None:
            if used * 2 > 1:
                self.loops = {}
        elif used > 1:
            self.stop(self.loops, sys._getframe(2))

    def stop(self, loops: dict[FrameType, int], current: FrameType) -> NoReturn:
        """Blames the outermost loop that still runs, or else the recursive function."""
        self.stopped_at = current.f_code.co_firstlineno
        for frame, _ in traceback.walk_stack(current):
            if frame in loops:
                lines = (line for _, end, line in frame.f_code.co_lines() if end > loops[frame] and line)
                self.stopped_at = next(lines, self.stopped_at)
        raise Stop


class Discard(io.RawIOBase):
    """A check makes thousands of calls, so their output is not kept."""

    def writable(self) -> bool:
        return True

    def write(self, data: Any) -> int:
        return len(data)


class Check:
    """One check of one source."""

    def __init__(self, runtime: str, source: str) -> None:
        self.create_runtime = runtimes["handler"].create_runtime
        if runtime == "lifecycle":
            self.create_runtime = partial(runtimes["unit_tests"].create_runtime, runtimes[runtime].create_runtime)
        self.set_order = runtimes["set_order"]
        self.source = source.removeprefix("\ufeff")
        self.guard = Guard()
        self.reply: Callable[[str], str] | None = None

    def load(self, variables: dict[str, object]) -> dict[str, object]:
        module = ModuleType("solution")
        vars(module).update(variables, **self.set_order.GLOBALS, __file__=FILENAME)
        sys.modules[module.__name__] = module
        exec(self.code, vars(module))
        return vars(module)

    def answer(self, requests: str) -> str:
        """Returns `=` and the reply lines, or a failure's code, line and message on a line each."""
        replies = ["="]
        try:
            if self.reply is None:
                self.code = self.set_order.compile_source(self.source, FILENAME)
                self.guard.watch(self.code)
                self.reply = self.set_order.vary(self.create_runtime(self.load, FILENAME))
            for request in requests.rstrip("\n").split("\n"):
                self.guard.start_request()
                replies += (self.reply(request), "\n")
                if self.guard.stopped_at is not None:
                    raise Stop
        except BaseException as error:
            return "\n".join(map(str, self.failure(error)))
        return "".join(replies)

    def failure(self, error: BaseException) -> tuple[str, int | None, str]:
        if self.guard.stopped_at is not None:
            return "loop", self.guard.stopped_at, ""
        if isinstance(error, SyntaxError) and error.filename in (FILENAME, None):
            return "syntax", error.lineno, error.msg
        lines = [line for frame, line in traceback.walk_tb(error.__traceback__) if frame.f_code.co_filename == FILENAME]
        message = f"{type(error).__name__}: {error}".removesuffix(": ")
        return "memory" if isinstance(error, MemoryError) else "exception", lines[-1] if lines else None, message


def prepare(sources: str) -> Callable[[bytes], bytes]:
    """Takes the runtimes' sources by name. Returns a function that takes a job, and after that its batches."""
    for name, source in json.loads(sources).items():
        runtimes[name] = sys.modules[f"dlq_lab_{name}"] = ModuleType(f"dlq_lab_{name}")
        exec(compile(source, f"dlq_lab_{name}.py", "exec", dont_inherit=True), vars(runtimes[name]))
    for name in PRELOADED:
        importlib.import_module(name)
    sys.argv = [FILENAME]
    sys.stdin = io.StringIO()
    sys.stdout = sys.stderr = io.TextIOWrapper(io.BufferedWriter(Discard()), "utf-8", "replace")
    check: Check | None = None

    def serve(message: bytes) -> bytes:
        nonlocal check
        if check is None:
            check = Check(**json.loads(message))
            return b"="
        return check.answer(message.decode()).encode(errors="replace")

    return serve
