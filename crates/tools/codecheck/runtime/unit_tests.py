"""Adds a file's `unittest` cases to the state machine's runtime: it lists them, and runs them after the check."""

from __future__ import annotations

import builtins
import inspect
import json
import sys
import traceback
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

Variables = dict[str, Any]
Load = Callable[[Variables], Variables]
Runtime = Callable[[str], str]

# Stands for an imported name until the file defines it.
UNDEFINED = object()


class Loader:
    """Notes where a file imports `Demo` from. If that module is missing, the file itself may define what it imports."""

    def __init__(self, load: Load, filename: str) -> None:
        self.load = load
        self.filename = filename
        self.module: str | None = None
        self.missing_module: str | None = None

    def run(self) -> Variables:
        original = builtins.__import__
        failure: ModuleNotFoundError | None = None

        def import_module(name: str, scope: Any = None, local: Any = None, fromlist: Any = (), level: int = 0) -> Any:
            nonlocal failure
            if "Demo" not in (fromlist or ()) or (scope or {}).get("__file__") != self.filename:
                return original(name, scope, local, fromlist, level)
            try:
                is_missing = name == self.missing_module
                module = stand_in(scope, fromlist) if is_missing else original(name, scope, local, fromlist, level)
            except ModuleNotFoundError as error:
                failure = error if f"{name}.".startswith(f"{error.name}.") else None
                self.missing_module = name if failure else None
                raise
            self.module = name
            return module

        vars(builtins)["__import__"] = import_module
        try:
            return self.load({})
        except ModuleNotFoundError as error:
            # Only now, because a file that handles the error has its own fallback.
            if error is not failure:
                raise
            return self.load({})
        finally:
            vars(builtins)["__import__"] = original


def stand_in(scope: Variables, names: tuple[str, ...]) -> object:
    return SimpleNamespace(**{name: scope.get(name, UNDEFINED) for name in names})


def find_cases(variables: Variables) -> list[Any]:
    unittest = sys.modules.get("unittest")
    if unittest is None:
        return []
    classes = [it for it in variables.values() if isinstance(it, type) and issubclass(it, unittest.TestCase)]
    own = dict.fromkeys(it for it in classes if not it.__module__.startswith("unittest."))
    return [case for it in own for case in cases_of(it)]


def cases_of(test_class: Any) -> list[Any]:
    """A class that cannot be instantiated has one case, which fails."""
    import unittest

    try:
        return list(unittest.TestLoader().loadTestsFromTestCase(test_class))
    except Exception as error:
        cause = error

    def load(_self: object) -> None:
        raise cause

    return [type(test_class.__name__, (unittest.TestCase,), {"load": load})("load")]


def name_of(case: Any) -> str:
    return f"{type(case).__name__}.{case._testMethodName}"


def find_other_tests(variables: Variables, cases: list[Any]) -> list[str]:
    """The tests that `unittest` does not collect: functions, and the methods of a class that is no `TestCase`."""
    collected = {base.__name__ for case in cases for base in type(case).__mro__} | {"Demo"}
    own = {name: it for name, it in variables.items() if inspect.isclass(it) and it.__module__ == variables["__name__"]}
    scopes = {"": variables} | {f"{name}.": dict(vars(it)) for name, it in own.items() if it.__name__ not in collected}
    return [
        prefix + name
        for prefix, scope in scopes.items()
        for name, it in scope.items()
        if name.startswith("test") and inspect.isfunction(it) and it.__module__ == variables["__name__"]
    ]


def skips_its_body(case: Any) -> bool:
    """`unittest` counts a coroutine or a generator as passed, although it only creates it."""
    method = getattr(case, case._testMethodName)
    is_never_awaited = inspect.iscoroutinefunction(method) and not hasattr(case, "asyncSetUp")
    return is_never_awaited or inspect.isgeneratorfunction(method) or inspect.isasyncgenfunction(method)


def run_cases(cases: list[Any], filename: str) -> list[dict[str, object]]:
    """One result for each case. A failure of its class's or module's fixture is that of every case that it affects."""
    import unittest

    results: dict[int, dict[str, object]] = {}

    def record(test: Any, result: str, error: Any = None) -> None:
        entry: dict[str, object] = {"result": result}
        if error:
            frames = traceback.walk_tb(error[2])
            lines = [line for frame, line in frames if frame.f_code.co_filename == filename]
            message = f"{error[0].__name__}: {error[1]}".removesuffix(": ").partition("\n")[0]
            entry |= {"message": message[:300].encode(errors="replace").decode(), "line": lines[-1] if lines else None}
        test = getattr(test, "test_case", test)
        # A fixture's result has a placeholder for a test, such as `setUpClass (module.Class)`.
        is_fixture = not isinstance(test, unittest.TestCase)
        for case in cases:
            in_fixture = is_fixture and (
                "Module" in str(test).split()[0] or f".{type(case).__qualname__})" in str(test)
            )
            if (case is test or in_fixture) and results.get(id(case), {}).get("result") != "failed":
                results[id(case)] = entry

    class Result(unittest.TestResult):
        def addSuccess(self, test: Any) -> None:  # noqa: N802
            record(test, "unfinished" if skips_its_body(test) else "passed")

        def addExpectedFailure(self, test: Any, _error: Any) -> None:  # noqa: N802
            record(test, "passed")

        def addSkip(self, test: Any, _reason: str) -> None:  # noqa: N802
            record(test, "skipped")

        def addUnexpectedSuccess(self, test: Any) -> None:  # noqa: N802
            record(test, "failed")

        def addFailure(self, test: Any, error: Any) -> None:  # noqa: N802
            record(test, "failed", error)

        def addError(self, test: Any, error: Any) -> None:  # noqa: N802
            record(test, "failed", error)

        def addSubTest(self, test: Any, _subtest: Any, error: Any) -> None:  # noqa: N802
            if error:
                record(test, "failed", error)

    unittest.TestSuite(cases).run(Result())
    return [results.get(id(case), {"result": "unfinished"}) for case in cases]


def create_runtime(create_checked: Callable[[Load, str], Runtime], load: Load, filename: str) -> Runtime:
    """Wraps the runtime that `create_checked` returns. The file is loaded once, for the check and for its cases."""
    loader = Loader(load, filename)
    variables = loader.run()
    if any(it is UNDEFINED for it in variables.values()):
        error = {"code": "missing_module", "message": f"{loader.missing_module}.py", "line": None}
        return lambda _line: json.dumps({"error": error})
    checked = create_checked(lambda _: variables, filename)
    cases: list[Any] = []

    def reply(line: str) -> str:
        if not line.startswith('{"unit_tests"'):
            return checked(line)
        if json.loads(line)["unit_tests"] == "run":
            return json.dumps(run_cases(cases, filename))
        cases[:] = find_cases(variables)
        home = variables["Demo"].__module__
        is_own = home == variables["__name__"]
        file = None if is_own else getattr(sys.modules.get(home), "__file__", None) or home
        module = loader.module or (None if is_own else home)
        # The other tests get no result, so they stay unfinished.
        names = [*map(name_of, cases), *(find_other_tests(variables, cases) if module else [])]
        return json.dumps({"demo_module": module, "demo_file": file, "names": names})

    return reply
