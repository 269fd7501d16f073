"""Gives each worker of a handler check its own copy of the learner's other files.

An import can be slow, so a worker imports each file once. When the worker restarts, the variables of those modules go
back to what they held after the import. Installed packages are never reloaded.
"""

import os
import sys
from ast import literal_eval
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, suppress
from functools import cache
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from itertools import count
from pathlib import Path
from random import Random
from types import CellType, FunctionType, MemberDescriptorType, MethodType, ModuleType
from typing import Any

# A restart must stay quick, so a larger collection is taken for a constant, and so is all beyond this many objects.
MAX_ITEMS = 1_000
MAX_OBJECTS = 5_000

COLLECTIONS = (dict, list, set, deque, bytearray)
INTERPRETERS_NAMES = frozenset(["__builtins__", "__loader__", "__spec__"])
CACHED_FUNCTION = type(cache(len))


class Saved:
    """What one object holds, without a copy of the objects that it refers to."""

    def __init__(self, target: Any) -> None:
        self.target = target
        self.contents = contents_of(target)
        self.random_state = target.getstate() if type(target) is Random else None
        # A counter cannot be set back, so a new one takes its place.
        self.counters = {key: repr(value) for key, value in self.contents.items() if type(value) is count}

    def is_current(self) -> bool:
        now = contents_of(self.target)
        return now.keys() == self.contents.keys() and all(now[key] is it for key, it in self.contents.items())

    def restore(self) -> None:
        if isinstance(self.target, CACHED_FUNCTION):
            self.target.cache_clear()
        if self.random_state:
            self.target.setstate(self.random_state)
        for key, text in self.counters.items():
            self.contents[key] = count(*literal_eval(f"[{text.removeprefix('count(').removesuffix(')')}]"))
        if not self.is_current():
            set_contents(self.target, self.contents)


def contents_of(target: Any) -> dict[Any, object]:
    """The items of a collection, or the attributes that an object keeps outside an ordinary `__dict__`."""
    if isinstance(target, dict):
        return dict(target)
    if isinstance(target, COLLECTIONS):
        return dict(enumerate(target))
    if isinstance(target, type):
        return dict(vars(target))
    names = ["cell_contents"] if isinstance(target, CellType) else []
    for base in type(target).__mro__:
        if "__slots__" in vars(base):
            names += [name for name, slot in vars(base).items() if isinstance(slot, MemberDescriptorType)]
    attributes = {}
    for name in names:
        with suppress(AttributeError, ValueError):
            attributes[name] = object.__getattribute__(target, name)
    return attributes


def set_contents(target: Any, contents: dict[Any, Any]) -> None:
    if isinstance(target, dict):
        target.clear()
        target.update(contents)
    elif isinstance(target, set):
        target.clear()
        target.update(contents.values())
    elif isinstance(target, list | deque | bytearray):
        target.clear()
        target.extend(contents.values())
    else:
        # The base class's own methods also change a frozen object.
        base: Any = type if isinstance(target, type) else object
        current = contents_of(target)
        for name in current.keys() - contents.keys():
            base.__delattr__(target, name)
        for name, value in contents.items():
            if name not in current or current[name] is not value:
                base.__setattr__(target, name, value)


def parts_of(state: Saved) -> Iterator[object]:
    """The objects that another refers to, apart from the interpreter's own, such as `__builtins__`."""
    target = state.target
    yield from (value for key, value in state.contents.items() if key not in INTERPRETERS_NAMES)
    yield type(target)
    if isinstance(target, FunctionType):
        yield from (target.__closure__, target.__defaults__, target.__kwdefaults__)
    elif isinstance(target, MethodType):
        yield from (target.__self__, target.__func__)
    elif isinstance(target, staticmethod | classmethod):
        yield target.__func__
    elif isinstance(target, tuple):
        yield from target
    if not isinstance(target, type):
        with suppress(TypeError):
            yield vars(target)


def save(names: set[str], shared: set[int]) -> dict[int, Saved]:
    """Everything that these modules hold, by `id`, without the objects whose `id` is in `shared`."""
    saved: dict[int, Saved] = {}
    queue: deque[object] = deque(sys.modules[name] for name in sorted(names) if name in sys.modules)
    while queue and len(saved) < MAX_OBJECTS:
        target = queue.popleft()
        if id(target) not in saved and id(target) not in shared and has_own_state(target, names):
            saved[id(target)] = Saved(target)
            queue.extend(parts_of(saved[id(target)]))
    return saved


def has_own_state(target: object, names: set[str]) -> bool:
    if isinstance(target, type):
        return target.__module__ in names
    if isinstance(target, (*COLLECTIONS, tuple)):
        return len(target) <= MAX_ITEMS
    # A logger belongs to the whole process.
    return not isinstance(target, str | bytes | int | float | None) and type(target).__module__ != "logging"


class Worker:
    """The modules of one simulated process."""

    def __init__(self) -> None:
        self.modules: dict[str, ModuleType] = {}
        self.imported: dict[int, Saved] = {}


class Neighbors:
    """An import finder that takes over the learner's files."""

    def __init__(self, directory: str, main: str, importing: Callable[[str], AbstractContextManager[None]]) -> None:
        """`main` is the checked module, which is in `directory`. `importing` wraps the run of each other file."""
        self.main = main
        self.importing = importing
        own = [directory, *os.environ.get("PYTHONPATH", "").split(os.pathsep)]
        self.installed = {Path(entry).resolve() for entry in sys.path} - {Path(entry).resolve() for entry in own}
        self.names: set[str] = set()
        self.workers: dict[tuple[int, bool], Worker] = {}
        self.current = Worker()
        sys.meta_path.insert(sys.meta_path.index(PathFinder), self)

    def switch(self, number: int, *, is_long_lived: bool, restarts: bool) -> None:
        """Puts a worker's modules in `sys.modules`."""
        self.current.modules = {name: sys.modules.pop(name) for name in self.names if name in sys.modules}
        self.current = self.workers.setdefault((number, is_long_lived), Worker())
        modules = self.current.modules
        sys.modules.update(modules)
        if not restarts:
            return
        for state in self.current.imported.values():
            state.restore()
        # A package gets its submodule only after that was saved.
        for name, module in modules.items():
            package, _, member = name.rpartition(".")
            if package in modules:
                vars(modules[package]).setdefault(member, module)

    def find_spec(self, name: str, path: Sequence[str] | None, _target: object = None, /) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path)
        if spec is None or not self.is_learners(spec):
            return spec
        self.names.add(name)
        if spec.origin:
            spec.loader = Loader(name, spec.origin, self)
        return spec

    def is_learners(self, spec: ModuleSpec) -> bool:
        if spec.origin and not isinstance(spec.loader, SourceFileLoader):
            return False
        if "." in spec.name:
            return spec.name.partition(".")[0] in self.names
        locations = spec.submodule_search_locations or [spec.origin or ""]
        return not any(self.is_installed(Path(location)) for location in locations)

    def is_installed(self, location: Path) -> bool:
        folder = location.parent.resolve()
        if folder in self.installed or folder.name in ("site-packages", "dist-packages"):
            return True
        return location.name in installed_by_pip(folder)

    def run_file(self, name: str, run: Callable[[], None]) -> None:
        """Saves what the import creates or changes, but not what the handler had changed before it."""
        before = save(self.names - {name}, self.shared_objects())
        with self.importing(name):
            run()
        for key, state in save(self.names, self.shared_objects()).items():
            if key not in before or not before[key].is_current():
                self.current.imported[key] = state

    def shared_objects(self) -> set[int]:
        """The `id` of every installed module and its variables."""
        installed = [it for name, it in list(sys.modules.items()) if name not in self.names and name != self.main]
        return {id(value) for module in installed for value in (module, *getattr(module, "__dict__", {}).values())}


class Loader(SourceFileLoader):
    def __init__(self, name: str, path: str, neighbors: Neighbors) -> None:
        super().__init__(name, path)
        self.neighbors = neighbors

    def exec_module(self, module: ModuleType) -> None:
        self.neighbors.run_file(self.name, lambda: SourceFileLoader.exec_module(self, module))


def installed_by_pip(folder: Path) -> Iterator[str]:
    """The names that `pip install --target` has put beside the learner's files."""
    for record in folder.glob("*.dist-info/RECORD"):
        for line in record.read_text(encoding="utf-8", errors="replace").splitlines():
            yield line.replace(",", "/").partition("/")[0]
