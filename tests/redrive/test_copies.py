# Which messages `dlq-lab redrive` takes for copies with its defaults, counted by what the consumer processes.

import json
import shutil

import pytest
from envelopes import new_id, now
from publishes import ONE_OPERATION, process, processed_orders, publish, questions, stamped
from test_guided import fail, folder_of
from test_guided_accounts import run

from operator_shell import EXECUTE

ORDERS = ["o-1", "o-2", "o-1"]
YES = {ONE_OPERATION: "y"}


def operation_field(shell):
    return json.loads((folder_of(shell) / "answers.json").read_bytes())["operation"]


def keyed(envelope, order, name="idempotency_key", **fields):
    return publish(envelope, stamped(order, **fields), attributes={name: f"charge-{order}"})


def test_an_event_id_in_the_body_does_not_hide_a_copy(shell, queues):
    fail(queues, [publish("raw", {"event_id": new_id(), "order_id": it, "amount": 100}) for it in ORDERS])
    status, output = run(shell, queues, YES)
    assert (processed_orders(queues), status, len(questions(output))) == (["o-1", "o-2"], 1, 1), output


@pytest.mark.parametrize(
    ("queues", "envelope"),
    [("rabbitmq", "masstransit"), ("sqs", "cloudevents"), ("rabbitmq", "dapr"), ("sqs", "laravel")],
    indirect=["queues"],
)
def test_what_an_envelope_adds_does_not_hide_a_copy(shell, queues, envelope):
    # `order` is no business ID, so only the unwrapped payloads can pair.
    fail(queues, [publish(envelope, {"order": it}) for it in ORDERS])
    status, output = run(shell, queues, YES)
    assert (processed_orders(queues), status, len(questions(output))) == (["o-1", "o-2"], 1, 1), output


def test_a_time_of_publishing_hides_no_copy_in_the_export_or_the_ledger(shell, sqs):
    fail(sqs, [publish("sns", stamped(it)) for it in ORDERS])
    status, output = run(shell, sqs, YES)
    assert (processed_orders(sqs), status) == (["o-1", "o-2"], 1), output
    shutil.rmtree(folder_of(shell))
    fail(sqs, [publish("sns", stamped(it)) for it in ("o-2", "o-3")])
    status, output = run(shell, sqs, YES)
    assert (processed_orders(sqs), status, sqs.depth(sqs.dlq)) == (["o-3"], 1, 2), output


@pytest.mark.parametrize(
    ("queues", "envelope", "name"),
    [
        ("sqs", "sns", "idempotency_key"),
        ("sqs", "eventbridge", "idempotency_key"),
        ("rabbitmq", "message_id", "idempotency_key"),
        ("rabbitmq", "message_id", "x-idempotency-key"),
    ],
    indirect=["queues"],
)
def test_an_idempotency_key_is_proposed_and_yes_sends_its_first_message(shell, queues, envelope, name):
    messages = [keyed(envelope, it, name) for it in ORDERS]
    fail(queues, messages)
    status, output = run(shell, queues, YES)
    assert sorted(it.body for it in queues.drain(queues.source)) == sorted(it.body for it in messages[:2]), output
    assert (name in operation_field(shell), status, len(questions(output))) == (True, 1, 1), output


def test_no_leaves_two_messages_with_one_key_held_as_a_conflict(shell, sqs):
    fail(sqs, [keyed("sns", it) for it in ORDERS])
    status, output = run(shell, sqs, {ONE_OPERATION: "n"})
    assert (processed_orders(sqs), status, len(questions(output))) == (["o-2"], 1, 1), output


def test_one_key_with_two_amounts_stays_a_conflict(shell, sqs):
    fail(sqs, [keyed("sns", it, amount=amount) for amount, it in enumerate(ORDERS)])
    status, output = run(shell, sqs, YES)
    assert (processed_orders(sqs), status, questions(output)) == (["o-2"], 1, []), output
    held = json.loads((folder_of(shell) / "round-1/plan.json").read_bytes())["held"]
    assert [it["cause"] for it in held] == ["conflict"] * 2


def test_messages_with_different_keys_are_no_copies(shell, sqs):
    for numbers in ((1, 2), (3,)):
        fail(sqs, [publish("sns", {"order_id": "o-1"}, attributes={"idempotency_key": f"k-{it}"}) for it in numbers])
        status, output = run(shell, sqs, YES)
        assert (processed_orders(sqs), status, questions(output)) == (["o-1"] * len(numbers), 0, []), output
        shutil.rmtree(folder_of(shell))


@pytest.mark.parametrize("is_stamped", [False, True], ids=["identical", "stamped"])
def test_a_copy_with_a_key_is_compared_with_an_earlier_send_without_one(shell, sqs, is_stamped):
    first, copy = (stamped("o-1") if is_stamped else {"order_id": "o-1"} for _ in range(2))
    fail(sqs, [publish("sns", first)])
    assert (run(shell, sqs)[0], operation_field(shell), processed_orders(sqs)) == (0, "Body.MessageId", ["o-1"])
    shutil.rmtree(folder_of(shell))
    message = publish("sns", copy)
    message.attributes = {"idempotency_key": "charge-o-1"}
    fail(sqs, [message])
    status, output = run(shell, sqs, YES)
    assert (processed_orders(sqs), status, len(questions(output))) == ([], 1, 1), output
    assert "idempotency_key" in operation_field(shell)
    assert (run(shell, sqs, {ONE_OPERATION: "n"})[0], processed_orders(sqs)) == (0, ["o-1"])


def test_messages_that_the_rule_does_not_pair_get_no_question(shell, sqs):
    def payloads(day):
        return [
            {"service": "billing", "event_id": new_id(), "sent_at": now()},
            {"event_id": new_id(), "amount": 100},
            stamped("o-1", starts_at=f"2030-01-0{day}T09:00:00Z"),
            stamped("o-2", customer={"id": f"c-{day}"}),
        ]

    # The second incident is compared with the ledger.
    for days in ((1, 2), (3,)):
        fail(sqs, [publish("sns", it) for day in days for it in payloads(day)])
        status, output = run(shell, sqs, YES)
        assert (len(process(sqs, sqs.source)), status, questions(output)) == (4 * len(days), 0, []), output
        shutil.rmtree(folder_of(shell))


@pytest.mark.parametrize(
    ("first", "second", "status"), [("ab", "a", 1), ("b", "ab", 1), ("ab", "ac", 0), ("ab", "c", 0)]
)
def test_the_script_takes_some_of_a_messages_keys_for_a_copy(shell, sqs, first, second, status):
    # Triage gets no ledger, so only the script compares the two.
    for keys, expected in ((first, 0), (second, status)):
        attributes = dict(zip(("idempotency_key", "operation_id"), keys, strict=False))
        fail(sqs, [publish("sns", stamped("o-1"), attributes=attributes)])
        shutil.rmtree(shell.folder / "plan", ignore_errors=True)
        shell.triage(sqs, operation="Body.MessageId", hold_copies=True)
        shell.run(sqs, *EXECUTE, status=expected)
        assert len(processed_orders(sqs)) == 1 - expected
