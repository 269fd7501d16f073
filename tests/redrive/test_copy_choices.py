# Each choice about copies says whether it sends or holds, and then does that.

import json

import pytest
from envelopes import new_id
from publishes import ONE_OPERATION, THIS_SET, fail_orders, processed_orders, publish, stamped
from test_celery_retries import WORKERS
from test_guided import fail
from test_guided_accounts import run

from brokers import Message
from terminal import INTERRUPT

DIFFERENT = "Are they different operations?"


def choices(output, question):
    return next(screen for screen in output.splitlines() if question in screen).rpartition(question)[2]


def celery_task():
    headers = {"task": "charge", "id": new_id(), "lang": "py", "retries": 0}
    return Message(json.dumps([["o-1"], {}, {}]).encode(), attributes=headers)


@pytest.mark.parametrize(
    ("label", "sent"), [("y hold the copies", 1), ("n send them all", 2), ("? I don't know (hold the copies)", 1)]
)
def test_the_question_about_one_operation(shell, sqs, label, sent):
    fail_orders(sqs, "sns", ["o-1", "o-1"])
    _, output = run(shell, sqs, {ONE_OPERATION: label[0]})
    assert (label in choices(output, ONE_OPERATION), processed_orders(sqs)) == (True, ["o-1"] * sent), output


@pytest.mark.parametrize(("label", "sent"), [("y send them", 1), ("n hold them", 0), ("? I don't know (hold them)", 0)])
def test_the_question_about_a_task_whose_arguments_an_earlier_run_sent(shell, rabbitmq, label, sent):
    fail(rabbitmq, [celery_task()])
    assert (run(shell, rabbitmq, {WORKERS: "y"})[0], len(rabbitmq.drain(rabbitmq.source))) == (0, 1)
    fail(rabbitmq, [celery_task()])
    _, output = run(shell, rabbitmq, {DIFFERENT: label[0], WORKERS: "y"})
    assert (label in choices(output, DIFFERENT), rabbitmq.depth(rabbitmq.source)) == (True, sent), output


def test_no_does_not_promise_to_send_messages_that_share_an_id(shell, sqs):
    keyed = [publish("sns", stamped("o-1"), attributes={"idempotency_key": "k-1"}) for _ in range(2)]
    fail(sqs, keyed)
    _, output = run(shell, sqs, {ONE_OPERATION: "n"})
    hint = choices(output, ONE_OPERATION)
    assert ("n send only those with an ID of their own" in hint, "send them all" in hint) == (True, False), hint
    assert processed_orders(sqs) == []


def test_the_question_about_one_set(shell, sqs):
    fail_orders(sqs, "sns", ["o-1", "o-2", "o-1", "o-2"])
    _, output = run(shell, sqs, {ONE_OPERATION: "e", THIS_SET: INTERRUPT})
    assert "y hold the copies, n send them all" in choices(output, THIS_SET), output


def test_the_question_about_messages_without_an_id(shell, sqs):
    fail(sqs, [Message(b"ping")])
    _, output = run(shell, sqs, {"process one twice": "n"})
    assert ("y send them, n hold them" in choices(output, "process one twice"), sqs.depth(sqs.source)) == (True, 0)
