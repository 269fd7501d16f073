"""Connects a learner's `Demo` class to the check protocol, in CPython or Pyodide."""

from __future__ import annotations

import json
from collections import deque
from collections.abc import Callable, Mapping
from contextlib import suppress
from enum import Enum, StrEnum
from functools import cache
from inspect import Parameter, iscoroutinefunction, signature
from typing import Any

Json = dict[str, Any]

PROTOCOL = 1
METHODS = ("receive_cycle", "redrive", "consume")
STATES = ("READY", "RETRY", "QUARANTINED", "HELD", "REDRIVEN", "SUCCEEDED")

# The parameters of the course's `Record`, in order.
PARAMETERS = ("operation_id", "body", "trace_id", "created_at")
# The learner's code derives these once. Setting them again would repair code that loses them.
ORIGINALS = ("original_operation_id", "original_hash")
# What the checker sets before a call, besides the body. The state is first, because its setter may change a counter.
INPUTS = ("state", "operation_id", "created_at", "receives_this_cycle", "total_receives", "redrives", "unknown_effect")

# Faster than `json.loads`, which matters in Pyodide.
parse = json.JSONDecoder().raw_decode


class UnsupportedRecordError(Exception):
    """The adapter cannot create, read or set a field. The learner's code did not raise this."""


class Adapter:
    """Puts a `Demo` in the state that a request describes, and makes the call."""

    def __init__(self, variables: dict[str, Any]) -> None:
        self.demo_class = variables["Demo"]
        self.body_hash = variables.get("body_hash")
        self.demo: Any = None
        # By operation ID: a new record's fields, with the body as text, or None if `Demo()` already holds that record.
        self.messages: dict[str, Json | None] = {}
        # The fields that the record's constructor leaves to its caller.
        self.supplied: list[str] = []
        self.lists_ids = False

    def execute(self, request: Json) -> Json:
        call = request["call"]
        if call == "create":
            reply, entries = self.create(request), 0
        else:
            self.restore(request)
            entries = len(self.quarantine() or ())
            # An absent candidate body is left to the parameter's default.
            arguments = {name: value for name, value in request["args"].items() if value is not None}
            reply = {"answer": getattr(self.demo, call)(**arguments)}
        demo = self.demo
        record = demo.record
        reply["id"] = request["id"]
        reply["record"] = {name: getattr(record, name) for name in request["record"]}
        reply["now"] = demo.now
        reply["supported"] = sorted(demo.supported_schemas)
        if (quarantine := self.quarantine()) is not None:
            reply["in_quarantine"] = bool(quarantine) and self.is_listed(quarantine)
            reply["quarantine_added"] = len(quarantine) - entries
        return reply

    def create(self, request: Json) -> Json:
        fields = request["record"]
        other, demo = self.demo_class(), self.demo_class()
        self.demo = demo
        require(demo, "Demo", ["record", "now", "supported_schemas"])
        require(demo.record, "Demo.record", list(fields))
        record, quarantine = demo.record, self.quarantine()
        # An immutable record is safe to share.
        is_immutable = isinstance(record, tuple) or getattr(getattr(record, "__dataclass_params__", 0), "frozen", False)
        shared = ["record"] if record is other.record and not is_immutable else []
        if quarantine is not None and quarantine is other.quarantine:
            shared.append("quarantine")
            quarantine.clear()

        has_message = all(getattr(record, name) == fields[name] for name in (*PARAMETERS, "unknown_effect"))
        has_world = demo.now == request["now"] and sorted(demo.supported_schemas) == request["supported"]
        is_example = request["args"].get("example", False)
        # A body that all instances share must not be edited in place.
        if is_example and has_message and has_world and record.body is not other.record.body:
            self.messages[fields["operation_id"]] = None
        else:
            self.find_supplied(fields)
            if "original_hash" in self.supplied and callable(self.body_hash):
                fields = {**fields, "original_hash": self.body_hash(fields["body"])}
            self.messages[fields["operation_id"]] = {**fields, "body": json.dumps(fields["body"])}
            self.replace_record(fields)
            self.set_world(request)
        return {"in_place": True, "shared": shared, "own_example": is_example and not (has_message and has_world)}

    def find_supplied(self, fields: Json) -> None:
        """Rebuilds the `Demo`'s own record without its originals, to see which of them the constructor derives."""
        own = self.demo.record
        record_class: Any = type(own)
        values = {name: getattr(own, name) for name in fields}
        rebuilt = construct(record_class, {**values, "original_operation_id": "", "original_hash": ""})
        self.supplied = [name for name in PARAMETERS if name not in parameters(record_class).values()]
        takes_message = "operation_id" not in self.supplied and "body" not in self.supplied
        self.supplied += [n for n in ORIGINALS if not takes_message or (values[n] and not getattr(rebuilt, n, None))]

    def replace_record(self, fields: Json) -> None:
        record_class: Any = type(self.demo.record)
        record, passed = construct(record_class, fields), parameters(record_class).values()
        for name in self.supplied:
            record = assign(record, name, fields[name])
        if "state" in passed and isinstance(state := self.demo.record.state, Enum):
            record = assign(record, "state", member(type(state), fields["state"]))
        assign(self.demo, "record", record)

    def restore(self, request: Json) -> None:
        fields = request["record"]
        if not request["keep"]:
            self.demo = self.demo_class()
            if message := self.messages[fields["original_operation_id"]]:
                self.replace_record({**message, "body": parse(message["body"])[0]})
        self.set_world(request)
        record = before = self.demo.record

        body, in_place = fields["body"], request.get("in_place")
        if in_place:
            edit(record.body, body)
        # Unlike `==`, `repr` sees the order of keys.
        if record.body != body or (not in_place and repr(record.body) != repr(body)):
            record = assign(record, "body", body)
        for name in INPUTS:
            current, value = getattr(record, name), fields[name]
            if current != value:
                if isinstance(current, Enum) and (value := member(type(current), value)) is current:
                    continue
                record = assign(record, name, value)

        quarantine = self.quarantine()
        if record is not before:
            assign(self.demo, "record", record)
            if isinstance(quarantine, list):
                quarantine[:] = [record if entry is before else entry for entry in quarantine]
        if quarantine is not None and not request["keep"]:
            quarantine.clear()
            if request.get("in_quarantine"):
                self.relist(quarantine)

    def set_world(self, request: Json) -> None:
        demo, now, supported = self.demo, request["now"], set(request["supported"])
        if demo.now != now:
            assign(demo, "now", now)
        if demo.supported_schemas != supported:
            assign(demo, "supported_schemas", supported)

    def quarantine(self) -> Any:
        quarantine = getattr(self.demo, "quarantine", None)
        return quarantine if isinstance(quarantine, (list, deque, set, dict)) else None

    def is_listed(self, quarantine: Any) -> bool:
        """An entry may be the record, an earlier version of an immutable record, or the operation ID."""
        record = self.demo.record
        if record.original_operation_id in list(quarantine):
            self.lists_ids = True
            return True
        entries = quarantine.values() if isinstance(quarantine, dict) else quarantine
        return type(record) in map(type, entries)

    def relist(self, quarantine: Any) -> None:
        """Restores the entry that the learner's code added earlier in this run."""
        record = self.demo.record
        entry = record.original_operation_id if self.lists_ids else record
        if isinstance(quarantine, dict):
            quarantine[record.original_operation_id] = record
        elif isinstance(quarantine, set):
            quarantine.add(entry)
        else:
            quarantine.append(entry)


def require(target: object, owner: str, names: list[str]) -> None:
    if missing := [f"{owner}.{name}" for name in names if not hasattr(target, name)]:
        raise UnsupportedRecordError(", ".join(missing))


@cache
def parameters(record_class: Any) -> dict[str, str]:
    """The constructor's parameters that need a value, each with the field that it takes."""
    fields = (*PARAMETERS, *ORIGINALS, *INPUTS)
    try:
        declared = list(signature(record_class).parameters.values())
    except ValueError:
        declared = [Parameter("fields", Parameter.VAR_KEYWORD)]
    found: dict[str, str] = {}
    for position, parameter in enumerate(declared):
        name, is_required = parameter.name, parameter.default is Parameter.empty
        if parameter.kind is Parameter.VAR_KEYWORD:
            found.update({field: field for field in (PARAMETERS if found else fields)})
        elif parameter.kind is Parameter.VAR_POSITIONAL:
            continue
        elif name in PARAMETERS or (is_required and name in fields):
            found[name] = name
        elif is_required and position < len(PARAMETERS):
            found[name] = PARAMETERS[position]
        elif is_required:
            raise UnsupportedRecordError(f"{record_class.__name__}({name})")
    return found


def construct(record_class: Any, fields: Json) -> Any:
    return record_class(**{name: fields[field] for name, field in parameters(record_class).items()})


def assign(target: Any, name: str, value: object) -> Any:
    """Sets a field, even one that refuses assignment. Returns the object, which is a new one for a named tuple."""
    try:
        setattr(target, name, value)
    except Exception:
        if isinstance(target, tuple) and name in getattr(target, "_fields", ()):
            return target._replace(**{name: value})  # type: ignore[attr-defined]
        # A frozen class, or a property that is read-only or validates its transitions.
        for storage in (f"_{name}", f"_{type(target).__name__}__{name}", name):
            with suppress(Exception):
                if hasattr(target, storage):
                    object.__setattr__(target, storage, value)
                    if getattr(target, name) == value:
                        return target
        raise UnsupportedRecordError(f"{type(target).__name__}.{name}") from None
    return target


def edit(target: object, source: Json) -> None:
    """Makes a dictionary equal to `source`, keeping it and the dictionaries inside it."""
    if not isinstance(target, dict):
        return
    for key in target.keys() - source.keys():
        del target[key]
    for key, value in source.items():
        if isinstance(target.get(key), dict) and isinstance(value, dict):
            edit(target[key], value)
        else:
            target[key] = value


@cache
def member(enum: Any, state: str) -> object:
    """The member for a state. An enum may omit RETRY, in which no call ends, so it gets a stand-in."""
    for candidate in enum:
        if state in (candidate.name, candidate.value):
            return candidate
    base: Any = StrEnum if issubclass(enum, str) else Enum
    return base(enum.__name__, {state: state})[state]


def describe(value: object) -> object:
    """Stands in for a value that JSON lacks. `repr` could contain an address, which would look nondeterministic."""
    if isinstance(value, Enum):
        return value.name if value.name in STATES else value.value
    return dict(value) if isinstance(value, Mapping) else f"<{type(value).__name__}>"


def failure(code: str, message: str = "", line: int | None = None) -> str:
    return json.dumps({"error": {"code": code, "message": message[:1000], "line": line}})


def line_of(error: BaseException, filename: str) -> int | None:
    """The innermost line of the learner's file in the traceback."""
    line, entry = None, error.__traceback__
    while entry:
        if entry.tb_frame.f_code.co_filename == filename:
            line = entry.tb_lineno
        entry = entry.tb_next
    return line


def create_runtime(load: Callable[[dict[str, object]], dict[str, object]], filename: str) -> Callable[[str], str]:
    """Returns a function from a request line to a reply line. An exception from `load` is the host's to report."""
    variables = load({})
    if "Demo" not in variables:
        return lambda _line: failure("missing_function", "class Demo")
    methods: Json = {name: getattr(variables["Demo"], name, None) for name in METHODS}
    if missing := [f"Demo.{name}" for name, method in methods.items() if not callable(method)]:
        return lambda _line: failure("missing_function", ", ".join(missing))
    if coroutine := next(filter(iscoroutinefunction, methods.values()), None):
        message = f'TypeError: {coroutine.__name__} must return a string, not a coroutine. Remove "async".'
        return lambda _line: failure("exception", message, coroutine.__code__.co_firstlineno)
    adapter = Adapter(variables)
    encode = json.JSONEncoder(default=describe, check_circular=False, separators=(",", ":")).encode

    def reply(line: str) -> str:
        request = parse(line)[0]
        if request["protocol"] != PROTOCOL:
            return failure("unsupported_protocol")
        try:
            result = adapter.execute(request)
            # JSON would write an `IntEnum` as a number, without asking `describe`.
            for owner, name in ((result, "answer"), (result["record"], "state")):
                if not isinstance(value := owner.get(name), str) and isinstance(value, Enum):
                    owner[name] = describe(value)
            return encode(result)
        except UnsupportedRecordError as error:
            return failure("unsupported_record", str(error))
        except (Exception, SystemExit) as error:
            kind = type(error).__name__
            # A call that does not fit a method's parameters fails before the method has a frame.
            code = getattr(methods.get(request["call"]), "__code__", None)
            definition = code.co_firstlineno if code and code.co_filename == filename else None
            return failure(
                "exception", f"{kind}: {error}" if str(error) else kind, line_of(error, filename) or definition
            )

    return reply
