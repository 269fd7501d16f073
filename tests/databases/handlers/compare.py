"""Compares `dlq-lab check` with the judge, on the correct handlers, the wrong ones and the correct ones' mutants."""

import argparse
import ast
import asyncio
import difflib
import json
import random
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from judge import Ruling, judge
from mutants import mutants

HERE = Path(__file__).resolve().parent
EXERCISES = HERE.parents[2] / "crates/tools/codecheck/exercises"


@dataclass
class Case:
    """A handler, or a mutant of it."""

    path: Path
    source: str
    operator: str = ""
    ruling: Ruling | None = None
    report: dict | None = None

    def run(self, arguments):
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "credit" + self.path.suffix)
            file.write_text(self.source, "utf-8")
            self.ruling = asyncio.run(judge(file, arguments.socket_folder))
            command = [arguments.checker, "check", "--json", "--task=inbox-sql", "--timeout=60", file]
            self.report = json.loads(subprocess.run(command, capture_output=True, check=False).stdout)

    @property
    def passes(self):
        return self.report["verdict"] == "passes"

    @property
    def lacks_note(self):
        return self.passes and self.ruling.left_transaction and "left_transaction" not in self.report["bounds"]

    def describe(self):
        runs, error = self.report["counterexamples"], self.report["error"]
        found = [runs[0]["violation"], runs[0].get("cause"), *runs[0]["faults"]] if runs else [error and error["code"]]
        verdict = " ".join(filter(None, [self.report["verdict"], *found]))
        versions = [self.path.read_text("utf-8"), self.source]
        if self.path.suffix == ".py":
            versions = [ast.unparse(ast.parse(it)) for it in versions]
        changes = [line for line in difflib.ndiff(*(it.splitlines() for it in versions)) if line[0] in "+-"]
        heading = f"{self.path.name} {self.operator}: checker: {verdict}; judge: {self.ruling.harm or 'right'}"
        return "\n    ".join([heading, *(line for line in changes if line[1:].strip())])


def read(paths):
    return [Case(path, path.read_text("utf-8")) for path in sorted(paths)]


def listing(title, cases):
    return [f"{title}: {len(cases)}", *(f"  {case.describe()}" for case in cases)]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checker", help="the dlq-lab program")
    parser.add_argument("socket_folder", help="of a PostgreSQL server with the role lab")
    parser.add_argument("extension", choices=["py", "js"])
    parser.add_argument("mutants", help="the size of a sample, or `all`")
    arguments = parser.parse_args()

    pattern = f"*.{arguments.extension}"
    correct = read([*HERE.glob(f"correct/{pattern}"), EXERCISES / f"inbox-sql.solution.{arguments.extension}"])
    wrong = read([*HERE.glob(f"wrong/{pattern}"), EXERCISES / f"inbox-sql.starter.{arguments.extension}"])
    changed = [Case(case.path, source, operator) for case in correct for operator, source in mutants(case.path)]
    if arguments.mutants != "all":
        changed = random.Random(0).sample(changed, int(arguments.mutants))
    for case in correct + wrong + changed:
        case.run(arguments)

    faults = {
        "Correct handlers that do not pass both": [it for it in correct if it.ruling.harm or not it.passes],
        "Wrong handlers that the judge accepts": [it for it in wrong if not it.ruling.harm],
        "Wrong handlers and mutants that pass": [it for it in wrong + changed if it.ruling.harm and it.passes],
        "Passes that lack the note on a transaction": [it for it in correct + changed if it.lacks_note],
    }
    operators = Counter(it.operator for it in changed)
    outcomes = Counter(("wrong" if it.ruling.harm else "right", it.report["verdict"]) for it in changed)
    lines = [
        f"{pattern}: {len(correct)} correct handlers, {len(wrong)} wrong, {len(changed)} mutants {dict(operators)}",
        *(f"  {count:4}  judge: {ruling}; checker: {verdict}" for (ruling, verdict), count in sorted(outcomes.items())),
        *listing("Mutants that only the checker fails", [it for it in changed if not it.ruling.harm and not it.passes]),
        *(line for title, cases in faults.items() for line in listing(title, cases)),
    ]
    print("\n".join(lines))
    sys.exit(any(faults.values()))


if __name__ == "__main__":
    main()
