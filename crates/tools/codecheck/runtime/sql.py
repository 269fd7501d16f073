"""A stand-in for psycopg 3, which passes a handler's statements to the checker. It reads no SQL."""

import re
import sys
from collections import namedtuple
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from json import dumps
from types import ModuleType, SimpleNamespace
from typing import Any, NoReturn, Self

from .handler import CONTRACTS, Contract, DriverError, Json, Message, Replay, Suspension, printable, running, whole

RowMaker = Callable[[list[object]], object]
RowFactory = Callable[[list[str]], RowMaker]


def refuse(replay: Replay | None, name: str) -> NoReturn:
    """Ends the check, even if the handler catches every exception."""
    if replay is None:
        raise Suspension
    replay.report({"kind": "unsupported_sql", "statement": printable(name), "line": replay.line()})
    replay.suspend()


DIAGNOSTICS = ("severity", "sqlstate", "message_primary", "message_detail", "message_hint")
DIAGNOSED_NAMES = ("schema_name", "table_name", "column_name", "constraint_name")


def diagnostic(**fields: str | None) -> SimpleNamespace:
    return SimpleNamespace(**dict.fromkeys(DIAGNOSTICS + DIAGNOSED_NAMES) | fields)


class Error(DriverError):
    sqlstate: str | None = None
    diag = diagnostic()


# Each exception's base class and SQLSTATE. The database raises only some of them, but a handler may catch any.
ERROR_CLASSES = {
    "InterfaceError": ("Error", None),
    "DatabaseError": ("Error", None),
    **dict.fromkeys(["DataError", "OperationalError", "IntegrityError", "InternalError"], ("DatabaseError", None)),
    **dict.fromkeys(["ProgrammingError", "NotSupportedError"], ("DatabaseError", None)),
    "NumericValueOutOfRange": ("DataError", "22003"),
    "NotNullViolation": ("IntegrityError", "23502"),
    "ForeignKeyViolation": ("IntegrityError", "23503"),
    "UniqueViolation": ("IntegrityError", "23505"),
    "CheckViolation": ("IntegrityError", "23514"),
    "InFailedSqlTransaction": ("InternalError", "25P02"),
    "SerializationFailure": ("OperationalError", "40001"),
    "DeadlockDetected": ("OperationalError", "40P01"),
    "LockNotAvailable": ("OperationalError", "55P03"),
    "QueryCanceled": ("OperationalError", "57014"),
}


def create_errors() -> dict[str, type[Error]]:
    classes: dict[str, type[Error]] = {"Error": Error}
    for name, (base, sqlstate) in ERROR_CLASSES.items():
        classes[name] = type(name, (classes[base],), {"sqlstate": sqlstate})
    return classes


ERRORS = create_errors()


def error_of(response: Json) -> Error:
    code, constraint, detail = response["error"]["code"], response["constraint"], response["detail"]
    message = response["error"]["message"] + (f' "{constraint}"' if constraint else "")
    error_class = next(it for it in ERRORS.values() if it.sqlstate == code)
    error = error_class(f"{message}\nDETAIL:  {detail}" if detail else message)
    error.diag = diagnostic(severity="ERROR", sqlstate=code, message_primary=message, message_detail=detail)
    if constraint:
        table = constraint.removesuffix("_pkey")
        vars(error.diag).update(schema_name="public", table_name=table, constraint_name=constraint)
    return error


class Rollback(Exception):  # noqa: N818 (psycopg's name)
    """Leaves a `transaction()` block, and rolls it back."""


def tuple_row(_names: list[str]) -> RowMaker:
    return tuple


def dict_row(names: list[str]) -> RowMaker:
    return lambda values: dict(zip(names, values, strict=True))


def namedtuple_row(names: list[str]) -> RowMaker:
    """As in psycopg, `?column?` becomes `f_column_`."""
    create: Any = namedtuple
    fields = [name if name.isidentifier() else re.sub(r"[^A-Za-z0-9]", "_", name) for name in names]
    row = create("Row", [re.sub(r"^(?=[0-9_])", "f", field) for field in fields])
    return lambda values: row(*values)


def scalar_row(_names: list[str]) -> RowMaker:
    return lambda values: values[0]


ROW_FACTORIES = (tuple_row, dict_row, namedtuple_row, scalar_row)

# How a trace shows the rows of each factory, unless it names their columns.
ROW_FORMS: dict[RowFactory, str] = {tuple_row: "tuple", scalar_row: "scalar"}


class Simulated:
    """A driver's object, which refuses what it does not simulate."""

    _name = ""
    _settable: tuple[str, ...] = ("row_factory",)
    _replay: Replay

    def __class_getitem__(cls, _row: object) -> type[Self]:
        return cls

    def __getattr__(self, name: str) -> NoReturn:
        if name.startswith("_"):
            raise AttributeError(name)
        refuse(self._replay, f"{self._name}.{name}")

    def __setattr__(self, name: str, value: object) -> None:
        is_other_factory = name == "row_factory" and value not in ROW_FACTORIES
        if is_other_factory or not (name.startswith("_") or name in self._settable):
            refuse(self._replay, f"{self._name}.{name} = …")
        super().__setattr__(name, value)

    def _refuse_options(self, method: str, args: tuple[object, ...], options: Json) -> None:
        for option in [*("…" for _ in args), *(f"{name}=…" for name in options)]:
            refuse(self._replay, f"{self._name}.{method}({option})")


class Connection(Simulated):
    """Each delivery has its own, which closes when the delivery ends."""

    _name = "conn"
    _settable = ("row_factory", "autocommit")

    def __init__(self, replay: Replay) -> None:
        self._replay = replay
        self._in_transaction = self._in_block = self._is_closed = self._autocommit = False
        self.row_factory: RowFactory = tuple_row

    def __enter__(self) -> Self:
        return self

    def __exit__(self, _type: object, error: BaseException | None, _traceback: object) -> None:
        """As in psycopg 3, and unlike psycopg 2, this also closes the connection."""
        if self._replay.over or self._is_closed:
            return
        if error is None:
            self.commit()
        self.close()

    @property
    def closed(self) -> bool:
        return self._is_closed

    @property
    def autocommit(self) -> bool:
        return self._autocommit

    @autocommit.setter
    def autocommit(self, value: object) -> None:
        self._require_open()
        if self._in_transaction:
            self._replay.misuse("psycopg cannot change autocommit inside a transaction")
        self._autocommit = bool(value)

    def cursor(self, *args: object, row_factory: RowFactory | None = None, **options: object) -> "Cursor":
        self._refuse_options("cursor", args, options)
        self._require_open()
        return Cursor(self, row_factory or self.row_factory)

    def execute(self, query: object, params: object = None, **options: object) -> "Cursor":
        return self.cursor().execute(query, params, **options)

    def commit(self) -> None:
        self._end("COMMIT")

    def rollback(self) -> None:
        self._end("ROLLBACK")

    def close(self) -> None:
        if self._in_transaction:
            self._send("ROLLBACK")
        self._is_closed = True

    @contextmanager
    def transaction(self, *args: object, **options: object) -> Iterator[SimpleNamespace]:
        self._refuse_options("transaction", args, options)
        if self._in_transaction or self._in_block:
            refuse(self._replay, "conn.transaction()")
        self._send("BEGIN")
        self._in_block = True
        try:
            yield SimpleNamespace(connection=self)
        except BaseException as error:
            self._in_block = False
            if self._replay.over or self._is_closed:
                raise
            self._send("ROLLBACK")
            if not isinstance(error, Rollback):
                raise
        else:
            self._in_block = False
            if not self._is_closed:
                self._send("COMMIT")

    def _require_open(self) -> None:
        if self._is_closed:
            self._replay.misuse("the connection is closed: in psycopg 3, the end of a `with conn:` block closes it")

    def _end(self, statement: str) -> None:
        self._require_open()
        if self._in_block:
            self._replay.misuse(f"psycopg forbids {statement.lower()}() inside a transaction() block")
        if self._in_transaction:
            self._send(statement)

    def _execute(self, statement: str, values: object, rows: str) -> Json:
        if not self._autocommit and not self._in_transaction:
            self._send("BEGIN")
        return self._send(statement, values, rows)

    def _send(self, statement: str, values: object = None, rows: str = "named") -> Json:
        self._require_open()
        text = statement.encode(errors="replace").decode()
        response: Json = self._replay.call("sql", key=text, value=dumps(values), tx=0, driver="psycopg", rows=rows)
        self._in_transaction = response["inTransaction"]
        if response["error"]:
            raise error_of(response)
        return response


class Cursor(Simulated):
    _name = "cursor"

    def __init__(self, connection: Connection, row_factory: RowFactory) -> None:
        self._replay = connection._replay
        self._connection = connection
        self._is_closed = False
        self._rowcount = -1
        # The last statement's columns, if it had a result, and the rows that have not been fetched.
        self._names: list[str] = []
        self._rows: list[list[object]] = []
        self.row_factory = row_factory

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        self.close()

    def __iter__(self) -> Iterator[object]:
        return iter(self.fetchall())

    @property
    def connection(self) -> Connection:
        return self._connection

    @property
    def rowcount(self) -> int:
        if self._is_closed and not self._replay.over:
            self._replay.driver_facts.setdefault("closedRowcountLine", self._replay.line())
        return self._rowcount

    def close(self) -> None:
        self._is_closed, self._rowcount, self._names = True, -1, []

    def execute(self, query: object, params: object = None, **options: object) -> Self:
        self._refuse_options("execute", (), options)
        if self._is_closed:
            self._replay.misuse("the cursor is closed")
        if not isinstance(query, str) or isinstance(params, str | bytes):
            self._replay.misuse("execute takes a statement and a tuple of values, such as (msg.id,)")
        self._rowcount, self._names = -1, []
        response = self._connection._execute(query, self._values(params), ROW_FORMS.get(self.row_factory, "named"))
        self._names, self._rows = [name for name, _ in response["columns"]], list(response["rows"])
        self._rowcount = -1 if response["rowCount"] is None else response["rowCount"]
        if self._names:
            # psycopg rejects the columns' names here, even if no row is fetched.
            self._row_maker()
        return self

    def fetchone(self) -> object:
        make = self._row_maker()
        return make(self._rows.pop(0)) if self._rows else None

    def fetchall(self) -> list[object]:
        make, rows, self._rows = self._row_maker(), self._rows, []
        return [make(row) for row in rows]

    def _row_maker(self) -> RowMaker:
        if not self._names:
            self._replay.misuse("there are no rows to fetch: the cursor is closed, or the statement lacks RETURNING")
        try:
            return self.row_factory(self._names)
        except ValueError as error:
            self._replay.misuse(f"psycopg cannot create a namedtuple row: {error}")

    def _values(self, params: object) -> object:
        """A value that no column accepts becomes null, which the checker refuses."""

        def plain(value: object) -> object:
            value = whole(value)
            return value if type(value) in (str, int) else None

        if isinstance(params, Mapping):
            return {str(name): plain(value) for name, value in params.items()}
        if params is not None and not isinstance(params, Sequence):
            self._replay.misuse("execute takes a statement and a tuple of values, such as (msg.id,)")
        return None if params is None else [plain(value) for value in params]


def create_modules() -> dict[str, ModuleType]:
    def module(name: str, members: Mapping[str, object]) -> ModuleType:
        def missing(member: str) -> NoReturn:
            if member.startswith("_"):
                raise AttributeError(member)
            refuse(running(), f"{name}.{member}")

        created = ModuleType(name)
        vars(created).update(members, __getattr__=missing, __path__=[])
        return created

    errors = module("psycopg.errors", ERRORS)
    row_types = {"TupleRow": tuple, "DictRow": dict}
    rows = module("psycopg.rows", {it.__name__: it for it in ROW_FACTORIES} | row_types)
    general = {name: it for name, it in ERRORS.items() if it.sqlstate is None}
    classes = {it.__name__: it for it in (Connection, Cursor, Rollback)}
    package = module("psycopg", {**general, **classes, "errors": errors, "rows": rows})
    return {it.__name__: it for it in (package, errors, rows)}


class OtherDrivers:
    """Refuses to import a real driver, installed or not. Its errors would match none of the stand-in's."""

    PACKAGES = re.compile(r"psycopg\w*|aiopg|asyncpg|pg8000|pgdb|sqlalchemy|sqlite3|pymysql|MySQLdb")

    @classmethod
    def find_spec(cls, name: str, _path: object, _target: object = None, /) -> None:
        package = name.partition(".")[0]
        if cls.PACKAGES.fullmatch(package):
            refuse(running(), name if package == "psycopg" else f"import {name}")


class SqlContract(Contract):
    """The handler gets a connection and the producer's message. The runtime acknowledges when it returns."""

    name = "handle_message"
    parameters = "conn, msg"
    missing = "no_sql_handler"
    modules = create_modules()

    def prepare(self) -> None:
        sys.modules.update(self.modules)
        if OtherDrivers not in sys.meta_path:
            sys.meta_path.insert(0, OtherDrivers)

    def arguments(self, replay: Replay) -> tuple[object, ...]:
        body = replay.request["msg"]["body"]
        return Connection(replay), Message(id=body["refundId"], account_id=body["account"], amount=body["amount"])

    def finish(self, replay: Replay) -> None:
        replay.call("ack")


CONTRACTS["sql"] = SqlContract()
