"""Varies the order of the sets in a learner's code, as it varies between Python processes.

A check runs in one process with one hash seed, where code that relies on that order could pass by chance. A host
compiles the code with `compile_source`, runs it with `GLOBALS`, and wraps its runtime in `vary`.
"""

import ast
import json
from abc import ABCMeta
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache
from types import CodeType
from typing import Any

# Seeds below this are the two messages' first deliveries. Their orders are exact opposites, so every pair is swapped.
FIRST_ROTATED_SEED = 6
CONVERT = "__dlq_set__"
SET_OPERATORS = (ast.BitOr, ast.BitAnd, ast.BitXor, ast.Sub)
# Syntax that is not evaluated as an ordinary expression.
SKIPPED_FIELDS = ("annotation", "returns", "pattern")

current_request = "{}"


def vary(answer: Callable[[str], str]) -> Callable[[str], str]:
    """Gives each delivery of a handler, and each call of a state machine, its own order."""

    def answer_in_order(line: str) -> str:
        global current_request
        current_request = line
        return answer(line)

    return answer_in_order


@lru_cache(maxsize=1)
def seed_of(line: str) -> int:
    request = json.loads(line)
    return int(request.get("seed", request.get("id", 1)))


def in_order(members: Iterable[object]) -> list[object]:
    """Does not use hashes, which differ between the page's 32-bit Python and a native one."""
    seed = seed_of(current_request)
    ordered = sorted(members, key=repr, reverse=seed % 2 == 0)
    # Reversing alone would leave the middle member in its place.
    start = seed // FIRST_ROTATED_SEED % len(ordered) if ordered[2:] else 0
    return ordered[start:] + ordered[:start]


def convert(value: Any) -> Any:
    """Takes the result of an expression that may have created a built-in set."""
    stand_in = STAND_INS.get(type(value))
    return stand_in(value) if stand_in else value


class StandIn(ABCMeta):
    """Accepts the built-in sets that a library or the checker creates."""

    def __instancecheck__(cls, instance: object) -> bool:
        return STAND_INS.get(type(instance)) is cls or type.__instancecheck__(cls, instance)


def stand_in_for(base: Any) -> Any:
    def iterate(self: Any) -> Iterator[object]:
        size = len(self)
        for member in in_order(base.__iter__(self)):
            yield member
            if len(self) != size:
                raise RuntimeError("Set changed size during iteration")

    def describe(self: Any) -> str:
        members = "{" + ", ".join(map(repr, self)) + "}" if self else ""
        return members if members and base is set else f"{base.__name__}({members})"

    def pop(self: Any) -> object:
        for member in self:
            self.remove(member)
            return member
        return base.pop(self)

    def converting(method: Callable[..., object]) -> Callable[..., object]:
        return lambda *arguments: convert(method(*arguments))

    creators = ["copy", "union", "intersection", "difference", "symmetric_difference"]
    creators += ["__or__", "__and__", "__sub__", "__xor__"]
    methods = {name: converting(getattr(base, name)) for name in creators}
    methods |= {"__iter__": iterate, "__repr__": describe} | ({"pop": pop} if base is set else {})
    # `pickle` finds a class by its module and qualified name.
    names = {"__module__": __name__, "__qualname__": base.__name__.title(), "__slots__": ()}
    return StandIn(base.__name__, (base,), {**methods, **names})


Set, Frozenset = stand_in_for(set), stand_in_for(frozenset)
STAND_INS: dict[type, Any] = {set: Set, frozenset: Frozenset}
GLOBALS = {"set": Set, "frozenset": Frozenset, CONVERT: convert}


def converted(node: object) -> object:
    # An operator also creates a set from the keys or items of a dictionary.
    if isinstance(node, ast.Set | ast.SetComp) or (isinstance(node, ast.BinOp) and isinstance(node.op, SET_OPERATORS)):
        name = ast.copy_location(ast.Name(CONVERT, ast.Load()), node)
        return ast.copy_location(ast.Call(name, [node], []), node)
    return node


def compile_source(source: str | bytes, filename: str) -> CodeType:
    """Compiles a module whose expressions create the sets above. Every line keeps its number."""
    tree = ast.parse(source, filename)
    nodes: list[ast.AST] = [tree]
    for node in nodes:
        for field, value in ast.iter_fields(node):
            if field in SKIPPED_FIELDS:
                continue
            is_list = isinstance(value, list)
            nodes.extend(child for child in (value if is_list else [value]) if isinstance(child, ast.AST))
            # A comparison such as `state in {...}` cannot see the order, and is too common to slow down.
            if not isinstance(node, ast.Compare):
                setattr(node, field, [converted(child) for child in value] if is_list else converted(value))
    return compile(tree, filename, "exec", dont_inherit=True)
