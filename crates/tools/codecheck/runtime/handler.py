"""Replays a learner's Python message handler for `codecheck::handler`. It executes code and decides nothing.

This is the counterpart of handler.js. A Python handler is synchronous, so it cannot be left waiting: each call returns
its recorded outcome, and the first call without one unwinds the handler with a `Suspension`.
"""

import _thread
import datetime
import math
import os
import platform
import random
import signal
import socket
import sys
import threading
import time
import uuid
from _thread import get_ident
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from functools import cache, wraps
from json import dumps, loads
from numbers import Number
from opcode import opmap
from types import AsyncGeneratorType, CoroutineType, FrameType, GeneratorType, SimpleNamespace, TracebackType
from typing import Any, NamedTuple, NoReturn, Self

Json = dict[str, Any]
Variables = dict[str, object]
Function = Callable[..., Any]
Override = tuple[object, str, object]

MAX_TEXT_LENGTH = 1_000
MAX_INTEGER = 2**31 - 1
# Where monotonic clocks start: 2030-01-01, in milliseconds.
EPOCH = 1_893_456_000_000
CALL_DURATION_MS = 10
# In an endless outage, so that a loop reaches its deadline however briefly it sleeps.
SLOW_CALL_DURATION_MS = 1_000
# The last calls of an endless outage take a day each, so that a loop also reaches a distant deadline.
LAST_CALLS = 100
DAY_MS = 86_400_000
# Cleanup code makes a few calls while a suspension unwinds it. More than this is a loop that catches everything.
MAX_IGNORED_CALLS = 8
# The seed of the first delivery, whose worker is also the one that stays alive.
FIRST_WORKER = 1
# Above every real process ID, so that code which signals itself cannot reach another process.
FIRST_PID = 5_000_000
FIRST_PARENT_PID = 6_000_000
FIRST_THREAD_ID = 7_000_000


class Instance(NamedTuple):
    """The learner's code in one worker. It is loaded when its variables are first needed."""

    worker: int
    variables: Callable[[], Variables]


def create_runtime(
    load: Callable[[Variables], Variables], filename: str, switch_worker: Function | None = None
) -> Callable[[str], str]:
    """Creates the function that answers the request lines of one check.

    Replies come from a fresh instance of the code, as after a restart. Each request also runs on one long-lived
    instance. If the two ever differ, the handler depends on memory that the search does not model, and the
    verification that precedes a pass reports it. A delivery's seed also numbers its worker, so two instances are
    compared as one worker.

    `load` runs the learner's source in a new module that starts with the given globals, and `filename` identifies
    that source in a stack. While a request runs, `time` and `random` are simulated for the whole calling thread.
    If the code can import other files of the learner's, `switch_worker` gives it a worker's own copy of them.
    """

    def start(worker: int) -> Instance:
        return Instance(worker, cache(lambda: load({"hash": salted_hash, "IdempotencyError": IdempotencyError})))

    def run(line: str, instance: Instance, *, is_new: bool = True) -> Replay:
        if switch_worker:
            switch_worker(instance.worker, is_long_lived=instance is long_lived, restarts=is_new)
        os.environ["HOSTNAME"] = os.environ["COMPUTERNAME"] = host_name(instance.worker)
        replay = Replay(loads(line), filename, instance.worker)
        replay.run(instance.variables)
        return replay

    def has_memory(line: str, fresh: Replay, used: Instance) -> bool:
        """Whether an instance that has run before makes other calls than a new one."""
        again = run(line, used, is_new=False)
        if fresh.matches(again):
            return False
        return used.worker == fresh.worker or not again.matches(run(line, start(used.worker)))

    long_lived = start(FIRST_WORKER)
    shares_state = False

    def answer(line: str) -> str:
        nonlocal shares_state
        request = loads(line)
        seed, verify = request["seed"], request["verify"]
        with installed(OVERRIDES):
            instance = start(seed)
            fresh = run(line, instance)
            for used in (instance, long_lived) if verify else (long_lived,):
                if shares_state or fresh.guesser or not has_memory(line, fresh, used):
                    continue
                shares_state = True
                if not fresh.matches(run(line, start(seed))):
                    fresh.problem = {"kind": "nondeterministic"}
        remove_log_handlers()
        problem = fresh.problem or ({"kind": "shared_state"} if verify and shares_state else None)
        reply = {"calls": fresh.calls, "pending": fresh.pending, "lines": fresh.lines, "sharesState": shares_state}
        if fresh.guesser:
            reply["guesses"] = fresh.guesser.guesses
        return dumps({**reply, **fresh.driver_facts, "thrown": fresh.thrown, "problem": problem}, separators=(",", ":"))

    return answer


@contextmanager
def importing(name: str) -> Iterator[None]:
    """Only a worker's first replay imports a file, so that must neither count as a call nor use up random numbers."""
    replay = running()
    if replay is None:
        yield
        return
    state, was_importing = random.getstate(), replay.is_importing
    random.seed(f"{replay.worker} {name}")
    replay.is_importing = True
    try:
        yield
    finally:
        replay.is_importing = was_importing
        random.setstate(state)


def remove_log_handlers() -> None:
    """Loggers outlive a module, so each load of the code would add its handlers once more."""
    if logging := sys.modules.get("logging"):
        for logger in (logging.root, *logging.root.manager.loggerDict.values()):
            getattr(logger, "handlers", []).clear()


# Replays


class IdempotencyError(Exception):
    """The provider knows the idempotency key with other arguments."""


class DriverError(Exception):
    """The base of the database's errors in sql.py."""


# Left uncaught, these end a delivery without an ack.
SERVICE_ERRORS = (TimeoutError, IdempotencyError, DriverError)


class Contract:
    """How the learner's code is called. A request names one of `CONTRACTS`, to which sql.py adds another."""

    name = "handler"
    parameters = "msg, api"
    # The problem to report if the function is not defined.
    missing = "no_handler"

    def prepare(self) -> None:
        """Runs before the code is loaded."""

    def arguments(self, replay: "Replay") -> tuple[object, ...]:
        return Message(**replay.request["msg"]), Api(replay)

    def finish(self, replay: "Replay") -> None:
        """Runs when the function has returned."""


CONTRACTS = {"api": Contract()}


class Suspension(BaseException):
    """Unwinds a handler whose replay is over."""

    def __del__(self) -> None:
        # Python turns tracing off when a trace function raises. If the handler caught that too, this turns it on again.
        if replay := running():
            replay.break_out_of_loop()


class Guesser:
    """Answers an endless outage's calls as earlier ones were answered. The checker keeps only the right guesses."""

    def __init__(self) -> None:
        # Each guess, as a call's index and the JSON of its status and value.
        self.guesses: list[tuple[int, str]] = []
        # The latest status and value by operation and key. As JSON, because a handler can change a value.
        self.latest: dict[tuple[str, str | None], str] = {("sleep", None): '["ok"]'}

    def learn(self, call: Json, result: list[Any]) -> None:
        op, key = call["op"], call.get("key")
        self.latest[op, None] = self.latest[op, key] = dumps(result)
        if result[0] != "ok" or "tx" in call:
            return
        if op == "put":
            self.latest["get", key] = f'["ok",{call["value"]}]'
        if op == "delete":
            self.latest["get", key] = '["ok"]'

    def guess(self, index: int, call: Json) -> list[Any] | None:
        text = self.latest.get((call["op"], call.get("key"))) or self.latest.get((call["op"], None))
        if text is None:
            return None
        result: list[Any] = loads(text)
        if call["op"] == "add" and result[0] == "ok" and "tx" not in call:
            result[1] += call["amount"]
        self.guesses.append((index, dumps(result)))
        return result


class Replay:
    """One execution of a handler, from its start to the last known outcome."""

    current: "Replay | None" = None

    def __init__(self, request: Json, filename: str, worker: int) -> None:
        self.request = request
        self.worker = worker
        self.contract = CONTRACTS[request.get("contract", "api")]
        self.filename = filename
        self.thread = get_ident()
        self.calls: list[Json] = []
        self.lines: list[int | None] = []
        self.pending: list[int] = []
        self.thrown: Json | None = None
        self.problem: Json | None = None
        # What sql.py adds to the reply.
        self.driver_facts: Json = {}
        self.now: int = request["now"]
        self.guesser = Guesser() if "endlessFrom" in request else None
        self.takes_reason = "reason" in request["msg"]["body"]
        self.is_importing = False
        self.over = False
        self.ignored_calls = 0

    def run(self, instance: Callable[[], Variables]) -> None:
        host_trace = sys.gettrace()
        Replay.current = self
        try:
            self.deliver(instance)
        finally:
            Replay.current = None
            self.over = True
            if self.ignored_calls > MAX_IGNORED_CALLS:
                sys.settrace(host_trace)
        if not self.pending and len(self.calls) < len(self.request["outcomes"]):
            self.problem = self.problem or {"kind": "nondeterministic"}

    def deliver(self, instance: Callable[[], Variables]) -> None:
        handler = None
        try:
            # Only some replays load the code, so a load must not use up the handler's random numbers.
            random.seed(self.request["seed"] + MAX_INTEGER)
            self.contract.prepare()
            handler = instance().get(self.contract.name)
            random.seed(self.request["seed"])
            if callable(handler):
                self.invoke(handler)
                self.contract.finish(self)
            else:
                self.report({"kind": self.contract.missing})
        except Suspension:
            pass
        except BaseException as error:
            if is_from_host(error):
                raise
            if bug := error if handler is None else find_bug(error, self.filename):
                self.report_bug(explain(bug), line_of(bug, self.filename) or first_line(handler))
            elif not self.over and not is_injected(error, self.filename):
                self.thrown = {"message": printable(summarize(error)), "line": line_of(error, self.filename)}

    def invoke(self, handler: Function) -> None:
        arguments = self.contract.arguments(self)
        definition = f"def {self.contract.name}({self.contract.parameters}):"
        try:
            result = handler(*arguments)
        except TypeError as error:
            if is_bad_call(error):
                self.report_bug(f"TypeError: write {definition} ({error})", first_line(handler))
            raise
        if isinstance(result, CoroutineType | AsyncGeneratorType):
            message = f"a Python handler is synchronous: write {definition} and remove every async and await"
            self.report_bug(f"TypeError: {message}", first_line(handler))
        elif isinstance(result, GeneratorType):
            self.report_bug("TypeError: a handler cannot be a generator: remove yield", first_line(handler))
        if isinstance(result, CoroutineType):
            result.close()

    def call(self, op: str, **arguments: object) -> Any:
        """Records a call, and returns or raises its outcome."""
        # A call in a `finally` block must not replace the exception with which the host stops the code.
        if (error := sys.exception()) and is_from_host(error):
            raise error
        index = len(self.calls)
        if self.over:
            self.suspend()
        if get_ident() != self.thread:
            self.misuse("call the API from the handler itself, not from another thread")
        if index == self.request["maxCalls"]:
            self.report({"kind": "too_many_calls", "limit": index})
            self.suspend()
        call: Json = {"op": op, **arguments}
        self.lines.append(self.line())
        self.calls.append(call)
        status, *value = self.result_of(index, call)
        self.now += self.duration(index, call)
        if status == "timeout":
            raise TimeoutError(f"{op} timed out")
        if status == "refused":
            raise IdempotencyError("this key was first used with other arguments")
        if status == "not_an_integer":
            self.misuse(f"add needs row {call['key']} to hold a 32-bit integer")
        return value[0] if value else None

    def duration(self, index: int, call: Json) -> int:
        if call["op"] == "sleep":
            return max(CALL_DURATION_MS, int(call["amount"]))
        if index < self.request.get("endlessFrom", math.inf):
            return CALL_DURATION_MS
        return SLOW_CALL_DURATION_MS if index < self.request["maxCalls"] - LAST_CALLS else DAY_MS

    def result_of(self, index: int, call: Json) -> list[Any]:
        """A call's status and value. Suspends the handler if they are not known."""
        outcomes = self.request["outcomes"]
        if index < len(outcomes):
            result: list[Any] | None = outcomes[index][1:]
        else:
            result = self.guesser.guess(index, call) if self.guesser else None
        if result is None:
            self.pending.append(index)
            self.suspend()
        if self.guesser:
            self.guesser.learn(call, result)
        return result

    def sleep(self, duration: object, unit_ms: int) -> None:
        if not isinstance(duration, int | float) or not math.isfinite(duration):
            self.misuse(f"sleep takes a number, got {describe(duration)}")
        if not self.is_importing:
            self.call("sleep", amount=min(max(int(duration * unit_ms), 0), MAX_INTEGER))

    def suspend(self) -> NoReturn:
        self.over = True
        self.ignored_calls += 1
        if self is running():
            self.break_out_of_loop()
        raise Suspension

    def break_out_of_loop(self) -> None:
        """Raises a suspension at the next line, which is outside the `try` block that keeps catching it."""
        if self.ignored_calls <= MAX_IGNORED_CALLS:
            return
        for frame in stack():
            if frame.f_code is Replay.run.__code__:
                break
            if frame.f_globals is not globals():
                frame.f_trace = suspend_at_next_line
        sys.settrace(lambda *_: None)

    def line(self) -> int | None:
        return next((frame.f_lineno for frame in stack() if frame.f_code.co_filename == self.filename), None)

    def report(self, problem: Json) -> None:
        """Whatever the code does after a suspension is an effect of the unwinding, and does not count."""
        if not self.over:
            self.problem, self.over = problem, True

    def report_bug(self, message: str, line: int | None) -> None:
        self.report({"kind": "exception", "message": printable(message), "line": line})

    def misuse(self, message: str) -> NoReturn:
        """Reports an invalid argument even if the handler catches every exception."""
        self.report_bug(f"TypeError: {message}", self.line())
        self.suspend()

    def matches(self, other: "Replay") -> bool:
        this, that = ((run.calls, run.pending, run.problem and run.problem["kind"]) for run in (self, other))
        return this == that


def running() -> Replay | None:
    """The replay in progress. Other threads, such as a host's watchdog, see none."""
    replay = Replay.current
    return replay if replay and replay.thread == get_ident() else None


def stack() -> Iterator[FrameType]:
    frame: FrameType | None = sys._getframe(1)
    while frame:
        yield frame
        frame = frame.f_back


def suspend_at_next_line(_frame: FrameType, event: str, _argument: object) -> Any:
    if event == "line":
        raise Suspension
    return suspend_at_next_line


# The handler's arguments


class Fields(SimpleNamespace):
    """An object with attributes that is easily mistaken for a dictionary."""

    def __getitem__(self, name: object) -> NoReturn:
        owner = "msg" if isinstance(self, Message) else "api"
        raise TypeError(f"{owner} is not a dictionary: write {owner}.{name if name in vars(self) else 'NAME'}")


class Message(Fields):
    """The message that a handler gets."""


class Api(Fields):
    """A handler's second argument."""

    def __init__(self, replay: Replay) -> None:
        super().__init__(db=Database(replay), payments=Payments(replay), broker=Broker(replay))
        clock = Clock(replay)
        self.uuid, self.now, self.sleep = clock.uuid, clock.now, clock.sleep


def usage(example: str) -> Callable[[Function], Function]:
    """Answers a call whose arguments do not fit a method's signature with an example."""

    def decorate(method: Function) -> Function:
        @wraps(method)
        def checked(self: "Service", /, *args: object, **kwargs: object) -> object:
            try:
                return method(self, *args, **kwargs)
            except TypeError as error:
                if is_bad_call(error):
                    self._replay.misuse(f"wrong arguments for {method.__name__}: write {example}")
                raise

        return checked

    return decorate


class Service:
    """A part of the API, which validates its arguments."""

    def __init__(self, replay: Replay) -> None:
        self._replay = replay

    def _text(self, value: object, name: str) -> str:
        text = whole(value)
        if isinstance(text, int | float | uuid.UUID) and not isinstance(text, bool):
            text = str(text)
        if not isinstance(text, str) or not 0 < len(text) <= MAX_TEXT_LENGTH:
            self._replay.misuse(f"{name} must be a string of 1 to {MAX_TEXT_LENGTH} characters, got {describe(value)}")
        return printable(text)

    def _integer(self, value: object, name: str) -> int:
        number = whole(value)
        if type(number) is not int or abs(number) > MAX_INTEGER:
            self._replay.misuse(f"{name} must be a 32-bit integer, got {describe(value)}")
        return number

    def _json(self, value: object) -> str:
        try:
            text = dumps(whole(value), separators=(",", ":"), ensure_ascii=False, allow_nan=False)
        except (TypeError, ValueError) as error:
            self._replay.misuse(f"a row holds only a dict, list, str, number, bool or None ({error})")
        return self._text(text, "the value's JSON")


class Rows(Service):
    """The statements that the database and a transaction share."""

    def _send(self, op: str, key: object, **arguments: object) -> Any:
        return self._replay.call(op, key=self._text(key, "key"), **arguments)

    @usage("get(key), which returns None for a missing row")
    def get(self, key: object) -> Any:
        return self._send("get", key)

    @usage("put(key, value)")
    def put(self, key: object, value: object) -> Any:
        return self._send("put", key, value=self._json(value))

    @usage("insert(key, value)")
    def insert(self, key: object, value: object = True) -> Any:
        return self._send("insert", key, value=self._json(value))

    @usage("add(key, amount)")
    def add(self, key: object, amount: object) -> Any:
        return self._send("add", key, amount=self._integer(amount, "amount"))

    @usage("delete(key)")
    def delete(self, key: object) -> Any:
        return self._send("delete", key)


class Database(Rows):
    @usage("with api.db.transaction() as tx:")
    def transaction(self) -> "Transaction":
        return Transaction(self._replay)


class Transaction(Rows):
    """Commits when its `with` block ends, and rolls back if the block raises."""

    _id: int | None = None

    def __enter__(self) -> Self:
        if self._id is not None:
            self._replay.misuse("this transaction is already open")
        index = len(self._replay.calls)
        self._replay.call("begin", tx=index)
        self._id = index
        return self

    def __exit__(self, _type: object, error: BaseException | None, _traceback: object) -> None:
        index, self._id = self._id, None
        if not self._replay.over:
            self._replay.call("commit" if error is None else "rollback", tx=index)

    def _send(self, op: str, key: object, **arguments: object) -> Any:
        if self._id is None:
            self._replay.misuse("use tx only inside its block: with api.db.transaction() as tx:")
        return super()._send(op, key, **arguments, tx=self._id)


# `key=None` is more often a failed lookup than a choice, so it is not the default.
NO_KEY = object()


class Payments(Service):
    @usage("api.payments.refund(msg.body, key=...)")
    def refund(self, body: object, *, key: object = NO_KEY) -> Any:
        if not isinstance(body, Mapping):
            self._replay.misuse(f"refund takes a dictionary such as msg.body, got {describe(body)}")
        reason = body.get("reason") if self._replay.takes_reason else None
        return self._replay.call(
            "refund",
            key=self._text(body.get("refundId"), 'body["refundId"]'),
            amount=self._integer(body.get("amount"), 'body["amount"]'),
            value="" if key is NO_KEY else self._text(key, "the idempotency key"),
            **({"reason": printable(reason)} if isinstance(reason, str) else {}),
        )

    @usage("api.payments.find(refund_id)")
    def find(self, refund_id: object) -> Any:
        return self._replay.call("find", key=self._text(refund_id, "refund_id"))


class Broker(Service):
    @usage("api.broker.ack()")
    def ack(self) -> Any:
        return self._replay.call("ack")

    @usage("api.broker.hold(reason)")
    def hold(self, reason: object = "") -> Any:
        return self._replay.call("hold", value=printable(str(reason)))


class Clock(Service):
    @usage("api.uuid()")
    def uuid(self) -> str:
        return str(uuid.uuid4())

    @usage("api.now()")
    def now(self) -> int:
        return self._replay.now

    @usage("api.sleep(ms)")
    def sleep(self, ms: object) -> None:
        self._replay.sleep(ms, 1)


def whole(value: Any) -> object:
    """Turns 100.0 or Decimal(100) into 100, as JavaScript has one kind of number. Leaves other values as they are."""
    if isinstance(value, Number) and not isinstance(value, bool):
        number: Any = value
        with suppress(TypeError, ValueError, ArithmeticError):
            if number == int(number):
                return int(number)
    return value


def printable(text: str) -> str:
    """A plain string of limited length without lone surrogates, which the checker could not read."""
    return text[:MAX_TEXT_LENGTH].encode(errors="replace").decode()


def describe(value: object) -> str:
    """Avoids the `repr` of an arbitrary object, which can contain an address or raise."""
    if value is None or type(value) in (str, int, float, bool):
        return repr(value)
    return f"a value of type {type(value).__name__}"


# Exceptions

# Unlike a `KeyError` or a `ValueError`, these are not how ordinary code finds out about its input.
TYPOS = (NameError, AttributeError, TypeError)

REPLACEMENTS = {
    "true": "True",
    "false": "False",
    "null": "None",
    "undefined": "None",
    "console": "print(...)",
    "Error": "raise RuntimeError(...)",
    "JSON": "import json",
    "Date": "api.now()",
    "String": "str(...)",
    "body": "msg.body",
    "tx": "with api.db.transaction() as tx:",
    **{name: f"api.{name}" for name in ("db", "payments", "broker", "now", "sleep")},
    **{name: f"import {name}" for name in ("datetime", "hashlib", "json", "logging", "random", "time", "uuid")},
}


def is_from_host(error: BaseException) -> bool:
    """Whether this is the exception with which a host stops an endless loop."""
    return type(error) is not BaseException and not isinstance(
        error, Exception | Suspension | SystemExit | GeneratorExit
    )


def is_bad_call(error: TypeError) -> bool:
    """Whether a call failed before the function began, given the error as its caller caught it."""
    return error.__traceback__ is not None and error.__traceback__.tb_next is None


def find_bug(error: BaseException, filename: str) -> BaseException | None:
    """The mistake behind an uncaught exception. There is none behind a timeout or a `raise` of the code's own."""
    seen: list[BaseException] = []
    suspects = [error]
    while suspects:
        suspect = suspects.pop()
        if any(suspect is earlier for earlier in seen):
            continue
        seen.append(suspect)
        if isinstance(suspect, BaseExceptionGroup):
            suspects.extend(suspect.exceptions)
            continue
        # A retry library raises its own exception from the last timeout.
        from_service = isinstance(suspect, SERVICE_ERRORS) or isinstance(suspect.__cause__, SERVICE_ERRORS)
        if isinstance(suspect, SystemExit) or not (from_service or is_raised_by(suspect, filename)):
            return suspect
        # `except KeyError: raise Retry` is an idiom, but `except Exception: raise Retry` must not hide a typo.
        if suspect.__cause__:
            suspects.append(suspect.__cause__)
        elif isinstance(suspect.__context__, TYPOS):
            suspects.append(suspect.__context__)
    return None


def is_injected(error: BaseException, filename: str) -> bool:
    return type(error) in SERVICE_ERRORS and not is_raised_by(error, filename)


def is_raised_by(error: BaseException, filename: str) -> bool:
    """Whether an exception began at a `raise` or `assert` statement in this file."""
    entries = list(traceback_of(error))
    if not entries:
        return True
    code, offset = entries[-1].tb_frame.f_code, entries[-1].tb_lasti
    # `raise "text"` fails at the `raise` statement itself.
    invalid = type(error) is TypeError and "must derive from BaseException" in str(error)
    return code.co_filename == filename and code.co_code[offset] == opmap["RAISE_VARARGS"] and not invalid


def traceback_of(error: BaseException) -> Iterator[TracebackType]:
    entry = error.__traceback__
    while entry:
        yield entry
        entry = entry.tb_next


def line_of(error: BaseException, filename: str) -> int | None:
    if isinstance(error, SyntaxError) and error.filename == filename:
        return error.lineno
    lines = [entry.tb_lineno for entry in traceback_of(error) if entry.tb_frame.f_code.co_filename == filename]
    return lines[-1] if lines else None


def first_line(handler: object) -> int | None:
    code = getattr(getattr(handler, "__wrapped__", handler), "__code__", None)
    return code.co_firstlineno if code else None


def summarize(error: BaseException) -> str:
    text = type(error).__name__
    with suppress(Exception):
        text += f": {error}" if str(error) else ""
    return text


def explain(error: BaseException) -> str:
    """An exception's name and message, and what to write instead if the mistake is a common one."""
    return ". ".join(filter(None, (summarize(error), advise(error))))


def advise(error: BaseException) -> str | None:
    if type(error) is NameError and error.name in REPLACEMENTS:
        return f"Write {REPLACEMENTS[error.name]}"
    if isinstance(error, SystemExit):
        return "Write return to end a delivery"
    if isinstance(error, KeyError) and (replay := running()):
        spelling = str(error).strip("'").replace("_", "").lower()
        return next((f'Write ["{name}"]' for name in replay.request["msg"]["body"] if name.lower() == spelling), None)
    if not isinstance(error, AttributeError):
        return None
    owner, name = error.obj, error.name
    if name in ("then", "catch"):
        return "An API call returns its result, not a promise"
    if isinstance(owner, dict):
        return f'Write ["{name}"] to read a dictionary'
    if isinstance(owner, Rows) and name in ("begin", "commit", "rollback"):
        return "A with api.db.transaction() block commits when it ends, and rolls back on an exception"
    if isinstance(owner, Fields | Service):
        names = vars(owner) if isinstance(owner, Fields) else dir(owner)
        return "It has " + ", ".join(name for name in names if not name.startswith("_"))
    return None


# Clocks, randomness and identities that are equal in every replay of a delivery and differ between deliveries


def host_name(worker: int) -> str:
    return f"worker-{worker}"


def uname_of(replay: Replay, real: Function) -> object:
    system, _, *others = real()
    return os.uname_result((system, host_name(replay.worker), *others))


def platform_of(replay: Replay, real: Function) -> object:
    machine = real()
    name = host_name(replay.worker)
    return platform.uname_result(machine.system, name, machine.release, machine.version, machine.machine)


def address_of(worker: int) -> str:
    return f"10.0.0.{worker}"


def resolve_name(replay: Replay, real: Function, host: object) -> object:
    return address_of(replay.worker) if host == host_name(replay.worker) else real(host)


def look_up(replay: Replay, real: Function, host: object, *args: object, **kwargs: object) -> object:
    """No name server knows a worker's name, so its address is looked up instead."""
    return real(address_of(replay.worker) if host == host_name(replay.worker) else host, *args, **kwargs)


def thread_id(replay: Replay, real: Function) -> object:
    """`threading` itself keeps the real ID, by which it finds the current thread."""
    return real() if sys._getframe(2).f_globals is vars(threading) else FIRST_THREAD_ID + replay.worker


def thread_attribute(name: str, simulated: Callable[[int], object]) -> Override:
    """Replaces a property of the handler's own thread with a value for its worker."""
    real = getattr(threading.Thread, name)

    def either(thread: threading.Thread) -> object:
        replay = running()
        return simulated(replay.worker) if replay and thread is threading.current_thread() else real.fget(thread)

    return threading.Thread, name, property(either, real.fset)


def times_of(replay: Replay, _real: Function) -> object:
    seconds = (replay.now - EPOCH) / 1000
    return os.times_result((seconds, 0.0, 0.0, 0.0, seconds))


def refuse_timer(replay: Replay, *_: object) -> NoReturn:
    """A real timer would never fire in a replay, so what the code does at its deadline would go unchecked."""
    replay.misuse("a real timer cannot be checked: compare time.monotonic() with a deadline")


def salted_hash(value: object, /) -> int:
    """The hash of a string, and of whatever holds one, differs between processes. It is neither a key nor an order."""
    replay = running()
    # A `__hash__` method has to agree with the dictionaries that earlier deliveries filled.
    if replay and not isinstance(value, Number) and sys._getframe(1).f_code.co_name != "__hash__":
        # Consecutive deliveries get opposite orders, so code that sorts by hash cannot pass by chance.
        salt, is_mirrored = divmod(int(replay.request["seed"]), 2)
        return hash((salt, value)) ^ -is_mirrored
    return hash(value)


class StandIn(type):
    """The metaclass of a subclass that replaces its base, whose instances it therefore accepts."""

    def __instancecheck__(cls, instance: object) -> bool:
        return type.__instancecheck__(cls.__mro__[1] if cls in (Date, DateTime) else cls, instance)


class Date(datetime.date, metaclass=StandIn):
    @classmethod
    def today(cls) -> Self:
        return cls.fromtimestamp(time.time())


class DateTime(datetime.datetime, metaclass=StandIn):
    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> Self:
        return cls.fromtimestamp(time.time(), tz)

    @classmethod
    def utcnow(cls) -> Self:
        return cls.now(datetime.UTC).replace(tzinfo=None)


def simulations() -> Iterator[Override]:
    """Every replacement in the standard library. The `random` module's own generator is seeded instead."""

    def simulate(owner: object, name: str, simulated: Function) -> Override:
        real = getattr(owner, name)

        # A module that was first imported during a replay keeps this function afterwards.
        def either(*args: object, **kwargs: object) -> object:
            replay = running()
            return simulated(replay, real, *args, **kwargs) if replay else real(*args, **kwargs)

        return owner, name, either

    def seed(value: object) -> object:
        return random.getrandbits(64) if value is None else value

    def if_present(owner: object, name: str, simulated: Function) -> list[Override]:
        return [simulate(owner, name, simulated)] if hasattr(owner, name) else []

    for name in ("time", "clock_gettime", "monotonic", "perf_counter", "process_time", "thread_time"):
        start = 0 if name in ("time", "clock_gettime") else EPOCH
        yield from if_present(time, name, lambda replay, *_, start=start: (replay.now - start) / 1000)
        yield from if_present(time, f"{name}_ns", lambda replay, *_, start=start: (replay.now - start) * 1_000_000)
    yield from if_present(os, "times", times_of)
    yield simulate(threading.Timer, "start", refuse_timer)
    for name in ("alarm", "setitimer"):
        yield from if_present(signal, name, refuse_timer)
    for name in ("gmtime", "localtime", "ctime"):
        yield simulate(time, name, lambda _, real, seconds=None: real(time.time() if seconds is None else seconds))
    yield simulate(time, "asctime", lambda _, real, moment=None: real(moment or time.localtime()))
    yield simulate(time, "strftime", lambda _, real, pattern, moment=None: real(pattern, moment or time.localtime()))
    yield simulate(time, "sleep", lambda replay, _, seconds: replay.sleep(seconds, 1000))
    yield datetime, "date", Date
    yield datetime, "datetime", DateTime
    # These two are the sources of `uuid.uuid4`, `random.SystemRandom` and `secrets`.
    yield simulate(os, "urandom", lambda _, __, size: random.randbytes(size))
    yield simulate(random, "_urandom", lambda _, __, size: random.randbytes(size))
    yield simulate(random, "seed", lambda _, real, a=None, version=2: real(seed(a), version))
    yield simulate(random.Random, "seed", lambda _, real, self, a=None, version=2: real(self, seed(a), version))
    for name in ("uuid1", "uuid6", "uuid7"):
        yield from if_present(uuid, name, lambda *_, **__: uuid.uuid4())
    yield simulate(os, "getpid", lambda replay, _: FIRST_PID + replay.worker)
    yield simulate(os, "getppid", lambda replay, _: FIRST_PARENT_PID + replay.worker)
    yield simulate(socket, "gethostname", lambda replay, _: host_name(replay.worker))
    yield simulate(socket, "getfqdn", lambda replay, _, name="": name or host_name(replay.worker))
    yield simulate(socket, "gethostbyname", resolve_name)
    yield simulate(socket, "gethostbyname_ex", look_up)
    yield simulate(socket, "getaddrinfo", look_up)
    yield simulate(platform, "uname", platform_of)
    yield simulate(uuid, "getnode", lambda replay, _: replay.worker)
    yield from if_present(os, "uname", uname_of)
    for owner in (threading, _thread):
        for name in ("get_ident", "get_native_id"):
            yield from if_present(owner, name, thread_id)
    for name in ("ident", "native_id"):
        if hasattr(threading.Thread, name):
            yield thread_attribute(name, lambda worker: FIRST_THREAD_ID + worker)
    yield thread_attribute("name", lambda worker: f"Thread-{worker}")
    yield simulate(threading.Thread, "__repr__", lambda _, __, thread: f"<Thread({thread.name}, {thread.ident})>")


OVERRIDES = list(simulations())


@contextmanager
def installed(overrides: list[Override]) -> Iterator[None]:
    originals = [(owner, name, getattr(owner, name)) for owner, name, _ in overrides]
    try:
        for override in overrides:
            setattr(*override)
        yield
    finally:
        for original in originals:
            setattr(*original)
