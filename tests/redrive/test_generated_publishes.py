# Generated incidents in which operations are published twice. DLQ_LAB_INCIDENTS sets their number.

import os
import random
import shutil
from pathlib import Path

import pytest
from publishes import IDEMPOTENT, ONE_OPERATION, SETS, THIS_SET, questions
from test_guided_accounts import run
from test_guided_incidents import NEW_INCIDENT
from test_guided_pass import APPROVE

from generated.shop import Operation, Producer, Shop, is_repeatable
from operator_shell import ARCHIVE, Shell
from terminal import INTERRUPT

# The broker's fixture and the envelope. Their number is no multiple of that of `REPEATED`, so all pairs occur.
PRODUCERS = [
    ("sqs", "sns"),
    ("rabbitmq", "message_id"),
    ("sqs", "event_type"),
    ("rabbitmq", "masstransit"),
    ("fifo", "sns"),
    ("sqs", "laravel"),
    ("rabbitmq", "dapr"),
    ("sqs", "eventbridge"),
    ("rabbitmq", "type"),
    ("sqs", "cloudevents"),
    ("sqs", "sns+eventbridge"),
    ("rabbitmq", "event_type"),
    ("fifo", "eventbridge"),
    ("sqs", "masstransit"),
    ("rabbitmq", "cloudevents"),
    ("sqs", "sns+event_type"),
    ("sqs", "sns+dapr"),
]
# Whether an incident has orders, top-ups or both.
REPEATED = ["ot", "o", "ot", "t"]
SEEDS = range(int(os.environ.get("DLQ_LAB_INCIDENTS", "8")))
MAX_RUNS = 16


def latest(shell: Shell, pattern: str) -> Path:
    return max(shell.folder.glob(f"redrive-*/{pattern}"), key=lambda it: it.stat().st_mtime_ns)


def draw_wave(rng: random.Random, shop: Shop, wave: int, prefixes: str, count: int) -> list[Operation]:
    operations = [(f"{prefixes[it % len(prefixes)]}-{wave}-{it}", "paid") for it in range(count)]
    earlier = sorted({(name, kind) for _, name, kind in shop.published if not name.startswith("h-")})
    # A refund has the body of a payment in this wave or the last.
    operations += [(name, "refunded") for name, _ in rng.choices(operations + earlier, k=rng.choice([0, 1, 2]))]
    for prefix in prefixes:
        known = [it for it in operations + earlier if it[0].startswith(prefix)]
        operations += rng.choices(known, k=rng.choice([1, 2] if wave else [0, 1, 1, 3]))
    operations += [("h-0-0", "heartbeat")] * rng.choice([0, 0, 2, 3])
    rng.shuffle(operations)
    return operations


@pytest.mark.parametrize(("seed", "broker", "envelope"), [(it, *PRODUCERS[it % len(PRODUCERS)]) for it in SEEDS])
def test_each_operation_has_one_side_effect(
    shell: Shell, request: pytest.FixtureRequest, seed: int, broker: str, envelope: str
) -> None:
    rng, queues = random.Random(seed), request.getfixturevalue(broker)
    sources = [queues.source] if broker == "rabbitmq" else [queues.add_source() for _ in range(rng.choice([1, 1, 2]))]
    shop, archived = Shop(queues, Producer.draw(rng, broker, envelope), sources), 0
    prefixes, groups = REPEATED[seed % len(REPEATED)], rng.choice(["g", "gh"]) if broker == "fifo" else ""
    replies: list[str] = []

    def answer_set(screen: str) -> str:
        replies.append("n" if is_repeatable(shop.shown_name(screen)) else rng.choice("y?"))
        return replies[-1]

    def answer_sets(screen: str) -> str:
        is_one_answer = f"{SETS} 1." in questions(screen)[0] or (len(prefixes) == 1 and rng.random() < 0.7)
        return answer_set(screen) if is_one_answer else "e"

    def redrive(answers: dict[str, object]) -> str:
        replies.clear()
        answers |= {
            ONE_OPERATION: answer_sets,
            THIS_SET: answer_set,
            IDEMPOTENT: "n",
            "its own, separate side effect": "y",
        }
        status, output = run(shell, queues, answers | {NEW_INCIDENT: rng.choice("yn?")})
        shop.consume(output)
        assert status in (None, int(shop.in_dlq() > 0)), output
        return f"{shop.producer}\n{output}"

    for wave in range(2):
        # A FIFO queue shows ten messages of a group, so a copy can be in a later round than its original.
        count = max(rng.choice([2, 11] if groups else [1, 2, 4]), len(prefixes))
        shop.fail(rng, draw_wave(rng, shop, wave, prefixes, count), wave, groups)
        if rng.random() < 0.2:
            redrive({rng.choice([APPROVE, "was processed?"]): INTERRUPT})
        for _ in range(MAX_RUNS):
            output = redrive({})
            if set(replies) - {"n"} and rng.random() < 0.3:
                shell.follow_note(latest(shell, "incident.md"), *queues.options())
                shop.consume(output)
            if shop.effects == shop.expected:
                break
            # Only a copy that blocks its FIFO group, or a resumed plan, leaves an operation unsent.
            assert groups or "Continue with the export" in output, f"Unsent: {shop.expected - shop.effects}\n{output}"
            before = shop.in_dlq()
            plan = latest(shell, "round-*/plan.json")
            shell.start(queues.options(), ARCHIVE[0], str(plan), *ARCHIVE[2:], "--held").wait()
            archived += before - shop.in_dlq()
        assert shop.effects == shop.expected, output
        assert shop.effects.total() + archived + shop.in_dlq() == shop.published.total(), output
        # Somebody else, in another directory, may handle the next incident.
        for folder in shell.folder.glob("redrive-*") if rng.random() < 0.4 else ():
            shutil.rmtree(folder)
