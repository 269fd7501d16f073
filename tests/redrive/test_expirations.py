# A RabbitMQ message whose own expiration has passed is sent only if the operator says that it is still wanted.

import json
import time

import pika
import pytest
from test_guided import NO_EFFECT, folder_of
from test_guided_accounts import run

from brokers import RabbitQueues, operations, order, wait_until
from operator_shell import EXECUTE, Shell

WANTED = "still wanted"
CREATED = {"created": "dead_letter_time"}


def publish(rabbitmq: RabbitQueues, queue: str, operation: str, expiration: str) -> None:
    rabbitmq.channel.basic_publish("", queue, order(operation).body, pika.BasicProperties(expiration=expiration))


def reject(rabbitmq: RabbitQueues, operation: str, expiration: str) -> None:
    """A waiting consumer gets the message before it expires, however slow this test is."""
    consumer = rabbitmq.channel.consume(rabbitmq.source, inactivity_timeout=0)
    next(consumer)
    publish(rabbitmq, rabbitmq.source, operation, expiration)
    method = next(method for method, _, _ in consumer if method)
    rabbitmq.channel.basic_reject(method.delivery_tag, requeue=False)
    rabbitmq.channel.cancel()
    wait_until(lambda: rabbitmq.depth(rabbitmq.dlq) == 1)


@pytest.fixture
def lapsed(rabbitmq: RabbitQueues) -> RabbitQueues:
    """One message is rejected, and then another expires. By then, the first one's expiration has passed too."""
    reject(rabbitmq, "rejected", "2000")
    publish(rabbitmq, rabbitmq.source, "expired", "2000")
    wait_until(lambda: rabbitmq.depth(rabbitmq.dlq) == 2)
    return rabbitmq


def test_triage_holds_them_until_they_are_stated_to_be_wanted(shell: Shell, lapsed: RabbitQueues) -> None:
    plan = shell.triage(lapsed, folder="held", **CREATED)
    assert (plan["messages"], [it["cause"] for it in plan["held"]]) == ([], ["expired", "expired"])
    shell.triage(lapsed, wanted_after_expiry=True, **CREATED)
    shell.run(lapsed, *EXECUTE)
    assert operations(lapsed.drain(lapsed.source)) == ["expired", "rejected"]


@pytest.mark.parametrize("answer", ["n", "?"])
def test_only_yes_sends_them(shell: Shell, lapsed: RabbitQueues, answer: str) -> None:
    status, output = run(shell, lapsed, {WANTED: answer})
    assert (status, lapsed.depth(lapsed.source), lapsed.depth(lapsed.dlq)) == (1, 0, 2), output
    assert (NO_EFFECT[0] in output, "--wanted" in output) == (False, False), output


def test_each_group_is_asked_with_its_ttl(shell: Shell, lapsed: RabbitQueues) -> None:
    status, output = run(shell, lapsed, {WANTED: lambda screen: "y" if "error=expired" in screen else "n"})
    assert (status, operations(lapsed.drain(lapsed.source))) == (1, ["expired"]), output
    assert output.count("TTL in milliseconds: 2000.") == 2, output
    assert json.loads((folder_of(shell) / "round-1/terms.json").read_bytes())["version"] == 6


def test_one_that_expires_during_the_questions_is_held_for_that_reason(shell: Shell, rabbitmq: RabbitQueues) -> None:
    reject(rabbitmq, "a", "5000")
    lapses_at = time.time() + 5

    def answer_late(_screen: str) -> str:
        wait_until(lambda: time.time() > lapses_at)
        return "INC-1"

    status, output = run(shell, rabbitmq, {"Which ticket": answer_late, WANTED: "?"})
    assert (status, "Hold 1. Their RabbitMQ expiration has passed." in output) == (1, True), output
    assert rabbitmq.depth(rabbitmq.source) == 0


def test_a_delay_before_the_first_attempt_raises_no_question(shell: Shell, rabbitmq: RabbitQueues) -> None:
    delay = rabbitmq.declare("delay", dead_letter_exchange="", dead_letter_routing_key=rabbitmq.source)
    publish(rabbitmq, delay, "a", "1")
    wait_until(lambda: rabbitmq.depth(rabbitmq.source) == 1)
    rabbitmq.reject(1)
    status, output = run(shell, rabbitmq)
    assert (status, WANTED in output, rabbitmq.depth(rabbitmq.source)) == (0, False, 1), output
