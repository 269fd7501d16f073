"""Compares `dlq-lab check` with the independent judges, on correct solutions and on their mutants."""

import argparse
import json
import random
import signal
import subprocess
import sys
import tempfile
import types
from dataclasses import dataclass
from pathlib import Path

import handler_judge
import lifecycle_judge
import mutate

HERE = Path(__file__).resolve().parent
EXERCISES = HERE.parents[2] / "crates/tools/codecheck/exercises"
LANGUAGES = {"python": [".py"], "javascript": [".js", ".mjs", ".cjs"]}
KINDS = ["state-machine", "handlers"]
RUNS = {"state-machine": 40, "handlers": 150}
# Code that is known to be wrong gets this many times more runs, since some of it fails rarely.
PATIENCE = 50
ENDLESS_LOOP_SECONDS = 2


@dataclass
class Program:
    """A source file, or a mutant of it. The file's name starts with its task."""

    path: Path
    source: str
    operator: str = ""
    # The number of the first run that the judge rejects, and why.
    rejection: tuple[int, str] | None = None

    @property
    def task(self):
        return self.path.name.split(".")[0]


def read(paths, language, kind):
    programs = [Program(path, path.read_text("utf-8")) for path in sorted(paths) if path.suffix in LANGUAGES[language]]
    return [program for program in programs if (program.task == "state-machine") == (kind == "state-machine")]


def javascript(command, programs, **arguments):
    requests = json.dumps([{"task": program.task, "source": program.source, **arguments} for program in programs])
    return json.loads(subprocess.check_output(["node", HERE / "javascript.mjs", command], input=requests.encode()))


def judge_python(program, seeds):
    def stop(*_):
        raise RuntimeError("endless loop")

    judge = lifecycle_judge if program.task == "state-machine" else handler_judge
    module = sys.modules["learner"] = types.ModuleType("learner")
    module.IdempotencyError = handler_judge.IdempotencyError
    signal.signal(signal.SIGVTALRM, stop)
    run = 0
    try:
        exec(compile(program.source, program.path.name, "exec"), vars(module))
        for run, seed in enumerate(seeds, 1):
            signal.setitimer(signal.ITIMER_VIRTUAL, ENDLESS_LOOP_SECONDS)
            if reason := judge.judge_run(module, program.task, seed):
                return run, reason
    except Exception as error:
        return run, f"bug: {error!r}"
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
    return None


def judge(programs, language, seeds):
    if language == "python":
        rejections = [judge_python(program, seeds) for program in programs]
    else:
        rejections = javascript("judge", programs, seeds=seeds)
    for program, rejection in zip(programs, rejections, strict=True):
        program.rejection = rejection


def mutants_of(programs, language, count, seed):
    if language == "python":
        lists = [mutate.mutants(program.source, count, seed) for program in programs]
    else:
        lists = javascript("mutate", programs, count=count, seed=seed)
    return [Program(p.path, **mutant) for p, mutants in zip(programs, lists, strict=True) for mutant in mutants]


def check(program, cli):
    """The checker's JSON report."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, program.task + program.path.suffix)
        comment = "#" if path.suffix == ".py" else "//"
        path.write_text(f"{comment} dlq-lab task: {program.task}\n{program.source}", "utf-8")
        result = subprocess.run([cli, "check", "--json", "--timeout", "60", path], capture_output=True, check=False)
    if not result.stdout:
        sys.exit(f"{program.path.name}: the checker printed no report\n{result.stderr.decode()}")
    return json.loads(result.stdout)


def report(program, problem, folder):
    print(f"{program.path.name} {program.operator}: {problem}", file=sys.stderr, flush=True)
    if not folder:
        print(program.source, file=sys.stderr)
        return
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f"{program.path.stem}-{len(list(folder.iterdir()))}{program.path.suffix}"
    path.write_text(f"{'#' if path.suffix == '.py' else '//'} {problem}\n{program.source}", "utf-8")


def compare(language, kind, options):
    """Prints a row of counts, and returns the number of disagreements."""
    rng = random.Random(f"{options.seed} {language} {kind}")
    seeds = [rng.getrandbits(31) for _ in range(RUNS[kind] * PATIENCE)]

    def sample(programs, count):
        programs = [program for program in programs if options.task in (None, program.task)]
        return programs if count is None else rng.sample(programs, min(count, len(programs)))

    correct = read([*HERE.glob("correct/*"), *EXERCISES.glob("*.solution.*")], language, kind)
    correct = sample(correct, options.solutions)
    wrong = sample(read([*HERE.glob("wrong/*"), *EXERCISES.glob("*.starter.*")], language, kind), options.wrong)
    mutants = mutants_of(correct, language, options.mutants, options.seed)
    judge([*correct, *mutants], language, seeds[: RUNS[kind]])
    beyond_bounds = sample(read(HERE.glob("beyond-bounds/*"), language, kind), options.wrong)
    judge([*wrong, *beyond_bounds], language, seeds)

    # A check costs far more than a judgment, so it goes to the mutants that the judge needed the most runs to reject.
    rejected = [mutant for mutant in mutants if mutant.rejection]
    rejected.sort(key=lambda mutant: (mutant.rejection[1].startswith("bug"), -mutant.rejection[0]))
    checked = rejected[: options.checks if kind == "handlers" else options.state_machine_checks]

    def disagrees(program, is_correct):
        if is_correct == bool(program.rejection):
            problem = f"The judge is wrong about this input: {program.rejection or 'no rejection'}"
        elif ((result := check(program, options.cli))["verdict"] == "passes") == is_correct:
            return False
        elif is_correct:
            problem = f"Passes the judge, but the checker says {result['verdict']}: {json.dumps(result.get('error'))}"
        else:
            problem = f"Passes the checker, but the judge rejects it: {program.rejection[1]}"
        report(program, problem, options.save)
        return True

    failed = sum(disagrees(program, True) for program in correct)
    known = sum(disagrees(program, False) for program in wrong)
    missed = sum(disagrees(program, False) for program in checked)
    accepted = [mutant for mutant in mutants if options.accepted and not mutant.rejection]
    stricter = sum(disagrees(program, True) for program in accepted)
    outdated = [p for p in beyond_bounds if not p.rejection or check(p, options.cli)["verdict"] != "passes"]
    for program in outdated:
        report(program, "No longer shows a bound of the checker", options.save)
    counts = [len(correct), failed, len(wrong), known, len(mutants), len(rejected), len(checked), missed]
    print(language, kind, *counts, stricter if options.accepted else "-", sep=" | ", flush=True)
    return failed + known + missed + stricter + len(outdated)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cli", help="the dlq-lab executable")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--language", choices=LANGUAGES)
    parser.add_argument("--kind", choices=KINDS)
    parser.add_argument("--task", help="only this exercise")
    parser.add_argument("--accepted", action="store_true", help="also check the mutants that the judge accepts")
    parser.add_argument("--save", type=Path, help="a folder for the programs on which judge and checker disagree")
    limits = parser.add_argument_group("limits for each language and kind")
    limits.add_argument("--solutions", type=int, help="correct solutions (default: all)")
    limits.add_argument("--wrong", type=int, help="known wrong solutions (default: all)")
    limits.add_argument("--mutants", type=int, default=20, help="mutants of each solution to judge")
    limits.add_argument("--checks", type=int, default=60, help="rejected handlers to check")
    limits.add_argument("--state-machine-checks", type=int, default=10, help="rejected state machines to check")
    options = parser.parse_args()
    print("language | kind | correct | failed | wrong | passed | mutants | rejected | checked | missed | stricter")
    groups = [(language, kind) for kind in KINDS for language in LANGUAGES]
    groups = [group for group in groups if options.language in (None, group[0]) and options.kind in (None, group[1])]
    return 1 if sum(compare(*group, options) for group in groups) else 0


if __name__ == "__main__":
    sys.exit(main())
