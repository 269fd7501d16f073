"""Generates Celery projects whose time limit is computed across packages, and runs each.

Argument: COUNT. Prints a JSON list with the files of each project, and the limit that Python computed.
"""

import importlib
import json
import random
import sys
import tempfile
from pathlib import Path
from types import ModuleType, SimpleNamespace

# Every package has a module of the same name, so that a wrongly resolved import has a wrong value.
MODULES = ["shared/limits", "shop/limits", "shop/jobs/limits", "shop/jobs/app"]
PACKAGES = ["shared", "shop", "shop/jobs"]

# Each assigns the variable {v} from the expressions {a} and {b}.
ASSIGNMENTS = [
    "{v} = {a}",
    "{v}: int = {a}",
    "{v} = _ = {a}",
    "_, {v} = {a}, {b}",
    "[{v}, *_] = {a}, {b}, 1",
    "{v} = {a}\n{v} += {b}",
    "{v} = {a}\n# {v} = 5\n'''\n{v} = {b}\n'''",
    "{v}, _ = {a}, {b}\n{v}, _ = _, {v}",
    "{v} = {a}\ndef unrelated():\n    {v} = 5\nunrelated()",
    "{v} = {a}\nclass Other:\n    {v} = 5",
    "{v} = {a}\n_ = [{v} for {v} in range(3)]",
    "class Limits:\n    value = {a}\n{v} = Limits.value",
    "table = {{'k': {a}, **dict(k={b})}}\n{v} = table['k']",
    "table = {{'k': {a}}}\ntable.update(k={b})\n{v} = table['k']",
    "def options(**rest):\n    return {{'k': {a}, **rest}}\n{v} = options(k={b})['k']",
]
# A reader cannot be expected to know the result of these, but must not get it wrong.
HARD_ASSIGNMENTS = [
    "{v} = {a}\nif len(__name__) % 2:\n    {v} = {b}",
    "{v} = {a}\nfor {v} in range(1, 4): pass",
    "{v} = {a}\nfor _ in range(3):\n    {v} += 1",
    "{v} = {a}\ntry:\n    int('x')\n    {v} = {b}\nexcept ValueError: pass",
    "{v} = {a}\ndef change():\n    global {v}\n    {v} = 77\nchange()",
    "{v} = {a}\ndef never_called():\n    global {v}\n    {v} = 77",
    "{v} = {a}\nstr({v} := {b})",
    "{v} = {a}\nmatch 9:\n    case {v}: pass",
    "{v} = {a}\ndef identity({v}):\n    return {v}\n{v} = identity({b})",
    "table = {{'k': {a}}}\nalias = table\nalias['k'] = {b}\n{v} = table['k']",
    "table = {{'k': {a}}}\ndef edit(it):\n    it['k'] = 77\nedit(table)\n{v} = table['k']",
    "table = {{'k': {a}}}\ntable.pop('k')\n{v} = table.get('k', {b})",
    "class Limits:\n    value = {a}\nLimits.value = {b}\n{v} = Limits.value",
]
OPERATIONS = [
    *("{} + {}", "{} * 2 + {}", "({}\n  + {})", "{} + \\\n  {}", "max({}, {})", "min({}, {})"),
    *("({} + {}) // 2", "{} % 7 + {}", "({} or {})", "int('30') + {} - -{}", "2 ** 3 + {} + {}"),
]


def expression(rng: random.Random, names: list[str], depth: int = 2) -> str:
    """A positive integer expression."""
    if depth and rng.random() < 0.4:
        return rng.choice(OPERATIONS).format(*(expression(rng, names, depth - 1) for _ in range(2)))
    if names and rng.random() < 0.7:
        return rng.choice(names)
    return rng.choice(["{}", "{:_}", "{:#x}"]).format(rng.randint(1, 5000))


def import_from(rng: random.Random, importer: str, module: str) -> tuple[str, str]:
    """An import of a module's TIMEOUT, and the expression that reads it."""
    package = module.removesuffix("/limits").replace("/", ".")
    packages = [package]
    if package.startswith("shop"):
        packages += ["." * (importer.count("/") - module.count("/") + 1)] * 2
    source = rng.choice(packages)
    path = source + ("limits" if source.endswith(".") else ".limits")
    return rng.choice(
        [
            (f"from {path} import TIMEOUT", "TIMEOUT"),
            (f"from {path} import (\n    TIMEOUT as BASE,  # import\n)", "BASE"),
            (f"from {path} import *", "TIMEOUT"),
            (f"from {source} import limits", "limits.TIMEOUT"),
            (f"from {source} import limits as other", "other.TIMEOUT"),
            (f"import {package}.limits", f"{package}.limits.TIMEOUT"),
            (f"import {package}.limits as other", "other.TIMEOUT"),
        ]
    )


def project(rng: random.Random) -> dict[str, str]:
    """The files of a project. Each module may import one before it."""
    files = {f"{it}/__init__.py": '"""A package."""\n' for it in PACKAGES}
    for index, module in enumerate(MODULES):
        line, name = import_from(rng, module, rng.choice(MODULES[:index])) if index else ("", "60")
        form = rng.choice(HARD_ASSIGNMENTS if rng.random() < 0.2 else ASSIGNMENTS)
        code = form.format(v="TIMEOUT", a=expression(rng, [name]), b=expression(rng, [name]))
        files[f"{module}.py"] = f"{line}\n{code}\n"
    files[f"{MODULES[-1]}.py"] += (
        "from celery import Celery\napp = Celery('shop')\napp.conf.task_time_limit = TIMEOUT\n"
    )
    return files


def run(files: dict[str, str], root: Path) -> object:
    """The time limit of a project's app."""
    for name, text in files.items():
        (root / name).write_text(text)
    loaded = set(sys.modules)
    limit = importlib.import_module(MODULES[-1].replace("/", ".")).app.conf.task_time_limit
    for name in set(sys.modules) - loaded:
        del sys.modules[name]
    return limit


def main() -> None:
    """Prints the cases."""
    sys.dont_write_bytecode = True
    sys.modules["celery"] = ModuleType("celery")
    vars(sys.modules["celery"])["Celery"] = lambda _: SimpleNamespace(conf=SimpleNamespace())
    projects = [project(random.Random(seed)) for seed in range(int(sys.argv[1]))]
    with tempfile.TemporaryDirectory() as root:
        for package in PACKAGES:
            Path(root, package).mkdir()
        sys.path.insert(0, root)
        json.dump([(files, run(files, Path(root))) for files in projects], sys.stdout)


if __name__ == "__main__":
    main()
