"""Outlines generated programs, and the files under some directories, with Python's own parser.

Arguments: COUNT [DIRECTORY...]. Prints each name, source and outline, separated by NUL.
"""

# A list literal would take a line for each item.
# ruff: noqa: SIM905

import ast
import random
import sys
import warnings
from collections.abc import Iterable, Iterator
from pathlib import Path

OPERATORS = dict(
    pair.split(":")
    for pair in (
        "Add:+,Sub:-,Mult:*,Div:/,FloorDiv://,Mod:%,Pow:**,MatMult:@,BitOr:|,BitXor:^,BitAnd:&,LShift:<<,"
        "RShift:>>,And:and,Or:or,Not:not,USub:-,UAdd:+,Invert:~,Eq:==,NotEq:!=,Lt:<,LtE:<=,Gt:>,GtE:>=,"
        "Is:is,IsNot:is not,In:in,NotIn:not in"
    ).split(",")
)
# The shared tree keeps only the position of a type.
TYPES = {"annotation", "returns", "type_params"}

# Each capital letter in angle brackets is replaced by one of its alternatives. The first three do not recurse.
GRAMMAR = {
    "N": ["a", "match", "größe", "type", "print_", "rb"],
    "L": r"""0 1_000 0x_fF 0o17 0b11 1. .5 1e3 2j None True ... '' "#" 'a\'\n\x41\101\u00e9\d' r'\'\n' b'\0'
        u"é" '''a'b''' f'{{{a}}}' f"{a!r:>{f(1)}}" f'{a=}' rf'\{a}' 'a'"b" 'a'f'{g()}'""".split(),
    "O": sorted(set(OPERATORS.values()) - {"not", "~"}),
    "T": ["<N>", "<N>.x", "<N>['k']", "<N>, <N>", "(<N>, [<N>, *<N>])"],
    "E": [
        *("<N>", "<L>", "<L>", "<E> <O> <E>", "<E> <O> <E>", "-<E>", "(not <E>)", "(<E>)", "(<E>,)"),
        *("<N>(<E>, k=<E>, **<N>)", "<N>.m(*<N>)(\n<E>,  # )\n)", "<N>[<E>]", "<N>[<E>:, ::<E>]"),
        *("[<E>, <E>]", "{<E>: <E>, **<N>}", "{<E>}", "(<E> if <N> else <E>)", "<E> \\\n  + <E>"),
        *("(<N> := <E>)", "(lambda x=<E>, *y: <E>)", "[<E> for <T> in <N>() if <N>]", "(await <N>())"),
        *("f(<E> for <N> in <N>)", "{<N>: <E> for <N> in <N>}", "(yield <E>)"),
    ],
    "S": [
        *("<T> = <E>", "<E>", "<N> += <E>; <N>: int = <E>", "<T> = <T> = <E>, <E>", "del <N>, <N>.x"),
        *("import a.b, c as d, e", "from ..a import (b as c,\n d,)", "from ... import *", "assert <E>, <E>"),
        *("if <E>:<B>\nelif <E>:<B>\nelse:<B>", "for <T> in <E>:<B>\nelse: pass", "while <E>:<B>"),
        *("try:<B>\nexcept (A, B) as e:<B>\nfinally:<B>", "with <E> as <N>, <E>:<B>", "raise <E> from <E>"),
        *("with (<E> as <N>, <E>,):<B>", "@<N>.d(<E>)\nasync def f(a, /, b: T = <E>, *, c, **d) -> T:<B>"),
        *("class C(<N>, metaclass=<N>()):<B>", "return <E>", "<N>.x: int = <E>"),
        "match <N>:\n case {'k': [x, *y], **z} | P(k=x.y) as w if <E>: <N> = <E>\n case _: pass",
    ],
}


def expand(template: str, rng: random.Random, depth: int) -> str:
    """Replaces the placeholders of a template at random."""
    at = next((i for i in range(len(template) - 2) if template[i : i + 3 : 2] == "<>"), None)
    if at is None:
        return template
    if template[at + 1] == "B":
        lines = "\n" + expand("<S>\n\n# note\n<S>", rng, depth - 1)
        text = lines.replace("\n", "\n" + " " * rng.randint(1, 4))
    else:
        choices = GRAMMAR[template[at + 1]]
        text = expand(rng.choice(choices if depth > 0 else choices[:3]), rng, depth - 1)
    return template[:at] + text + expand(template[at + 3 :], rng, depth)


def group(head: str, parts: Iterable[str]) -> str:
    """An S-expression."""
    return f"({' '.join([head, *parts])})"


def operator(node: ast.AST) -> str:
    """An operator as it is written."""
    return OPERATORS[type(node).__name__]


def constant(value: object) -> str:
    """A literal. A string is in hexadecimal, so that it needs no quoting."""
    if isinstance(value, str):
        return "'" + value.encode(errors="surrogatepass").hex()
    if isinstance(value, float):
        return "float"
    return str(value) if value is None or isinstance(value, int) else "?"


def show(node: ast.AST | None) -> str:
    """An expression, with `?` for what the shared tree has no node for."""
    match node:
        case ast.Constant(value):
            return constant(value)
        case ast.Name(name):
            return name
        case ast.JoinedStr(values):
            parts = [it for it in map(show, values) if it != "'"]
            if "?" in parts:
                return "?"
            is_plain = all(isinstance(it, ast.Constant) for it in values)
            return ("".join(parts) or "'") if is_plain else group("f", parts)
        case ast.FormattedValue(value, -1, None) | ast.Await(value):
            return show(value)
        case ast.Attribute(value, name):
            return group(".", [show(value), name])
        case ast.Subscript(value, index):
            return group("[]", [show(value), show(index)])
        case ast.Call(callee, listed, named):
            ordered = sorted([*listed, *named], key=lambda it: (it.lineno, it.col_offset))
            return group("call", map(show, [callee, *ordered]))
        case ast.keyword(None, value) | ast.Starred(value):
            return group("*", [show(value)])
        case ast.keyword(name, value):
            return f"{constant(name)}:{show(value)}"
        case ast.List(items) | ast.Tuple(items) | ast.Set(items):
            return group("list", map(show, items))
        case ast.Dict(keys, values):
            pairs = zip(keys, map(show, values), strict=True)
            return group("map", (f"{show(key)}:{it}" if key else group("*", [it]) for key, it in pairs))
        case ast.UnaryOp(op, operand):
            return group(operator(op), [show(operand)])
        case ast.BinOp(left, op, right) | ast.Compare(left, [op], [right]):
            return group(operator(op), [show(left), show(right)])
        case ast.BoolOp(op, [*rest, last]):
            first = show(ast.BoolOp(op, rest) if len(rest) > 1 else rest[0])
            return group(operator(op), [first, show(last)])
        case ast.IfExp(test, then, otherwise):
            return group("if", map(show, [test, then, otherwise]))
        case ast.NamedExpr(target, value):
            return group(":=", [show(target), show(value)])
    return "?"


def facts(node: ast.AST) -> Iterator[str]:
    """What one node assigns, calls or imports."""
    match node:
        case ast.Call() | ast.NamedExpr():
            yield show(node)
        case ast.Assign(targets, value):
            text = show(value)
            for target in reversed(targets):
                text = group("=", [show(target), text])
                yield text
        case ast.AugAssign(target, op, value):
            yield group(operator(op) + "=", [show(target), show(value)])
        case ast.AnnAssign(target, _, value) if value:
            yield group("=", [show(target), show(value)])
        case ast.For(target) | ast.AsyncFor(target) | ast.comprehension(target):
            yield group("=", [show(target), "?"])
        case ast.withitem(_, alias) if alias:
            yield group("=", [show(alias), "?"])
        case ast.ExceptHandler(_, name) | ast.MatchAs(_, name) | ast.MatchStar(name) | ast.MatchMapping(rest=name):
            if name:
                yield group("=", [name, "?"])
        case ast.Import(names):
            yield from (group("import", [it.name, "-", it.asname or it.name]) for it in names)
        case ast.ImportFrom(module, names, level):
            path = "." * level + (module or "")
            yield from (group("import", [path, it.name, it.asname or it.name]) for it in names)
        case _ if type(node).__name__ == "TypeAlias":
            yield group("=", [show(vars(node)["name"]), "?"])


def outline(node: ast.AST, scope: str) -> Iterator[str]:
    """The facts of a tree, each after the functions and classes around it."""
    if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef):
        scope += f"{node.name}/"
    yield from (scope + it for it in facts(node))
    for field, value in ast.iter_fields(node):
        for child in value if isinstance(value, list) else [value]:
            if isinstance(child, ast.AST) and field not in TYPES:
                yield from outline(child, scope)


def main() -> None:
    """Prints the records. A file that this version of Python refuses is left out."""
    warnings.simplefilter("ignore")
    sources = []
    for seed in range(int(sys.argv[1])):
        rng = random.Random(seed)
        text = expand("<S>\n<S>\n<S>", rng, 4).replace("\n", rng.choice(["\n", "\r\n"]))
        sources.append((f"seed {seed}", text.encode()))
    paths = (path for root in sys.argv[2:] for path in sorted(Path(root).rglob("*.py")))
    sources += [(str(it), it.read_bytes()) for it in paths if it.is_file()]
    for name, source in sources:
        try:
            record = [name, source.decode(), "\n".join(outline(ast.parse(source), ""))]
        except (SyntaxError, ValueError, RecursionError):
            continue
        sys.stdout.buffer.write("\0".join([*record, ""]).encode())


if __name__ == "__main__":
    main()
