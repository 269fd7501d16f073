# Generated incidents in which operations are published twice. DLQ_LAB_INCIDENTS sets their number.

import os
import random
import shutil
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from disturbance import in_dlq
from publishes import ENVELOPES, ONE_OPERATION, SQS_ENVELOPES, process, publish
from test_guided import fail
from test_guided_accounts import run
from test_guided_incidents import NEW_INCIDENT
from test_guided_pass import APPROVE

from brokers import Message, Queues, SqsQueues
from operator_shell import ARCHIVE, Shell
from terminal import INTERRUPT

KINDS = [*ENVELOPES, *(("fifo", it) for it in SQS_ENVELOPES[:2]), ENVELOPES[-1]]
MAX_RUNS = 12


@dataclass
class Shop:
    """A producer, and a consumer that counts side effects by source queue and business ID.

    If `is_legitimate`, every publish is an operation, such as another top-up of the same account. Otherwise a
    repeated publish is a producer's retry.
    """

    queues: Queues
    envelope: str
    sources: list[str]
    is_legitimate: bool
    published: Counter[tuple[str, str]] = field(default_factory=Counter)
    effects: Counter[tuple[str, str]] = field(default_factory=Counter)

    @property
    def expected(self) -> Counter[tuple[str, str]]:
        return self.published if self.is_legitimate else Counter(set(self.published))

    def fail(self, rng: random.Random, orders: list[str], groups: str) -> None:
        for source in rng.sample(self.sources, rng.randint(1, len(self.sources))):
            self.queues.source = source
            self.published.update((source, name) for name in orders)
            fail(self.queues, [self.message(rng, name, groups) for name in orders])

    def message(self, rng: random.Random, order: str, groups: str) -> Message:
        group = rng.choice(groups) if groups else None
        return publish(self.envelope, {"order": order, "currency": "THB"}, group, is_reordered=rng.random() < 0.3)

    def consume(self, log: str) -> None:
        for source in self.sources:
            self.effects.update((source, it["order"]) for it in process(self.queues, source))
        assert not self.effects - self.expected, f"Processed twice:\n{log}"

    def in_dlq(self) -> int:
        return in_dlq(self.queues) if isinstance(self.queues, SqsQueues) else self.queues.depth(self.queues.dlq)


def latest(shell: Shell, pattern: str) -> Path:
    return max(shell.folder.glob(f"redrive-*/{pattern}"), key=lambda it: it.stat().st_mtime_ns)


@pytest.mark.parametrize(
    ("seed", "broker", "envelope"),
    [(seed, *KINDS[seed % len(KINDS)]) for seed in range(int(os.environ.get("DLQ_LAB_INCIDENTS", len(KINDS))))],
)
def test_each_operation_has_one_side_effect(
    shell: Shell, request: pytest.FixtureRequest, seed: int, broker: str, envelope: str
) -> None:
    rng, queues = random.Random(seed), request.getfixturevalue(broker)
    sources = [queues.source] if broker == "rabbitmq" else [queues.add_source() for _ in range(rng.choice([1, 1, 2]))]
    shop, archived = Shop(queues, envelope, sources, is_legitimate=seed % 3 == 2), 0
    groups = rng.choice(["g", "gh"]) if broker == "fifo" else ""

    def redrive(answers: dict[str, object]) -> str:
        answers[ONE_OPERATION] = "n" if shop.is_legitimate else rng.choice("y?")
        status, output = run(shell, queues, answers | {NEW_INCIDENT: rng.choice("yn?")})
        shop.consume(output)
        assert status in (None, int(shop.in_dlq() > 0)), output
        assert ONE_OPERATION not in output or max(shop.published.values()) > 1, output
        return output

    for wave in range(2):
        # A FIFO queue shows ten messages of a group, so a copy can be in a later round than its original.
        orders = [f"o-{wave}-{number}" for number in range(rng.choice([2, 11] if groups else [1, 2, 4]))]
        known = orders + sorted({name for _, name in shop.published})
        orders += rng.choices(known, k=rng.choice([1, 2] if wave else [0, 1, 1, 3]))
        rng.shuffle(orders)
        shop.fail(rng, orders, groups)
        if rng.random() < 0.2:
            redrive({rng.choice([APPROVE, "was processed?"]): INTERRUPT})
        for _ in range(MAX_RUNS):
            output = redrive({})
            if not shop.is_legitimate and ONE_OPERATION in output and rng.random() < 0.3:
                shell.follow_note(latest(shell, "incident.md"), *queues.options())
                shop.consume(output)
            if shop.effects == shop.expected:
                break
            # Only a copy that blocks its FIFO group, or a resumed plan, leaves an operation unsent.
            assert groups or "Continue with the export" in output, output
            before = shop.in_dlq()
            plan = latest(shell, "round-*/plan.json")
            shell.start(queues.options(), ARCHIVE[0], str(plan), *ARCHIVE[2:], "--held").wait()
            archived += before - shop.in_dlq()
        assert shop.effects == shop.expected, output
        assert shop.effects.total() + archived + shop.in_dlq() == shop.published.total(), output
        # Somebody else, in another directory, may handle the next incident.
        for folder in shell.folder.glob("redrive-*") if rng.random() < 0.4 else ():
            shutil.rmtree(folder)
