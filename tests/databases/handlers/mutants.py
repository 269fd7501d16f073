"""Generates a handler's mutants: each deleted statement, each changed indent, and the other judges' changes."""

import ast
import json
import runpy
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
INDENT = "    "

other_mutants = runpy.run_path(HERE.parents[1] / "code/judge/mutate.py")["mutants"]


def structural_mutants(source):
    lines = source.splitlines(keepends=True)
    for node in ast.walk(ast.parse(source)):
        if not isinstance(node, ast.stmt | ast.ExceptHandler):
            continue
        before, own, after = (
            lines[: node.lineno - 1],
            lines[node.lineno - 1 : node.end_lineno],
            lines[node.end_lineno :],
        )
        replacement = [" " * node.col_offset + "pass\n"] if isinstance(node, ast.stmt) else []
        yield "delete", before + replacement + after
        # The first line alone, the whole statement, and the statement with the rest of its block.
        rest = next(
            (it for it, line in enumerate(after) if line.strip() and line[: node.col_offset].strip()), len(after)
        )
        for count in (1, len(own), len(own) + rest):
            shifted, others = (own + after)[:count], (own + after)[count:]
            yield "indent", before + [INDENT + line for line in shifted] + others
            yield "indent", before + [line.removeprefix(INDENT) for line in shifted] + others


def python_mutants(source):
    structural = [{"operator": operator, "source": "".join(lines)} for operator, lines in structural_mutants(source)]
    for mutant in structural + other_mutants(source, None, 0):
        try:
            compile(mutant["source"], "mutant", "exec")
        except SyntaxError:
            continue
        yield mutant["operator"], mutant["source"], ast.dump(ast.parse(mutant["source"]))


def javascript_mutants(source):
    for mutant in json.loads(subprocess.check_output(["node", HERE / "mutants.js"], input=source.encode())):
        yield mutant["operator"], mutant["source"], "".join(mutant["source"].split())


def mutants(path):
    """The distinct mutants that parse, as (operator, source)."""
    source = path.read_text("utf-8")
    is_python = path.suffix == ".py"
    seen = {ast.dump(ast.parse(source)) if is_python else "".join(source.split())}
    for operator, mutant, identity in (python_mutants if is_python else javascript_mutants)(source):
        if identity not in seen:
            seen.add(identity)
            yield operator, mutant
