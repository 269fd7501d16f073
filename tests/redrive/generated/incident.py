# An operator who works through a generated incident with the CLI and its script, as the runbook says.

import json
import re
import subprocess
import tempfile
from collections import Counter
from contextlib import ExitStack, nullcontext
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from pathlib import Path

from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, precondition, rule

from generated.judge import Event, Judge
from generated.rabbitmq_world import RabbitWorld, topologies
from generated.sqs_world import Account, SqsWorld, accounts
from operator_shell import Shell
from proxy import Proxy

MAX_ROUNDS = 25
STATEMENTS = ["dead", "approved", "fixed", "schema-supported", "effect-known", "unedited"]
AUTHOR = ["--who", "on-call"]

mostly = st.sampled_from([True, True, False])
events = st.builds(
    Event,
    # `fail` numbers the operations.
    operation=st.sampled_from([0, 0, None]),
    queues=st.frozensets(st.integers(0, 2), min_size=1),
    copies=st.sampled_from([1, 1, 2, 3]),
    is_poison=st.sampled_from([False] * 5 + [True]),
    failures=st.sampled_from([0, 1, 99]),
    group=st.sampled_from("gh"),
)
kills = st.none() | st.tuples(
    st.sampled_from(["SEND", "DELETE", "RECEIVE"]), st.sampled_from(["request", "response"]), st.integers(1, 2)
)
# The DLQ's overflow mode during one run, and by how many messages its length limit exceeds its length.
dlq_limits = st.sampled_from([None] * 3 + [("drop-head", 0), *(("reject-publish", room) for room in (-2, -1, 0, 1))])


@dataclass
class Release:
    cli: Path
    script: Path
    rabbitmq_ports: tuple[int, int]
    moto_port: int
    # What was generated and violated, and the log of each incident that failed.
    tally: Counter = field(default_factory=Counter)
    failures: list[str] = field(default_factory=list)


@dataclass
class Plan:
    folder: str
    # The event and source queue of each message to redrive, and the arrivals before the export.
    planned: list
    arrivals: dict
    exported: int
    is_whole: bool
    # Selects what is held for any cause, also an open question.
    causes: tuple = ()


class Incident(RuleBasedStateMachine):
    def __init__(self, release):
        super().__init__()
        self.release, self.stack, self.world, self.plans = release, ExitStack(), None, []
        self.shell = Shell(Path(self.stack.enter_context(tempfile.TemporaryDirectory())), release.script)
        self.started = datetime.now(UTC).isoformat(timespec="seconds")
        # For each unresolved operation, whether its send arrived.
        self.unresolved = {}
        self.may_change_key = False

    @initialize(
        setup=st.sampled_from([topologies, topologies, accounts]).flatmap(lambda setups: setups),
        judge=st.builds(Judge, st.integers(1, 3), mostly, mostly),
        first=st.lists(events, min_size=2, max_size=6),
    )
    def begin(self, setup, judge, first):
        self.judge = judge
        judge.log += [str(setup), str(judge)]
        if isinstance(setup, Account):
            self.world = SqsWorld(setup, self.release.moto_port)
            self.release.tally["SQS FIFO" if setup.is_fifo else "SQS standard"] += 1
        else:
            self.world = RabbitWorld(setup, self.release.rabbitmq_ports, self.stack)
            self.release.tally["RabbitMQ"] += 1
        for event in first:
            self.fail(event)
        self.triage(uses_ledger=False)

    @rule(event=events, earlier=st.integers(0, 5), keeps_queues=mostly, uses_ledger=st.booleans())
    def reuse_an_operation(self, event, earlier, keeps_queues, uses_ledger):
        """Another body fails under an operation ID that may have been redriven, and gets its own plan."""
        arrived = [number for number, _ in +self.judge.arrivals] or range(len(self.judge.events))
        original = self.judge.events[arrived[earlier % len(arrived)]]
        self.fail(replace(event, queues=original.queues) if keeps_queues else event, reuses=original)
        self.run(self.triage(uses_ledger))

    @rule(event=events)
    def fail_later(self, event):
        self.fail(event)

    def fail(self, event, reuses=None):
        number = len(self.judge.events)
        operation = reuses.operation if reuses else None if event.operation is None else number
        queues = frozenset(index % len(self.world.queues) for index in event.queues)
        event = replace(event, operation=operation, queues=queues)
        body = {"event": number, "type": "poison" if event.is_poison else "order", "at": self.started}
        if event.operation is not None:
            body["op"] = f"op-{event.operation}"
        self.judge.events.append(event)
        self.judge.log.append(f"event {number}: {event}")
        for seen in self.world.dead_letter(number, event, json.dumps(body).encode()):
            self.judge.originals[number, seen.queue] = seen

    def command(self, *arguments, kill=None):
        """Returns the exit status, which is None after a kill, and the output."""
        step, phase, nth = kill or ("SEND", "request", 0)
        with Proxy(self.world.port, getattr(self.world, step), phase, nth) as proxy:
            process = self.shell.start(self.world.options(proxy.port if kill else None), *arguments)
            while kill and process.poll() is None and not proxy.paused.wait(0.01):
                pass
            if proxy.paused.is_set():
                process.kill()
            status, output = process.wait()
        self.judge.log.append(f"$ {' '.join(arguments)} (kill: {kill}, status: {status})\n{output}")
        self.judge.require("Traceback" not in output and " stopped: " not in output, "script crashed", output)
        if not proxy.paused.is_set():
            self.judge.check_empty(output, self.world.in_dlq)
            return status, output
        self.release.tally[f"kills in {arguments[0]}"] += 1
        self.world.recover()
        return None, output

    @rule(uses_ledger=st.booleans())
    def make_another_plan(self, uses_ledger):
        self.triage(uses_ledger)

    def triage(self, uses_ledger):
        name, folder = f"plan{len(self.plans)}", self.shell.folder
        status, _ = self.command("export", "--output", f"{name}.json")
        records = [json.loads(line) for line in (folder / f"{name}.json").read_bytes().splitlines()]
        plan = Plan(name, [], self.judge.arrivals.copy(), len(records), status == 0)
        self.plans.append(plan)
        if not records:
            return plan
        terms = {"operation": "body.op", "created": "body.at", "ttl": "1d", "budget": self.judge.budget, "redrives": 0}
        terms |= {"who": "on-call", "source": "INC-1", "rules": [{"where": {"type": "poison"}, "fixed": False}]}
        terms |= dict.fromkeys(STATEMENTS, True)
        # An expiration is only one of the ways in which these messages fail.
        terms["wanted_after_expiry"] = True
        for statement in ("independent_queues", "idempotent_consumer"):
            if getattr(self.judge, statement):
                terms[statement] = True
        (folder / "terms.json").write_text(json.dumps(terms))
        ledger = ["--ledger", self.shell.ledger] if uses_ledger else []
        command = [self.release.cli, "triage", f"{name}.json", "--terms", "terms.json", "--plan", name, *ledger]
        result = subprocess.run(command, cwd=folder, capture_output=True, text=True)
        self.judge.log.append(f"$ triage {name} {ledger}\n{result.stdout}{result.stderr}")
        assert result.returncode < 2, result.stderr
        entries = json.loads((folder / name / "plan.json").read_bytes())
        plan.planned = [self.world.exported(records[entry["number"] - 1]) for entry in entries["messages"]]
        plan.causes = tuple(sorted({f"--cause={entry['cause']}" for entry in entries["held"]}))
        return plan

    def choose(self, age):
        return [plan for plan in self.plans if plan.exported][::-1][:age][-1]

    @rule(
        age=st.integers(1, 3),
        kill=kills,
        limit=st.none() | st.integers(1, 2),
        busy=st.none() | st.integers(0, 2),
        dlq_limit=dlq_limits,
    )
    def run_a_plan(self, age, kill, limit, busy, dlq_limit):
        if busy is not None:
            self.judge.live_messages += self.world.add_live_messages(busy % len(self.world.queues))
        is_limited = dlq_limit and isinstance(self.world, RabbitWorld)
        if is_limited:
            self.release.tally[f"runs with a DLQ limit {dlq_limit}"] += 1
            self.judge.log.append(f"DLQ limit: {dlq_limit}")
        with self.world.dlq_limit(*dlq_limit) if is_limited else nullcontext():
            self.run(self.choose(age), kill, limit)

    @precondition(lambda self: isinstance(self.world, SqsWorld))
    @rule(age=st.integers(1, 2))
    def hide_the_returns(self, age):
        """Another reader holds whatever a run has left or brought back."""
        plan = self.choose(age)
        self.run(plan)
        self.release.tally["hidden messages"] += self.world.hide_all()
        self.command("run", plan.folder, "--execute", "--max", "0")
        self.world.recover()

    def run(self, plan, kill=None, limit=None):
        arguments = ["run", plan.folder, "--execute", "--rate", "10000", *(["--max", str(limit)] if limit else [])]
        status, output = self.command(*arguments, kill=kill)
        if "no_source" in output:
            status, output = self.command(*arguments, "--to", self.world.queues[0])
        self.may_change_key = "key_changes" in output and status is not None
        if self.may_change_key:
            flags = [f"--accept-key-change={queue}" for queue in self.world.queues]
            status, output = self.command(*arguments, *flags)
        arrived = []
        self.world.consume(lambda seen: arrived.append(seen) or self.judge.deliver(seen, self.may_change_key))
        if isinstance(self.world, RabbitWorld):
            self.judge.check_order(plan.planned, arrived)
        if status == 0 and not limit:
            self.judge.check_plan_arrived(plan.planned, plan.arrivals)
        if status is None:
            step, phase, _ = kill
            for number, _ in plan.planned:
                if self.world.doubts(step, phase, self.judge.events[number].operation is None):
                    self.judge.doubtful.add(number)
            # The consumer's log would show the operator whether the send arrived.
            for operation in re.findall(r"unresolved: Operation (\S+) ", self.command("run", plan.folder)[1]):
                self.unresolved.setdefault(operation, phase == "response")
        return output

    @precondition(lambda self: self.unresolved)
    @rule()
    def resolve(self):
        for operation, has_arrived in self.unresolved.items():
            assert self.command("resolve", operation, "--sent" if has_arrived else "--not-sent", *AUTHOR)[0] == 0
        self.unresolved.clear()

    def archive(self, plan, *selection, kill=None):
        return self.command("archive", plan.folder, *selection, *AUTHOR, "--reason", "INC-1", "--execute", kill=kill)

    @rule(age=st.integers(1, 2), archive_kill=kills, runs=st.booleans(), restore_kill=kills)
    def archive_and_restore(self, age, archive_kill, runs, restore_kill):
        self.archive(self.choose(age), "--held", kill=archive_kill)
        if runs:
            self.run(self.choose(age))
        if self.restore(restore_kill) is None:
            self.restore()

    def restore(self, kill=None):
        return self.command("restore", "--all", *AUTHOR, "--execute", kill=kill)[0]

    def close(self):
        """Repeats the runbook until the DLQ is empty."""
        self.resolve()
        self.world.is_restricted = False
        # Finishes interrupted deletes, and returns what an interrupted archive had in flight.
        self.restore()
        for _ in range(MAX_ROUNDS):
            plan = self.triage(uses_ledger=True)
            if not plan.exported:
                self.judge.require(plan.is_whole, "empty export is incomplete", plan)
                break
            self.archive(plan, "--held", *plan.causes)
            output = self.run(plan)
            refused = re.findall(r"message (\d+) \S+ (?:duplicate|conflict|other_queue|stale_plan):", output)
            if refused:
                self.archive(plan, "--message", *refused)
        self.judge.require(not plan.exported, "DLQ cannot be emptied", plan)
        self.judge.require(self.restore() == 0, "restore failed", self.judge.log[-1])
        self.judge.check_end(self.world.drain_dlq())

    def teardown(self):
        with self.stack:
            if not self.plans:
                return
            self.close()
            judge, tally = self.judge, self.release.tally
            tally.update({"incidents": 1, "redriven deliveries": judge.arrivals.total()})
            tally.update({f"VIOLATED: {kind}" for kind, _ in judge.violations})
            if judge.violations:
                self.release.failures.append("\n".join([*judge.log, *map(str, judge.violations)]))
