# A refund has the body of its payment, and is no copy of it.

import shutil

import pytest
from publishes import IDEMPOTENT, ONE_OPERATION, publish, questions, side_effects
from test_guided import fail, folder_of
from test_guided_accounts import run

YES = {ONE_OPERATION: "y"}
PAID, REFUNDED, OTHER = ("o-1", "paid"), ("o-1", "refunded"), ("o-2", "paid")
# The kind is the topic, an SNS attribute, the routing key and the `type` property.
PLACES = [("sqs", "sns"), ("sqs", "sns+event_type"), ("rabbitmq", "message_id"), ("rabbitmq", "type")]
in_each_place = pytest.mark.parametrize(("queues", "envelope"), PLACES, indirect=["queues"])


def fail_events(queues, envelope, *events):
    fail(queues, [publish(envelope, {"order_id": order}, kind=kind) for order, kind in events])


@in_each_place
def test_a_refund_is_sent_with_its_payment(shell, queues, envelope):
    fail_events(queues, envelope, PAID, REFUNDED)
    status, output = run(shell, queues, YES)
    assert (side_effects(queues), status, questions(output)) == ([PAID, REFUNDED], 0, []), output


@pytest.mark.parametrize(("queues", "envelope"), PLACES[::2], indirect=["queues"])
def test_a_refund_is_sent_after_its_payment(shell, queues, envelope):
    for event in (PAID, REFUNDED):
        fail_events(queues, envelope, event)
        status, output = run(shell, queues, YES)
        assert (side_effects(queues), status, questions(output)) == ([event], 0, []), output
        shutil.rmtree(folder_of(shell))


@in_each_place
def test_the_script_lets_a_refund_through_while_it_holds_copies(shell, queues, envelope):
    fail_events(queues, envelope, PAID, OTHER, REFUNDED, OTHER)
    status, output = run(shell, queues, YES)
    assert (side_effects(queues), status) == ([PAID, REFUNDED, OTHER], 1), output
    shutil.rmtree(folder_of(shell))
    # Now the payment is only in the ledger, and its copy is still in the DLQ.
    fail_events(queues, envelope, ("o-2", "refunded"), REFUNDED)
    status, output = run(shell, queues, YES)
    assert (side_effects(queues), status, queues.depth(queues.dlq)) == ([("o-2", "refunded")], 1, 2), output


def test_a_missing_kind_matches_a_known_one_but_does_not_join_two(shell, rabbitmq):
    messages = [publish("event_type", {"order_id": "o-1"}, kind=it) for it in ("paid", "paid", "refunded")]
    messages[1].attributes = {}
    fail(rabbitmq, messages)
    status, output = run(shell, rabbitmq, YES)
    assert (side_effects(rabbitmq), status) == ([PAID, REFUNDED], 1), output


def test_a_content_type_is_no_kind(shell, rabbitmq):
    messages = [publish("message_id", {"order_id": "o-1"}, kind="paid") for _ in range(2)]
    for message, name in zip(messages, ("application/json", "text/plain"), strict=True):
        message.extra, message.attributes = {"content_type": name}, {"content-type": name}
    fail(rabbitmq, messages)
    status, output = run(shell, rabbitmq, YES)
    assert (side_effects(rabbitmq), status) == ([PAID], 1), output


def test_an_order_id_that_two_kinds_share_is_not_proposed(shell, sqs):
    fail_events(sqs, "event_type", PAID, REFUNDED)
    status, output = run(shell, sqs, YES | {IDEMPOTENT: "y"})
    assert (side_effects(sqs), status, IDEMPOTENT in output) == ([PAID, REFUNDED], 0, True), output
