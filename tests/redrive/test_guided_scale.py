# Benchmarks of `dlq-lab redrive`, against the script, a shovel and its own estimate. No time decides a test.

import os
import re
import time

import pytest
from sqs_gateway import gateway_to, lagging_at
from test_guided import fail, names

from brokers import order, wait_until
from operator_shell import EXECUTE
from terminal import Terminal

pytestmark = pytest.mark.skipif(os.environ.get("DLQ_LAB_LARGE") != "1", reason="Set DLQ_LAB_LARGE=1")

COUNT = 20_000


def timed(action):
    start = time.monotonic()
    action()
    return time.monotonic() - start


def converse(terminal):
    approvals = []
    terminal.process.timeout = 1800
    assert terminal.converse({"Do you approve": lambda _: approvals.append(time.monotonic()) or "y"}) == 0
    estimate = re.search(r"takes (about \d+ \w+)", terminal.output)[1]
    print(f"After the approval: {time.monotonic() - approvals[0]:.0f} s; the plan said {estimate}")


def shovel(rabbitmq):
    value = {"src-uri": "amqp://", "src-queue": rabbitmq.dlq, "src-delete-after": "queue-length"}
    value |= {"dest-uri": "amqp://", "dest-queue": rabbitmq.source, "src-predeclared": True, "dest-predeclared": True}
    rabbitmq.api(f"parameters/shovel/%2F/{rabbitmq.source}", {"value": value})
    wait_until(lambda: rabbitmq.depth(rabbitmq.source) == COUNT)


def test_a_large_dlq_against_the_script_and_a_shovel(shell, rabbitmq):
    actions = {
        "script": lambda: shell.run(rabbitmq, *EXECUTE, "--state-dir", "script-state"),
        "guided": lambda: converse(Terminal(shell, rabbitmq, "--canary-wait", "10")),
        "shovel": lambda: shovel(rabbitmq),
    }
    seconds = {}
    for name, action in actions.items():
        fail(rabbitmq, [order(operation) for operation in names(COUNT)])
        if name == "script":
            shell.triage(rabbitmq, created="dead_letter_time")
        seconds[name] = timed(action)
        assert rabbitmq.channel.queue_purge(rabbitmq.source).method.message_count == COUNT
        print(f"{name}: {seconds[name]:.1f} s")
    print(f"Guided: {seconds['guided'] / seconds['script']:.1f} times the script (budget: 5)")


@pytest.mark.parametrize(("after", "budget"), [(lambda *_: None, 50), (lagging_at(12), 120)])
def test_twelve_sqs_messages_with_default_flags(shell, sqs, after, budget):
    fail(sqs, [order(name) for name in names(12)])
    defaults = ("--rate", "10", "--canary-wait", "10", "--wait", "5")
    with gateway_to(sqs, after=after) as gateway:
        seconds = timed(lambda: converse(Terminal(shell, sqs, *defaults, port=gateway.server_port)))
    assert sqs.depth(sqs.source) == 12
    print(f"12 SQS messages: {seconds:.0f} s (budget: {budget})")
