# Crashes, failed sends and concurrent runs neither lose a message nor send one twice.

import pytest

from brokers import Queues, RabbitQueues, operations, order, wait_until
from operator_shell import EXECUTE, Shell, finish
from proxy import Phase

STEPS = pytest.mark.parametrize(
    ("step", "phase", "events", "delivered"),
    [
        ("RECEIVE", "response", [], 0),
        ("SEND", "request", ["intent"], 0),
        ("SEND", "response", ["intent"], 1),
        ("DELETE", "request", ["intent", "sent"], 1),
        ("DELETE", "response", ["intent", "sent"], 1),
    ],
    ids=["received", "intent-recorded", "sent", "result-recorded", "deleted"],
)


def kill_and_resume(shell: Shell, queues: Queues, step: str, phase: Phase, events: list[str], delivered: int) -> None:
    remaining = queues.depth(queues.dlq) - ((step, phase) == ("DELETE", "response"))
    shell.kill_at(queues, getattr(queues, step), phase)
    assert shell.events() == events
    assert queues.depth(queues.source) == delivered
    wait_until(lambda: queues.depth(queues.dlq) == remaining)
    if events == ["intent"]:
        assert "unresolved: Operation a " in shell.run(queues, *EXECUTE, status=1)
        assert queues.depth(queues.source) == delivered + 1
        wait_until(lambda: queues.depth(queues.dlq) == remaining - 1)
        shell.run(queues, "resolve", "a", "--sent" if delivered else "--not-sent", "--who", "on-call")
    shell.run(queues, *EXECUTE)
    assert operations(queues.drain(queues.source)) == ["a", "b"]


@STEPS
def test_kill(shell: Shell, queues: Queues, step: str, phase: Phase, events: list[str], delivered: int) -> None:
    duplicate, *planned = queues.seed([order("a"), order("a"), order("b")])
    shell.plan(queues, planned, [duplicate])
    kill_and_resume(shell, queues, step, phase, events, delivered)
    assert [message.id for message in queues.drain(queues.dlq)] == [duplicate.id]


@STEPS
def test_kill_with_identical_copies_without_ids(
    shell: Shell, rabbitmq: RabbitQueues, step: str, phase: Phase, events: list[str], delivered: int
) -> None:
    rabbitmq.use_quorum_dlq(limit=-1)
    messages = [order(operation) for operation in "abaa"]
    for message in messages:
        message.id = None
    rabbitmq.seed(messages)
    shell.plan(rabbitmq, messages[:2], messages[2:])
    kill_and_resume(shell, rabbitmq, step, phase, events, delivered)
    wait_until(lambda: rabbitmq.depth(rabbitmq.dlq) == 2)
    assert operations(rabbitmq.drain(rabbitmq.dlq)) == ["a", "a"]


def test_a_lost_confirmation_is_not_retried(shell: Shell, queues: Queues, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AWS_MAX_ATTEMPTS", "10")
    shell.plan(queues, queues.seed([order("a"), order("b")]))
    with shell.paused(queues, queues.SEND, "response") as (process, proxy):
        proxy.disconnect()
        assert "unconfirmed" in finish(process, 1)
        assert proxy.requests == 1
    assert shell.events() == ["intent"]
    assert operations(queues.drain(queues.source)) == ["a"]
    wait_until(lambda: queues.depth(queues.dlq) == 2)


def test_a_send_to_a_deleted_queue_fails_and_can_be_repeated(shell: Shell, queues: Queues) -> None:
    shell.plan(queues, queues.seed([order("a")]))
    with shell.paused(queues, queues.SEND, "request") as (process, proxy):
        queues.delete_source()
        proxy.resume()
        assert "send_failed" in finish(process, 1)
    assert shell.events() == ["intent", "failed"]
    queues.create_source()
    shell.run(queues, *EXECUTE)
    assert operations(queues.drain(queues.source)) == ["a"]
    assert queues.drain(queues.dlq) == []


def test_a_second_plan_and_spelling_share_the_lock_and_ledger(shell: Shell, queues: Queues) -> None:
    first, duplicate = queues.seed([order("a"), order("a")])
    shell.plan(queues, [first], [duplicate])
    shell.plan(queues, [duplicate], [first], folder="second")
    second = ["run", "second", "--execute", *queues.other_spelling()]
    with shell.paused(queues, queues.RECEIVE, "request") as (process, proxy):
        assert "locked" in shell.run(queues, *second, status=2)
        proxy.resume()
        finish(process, 0)
    assert "(a) duplicate: " in shell.run(queues, *second, status=1)
    assert operations(queues.drain(queues.source)) == ["a"]
    assert [message.id for message in queues.drain(queues.dlq)] == [duplicate.id]


def test_a_torn_result_is_an_unknown_effect(shell: Shell, rabbitmq: RabbitQueues) -> None:
    shell.plan(rabbitmq, rabbitmq.seed([order("a")]))
    shell.kill_at(rabbitmq, rabbitmq.DELETE, "request")
    shell.ledger.write_bytes(shell.ledger.read_bytes()[:-9])
    wait_until(lambda: rabbitmq.depth(rabbitmq.dlq) == 1)
    assert "unknown_effect" in shell.run(rabbitmq, *EXECUTE, status=1)
    assert (rabbitmq.depth(rabbitmq.source), rabbitmq.depth(rabbitmq.dlq)) == (1, 1)
