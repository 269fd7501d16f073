"""Connects the handler runtime to standard input and output. A JSON string starts a check of that source."""

import io
import json
import sys
from importlib import import_module
from pathlib import Path
from types import ModuleType

FILENAME = "learner"
RUNTIME = Path(__file__).parents[2] / "runtime"
sys.path.append(str(RUNTIME.parent))
create_runtime = import_module("runtime.handler").create_runtime
import_module("runtime.sql")
set_order = sys.modules["set_order"] = ModuleType("set_order")
exec((RUNTIME / "set_order.py").read_bytes(), vars(set_order))


class Stop(BaseException):
    """What a host raises to end a loop. The code under test raises it in the host's place."""


def start(source):
    code = set_order.compile_source(source, FILENAME)

    def load(variables):
        module = sys.modules[FILENAME] = ModuleType(FILENAME)
        vars(module).update(variables, **set_order.GLOBALS, Stop=Stop)
        exec(code, vars(module))
        return vars(module)

    return set_order.vary(create_runtime(load, FILENAME))


for line in sys.stdin:
    if line.startswith('"'):
        runtime = start(json.loads(line))
        continue
    sys.stdout = sys.stderr = io.StringIO()
    try:
        reply = runtime(line)
    except Stop:
        problem = {"kind": "exception", "message": "stopped by the host"}
        reply = json.dumps({"calls": [], "pending": [], "lines": [], "problem": problem})
    finally:
        sys.stdout, sys.stderr = sys.__stdout__, sys.__stderr__
    print(reply, flush=True)
