# The dry run, the limits, and the checks that precede a send.

import time
from typing import Any

import pytest

from brokers import Queues, RabbitQueues, operations, order
from operator_shell import EXECUTE, Shell, finish
from proxy import Proxy


def test_a_dry_run_receives_nothing(shell: Shell, queues: Queues) -> None:
    shell.plan(queues, queues.seed([order("a\x1b[2J\u202e{0}")]))
    with Proxy(queues.port, queues.RECEIVE, "request", nth=0) as proxy:
        output = finish(shell.start(queues.options(proxy.port), "run", "plan", "--lang", "th"), 0)
        assert proxy.requests == 0
    assert "จะส่ง: 1" in output
    assert r"a\x1b[2J\u202e{0}" in output
    assert (shell.events(), queues.depth(queues.source)) == ([], 0)


def test_a_changed_body_is_held(shell: Shell, queues: Queues) -> None:
    shell.plan(queues, queues.seed([order("a")]), sha256="0" * 64)
    assert "body_changed" in shell.run(queues, *EXECUTE, status=1)
    assert (queues.depth(queues.source), queues.depth(queues.dlq)) == (0, 1)


@pytest.mark.parametrize(
    ("overrides", "code", "status"),
    [
        ({"deadline": "2020-01-01T00:00:00Z"}, "expired", 1),
        ({"message_id": "gone"}, "not_found", 1),
        ({"deadline": None}, "bad_plan", 2),
        ({"source": None}, "no_source", 2),
        ({"source": "missing"}, "bad_source", 2),
        ({"broker": None}, "unsupported", 2),
    ],
)
def test_nothing_is_sent(
    shell: Shell, rabbitmq: RabbitQueues, overrides: dict[str, Any], code: str, status: int
) -> None:
    shell.plan(rabbitmq, rabbitmq.seed([order("a")]), **overrides)
    assert f" {code}: " in shell.run(rabbitmq, *EXECUTE, status=status)
    assert (rabbitmq.depth(rabbitmq.source), rabbitmq.depth(rabbitmq.dlq)) == (0, 1)


def test_rate_and_maximum(shell: Shell, rabbitmq: RabbitQueues) -> None:
    shell.plan(rabbitmq, rabbitmq.seed([order(name) for name in "abcd"]))
    started = time.monotonic()
    output = shell.run(rabbitmq, *EXECUTE, "--max", "3", "--rate", "2")
    assert time.monotonic() - started >= 1  # A lower bound, which a slow machine cannot break.
    assert "[3/4]" in output
    assert "Remaining: 1." in output
    assert operations(rabbitmq.drain(rabbitmq.source)) == ["a", "b", "c"]
