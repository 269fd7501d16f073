# A capture and its refund can have one body, so that only an attribute tells them apart.

import pytest
from publishes import ONE_OPERATION, consume, publish, questions
from test_guided import fail, folder_of
from test_guided_accounts import run
from test_guided_groups import FACTS
from test_possible_copies import assert_doubts

from brokers import SqsQueues
from operator_shell import EXECUTE, Shell, finish
from terminal import INTERRUPT

PAYMENT = {"order_id": "o-1", "amount": 500}
CHECK_FIRST = "Each may be a copy, or a separate operation: #2"


def fail_actions(queues, envelope, *actions):
    fail(queues, [publish(envelope, PAYMENT, attributes={"action": it}) for it in actions])


@pytest.mark.parametrize("envelope", ["sns", "sns+eventbridge"])
def test_the_question_shows_the_attributes_of_sns(shell, sqs, envelope):
    fail_actions(sqs, envelope, "capture", "refund")
    [screen] = questions(run(shell, sqs, {ONE_OPERATION: INTERRUPT})[1])
    assert "Differs: Body.MessageAttributes.action.Value: capture / refund" in screen, screen


@pytest.mark.parametrize(("broker", "envelope"), [("sqs", "sns"), ("sqs", "raw"), ("rabbitmq", "raw")])
def test_with_the_orders_id_the_refund_is_held_and_the_archive_has_a_warning(shell, request, broker, envelope):
    queues = request.getfixturevalue(broker)
    fail_actions(queues, envelope, "capture", "refund")
    status, output = run(shell, queues, {FACTS: ["1", "y"], "Which field has": "body.order_id"})
    assert (status, len(consume(queues, queues.source)), queues.depth(queues.dlq)) == (1, 1, 1), output
    assert all(it in output for it in ("capture (1), refund (1)", "It may be a copy", CHECK_FIRST)), output
    assert "would duplicate" not in output
    plan = str(folder_of(shell) / "round-1")
    assert CHECK_FIRST in finish(shell.start(queues.options(), "archive", plan, "--held", "--who=me", "--reason=x"), 0)


def test_a_refund_whose_capture_was_sent_earlier_shows_its_attributes(shell, sqs):
    fail_actions(sqs, "sns", "capture")
    assert run(shell, sqs)[0] == 0
    fail_actions(sqs, "sns", "refund")
    [screen] = questions(run(shell, sqs, {ONE_OPERATION: INTERRUPT})[1])
    assert ("action.Value: refund" in screen, "not compared" in screen) == (True, True), screen


def test_a_refund_with_the_id_of_a_redriven_capture_only_may_be_a_copy(shell: Shell, sqs: SqsQueues) -> None:
    fail_actions(sqs, "raw", "capture", "refund")
    run(shell, sqs, {FACTS: ["1", "y"], "Which field has": "body.order_id"})
    _, output = run(shell, sqs)
    assert (len(consume(sqs, sqs.source)), sqs.depth(sqs.dlq)) == (1, 1), output
    assert_doubts(output.partition("Archive them only")[0])
    assert_doubts((folder_of(shell) / "incident.md").read_text())

    # Without the ledger, triage plans the refund, and only the script sees the capture.
    shell.triage(sqs, operation="body.order_id")
    for command in (("run", "plan"), EXECUTE):
        assert_doubts(shell.run(sqs, *command, status=1))
