# Unless the operation ID is named as a key, `dlq-lab redrive` asks whether a second publish can have another.

import json
from collections.abc import Callable
from typing import Any

import pytest
from envelopes import new_id, now, sns
from publishes import IDEMPOTENT, PUBLISHED_TWICE, consume, process, publish
from test_guided import fail, folder_of
from test_guided_accounts import run
from test_guided_groups import APPROVE, EFFECT, FACTS

from brokers import Message, Queues, SqsQueues, order
from operator_shell import Shell
from terminal import INTERRUPT, Terminal

FIELD = "Which field has"
RESUME = "Continue with the export"


def event(number: str, **fields: Any) -> Message:
    return publish("raw", {"event_id": new_id(), "order_number": number, **fields})


def traced_invocation() -> Message:
    notification = sns(json.dumps({"order_id": "o-1"}), "events", {"x-datadog-trace-id": new_id()})
    return Message(json.dumps({"Records": [{"Sns": notification}]}).encode())


# One publish of an order. The comparison by names pairs no two of them.
PUBLISHES: dict[str, Callable[[], Message]] = {
    "order_number": lambda: event("7"),
    "id": lambda: publish("raw", {"id": new_id(), "order_id": "o-1"}),
    "requested_at": lambda: publish("raw", {"event_id": new_id(), "order_id": "o-1", "requested_at": now()}),
    "message_id": lambda: publish("raw", {"message_id": new_id(), "amount": 5}),
}


def sent_numbers(queues: Queues) -> list[str]:
    return sorted(it["order_number"] for it in process(queues, queues.source))


@pytest.mark.parametrize("name", PUBLISHES)
def test_two_publishes_stay_held_unless_the_answer_is_no(shell: Shell, sqs: SqsQueues, name: str) -> None:
    fail(sqs, [PUBLISHES[name]() for _ in range(2)])
    status, output = run(shell, sqs, {PUBLISHED_TWICE: "?", FIELD: "?", IDEMPOTENT: "?"})
    assert (status, sqs.depth(sqs.source), PUBLISHED_TWICE in output) == (1, 0, True), output


def test_two_lambda_events_with_a_vendors_trace_attribute_stay_held_too(shell: Shell, sqs: SqsQueues) -> None:
    fail(sqs, [traced_invocation() for _ in range(2)])
    choice = {FACTS: ["1", "y"], FIELD: ["body.Records[0].Sns.MessageId", "?"]}
    status, output = run(shell, sqs, choice | {PUBLISHED_TWICE: "?", IDEMPOTENT: "?"})
    assert (status, sqs.depth(sqs.source), PUBLISHED_TWICE in output) == (1, 0, True), output


def test_after_yes_the_orders_own_field_gets_the_same_question(shell: Shell, sqs: SqsQueues) -> None:
    fail(sqs, [event(number) for number in "778"])
    terminal = Terminal(shell, sqs)
    terminal.answer((FACTS, "y"), ("values of body.event_id?", "y"), ("Found: body.order_number", "body.event_id"))
    terminal.answer(("Choose another, or go back", "body.order_nmber"), ("No message has", "body.order_number"))
    terminal.answer(("values of body.order_number?", "n"))
    assert (terminal.converse(), sent_numbers(sqs)) == (1, ["8"]), terminal.output


def test_without_another_field_only_an_idempotent_consumer_gets_the_messages(shell: Shell, sqs: SqsQueues) -> None:
    fail(sqs, [event("7"), event("7")])
    for answer, expected in (("n", []), ("y", ["7", "7"])):
        _, output = run(shell, sqs, {PUBLISHED_TWICE: "y", FIELD: "?", IDEMPOTENT: answer})
        assert (sent_numbers(sqs), PUBLISHED_TWICE in output) == (expected, True), output


@pytest.mark.parametrize("name", ["x-idempotency-key", "shop.operation_id"])
def test_a_key_in_a_header_gets_no_question(shell: Shell, queues: Queues, name: str) -> None:
    fail(queues, [publish("raw", {"amount": 5}, attributes={name: "k-1"})])
    status, output = run(shell, queues)
    assert (status, PUBLISHED_TWICE in output, IDEMPOTENT in output) == (0, False, False), output


def test_a_key_in_the_body_gets_no_question(shell: Shell, sqs: SqsQueues) -> None:
    fail(sqs, [order("a")])
    status, output = run(shell, sqs)
    assert (status, PUBLISHED_TWICE in output) == (0, False), output


def test_no_lasts_for_the_incident_until_line_1_is_changed(shell: Shell, sqs: SqsQueues) -> None:
    fail(sqs, [event("7")])
    assert PUBLISHED_TWICE in run(shell, sqs, {APPROVE: "n"})[1]
    _, output = run(shell, sqs, {APPROVE: "n"})
    assert (PUBLISHED_TWICE in output, "You stated earlier" in output) == (False, True), output
    assert PUBLISHED_TWICE in run(shell, sqs, {FACTS: ["1", "y"], FIELD: "body.event_id"})[1]


def test_each_answer_can_be_taken_back(shell: Shell, sqs: SqsQueues) -> None:
    fail(sqs, [event("7")])
    terminal = Terminal(shell, sqs)
    terminal.answer((FACTS, "y"), (PUBLISHED_TWICE, "y"), (FIELD, "body.order_number"), ("body.order_number?", "b"))
    terminal.answer((FIELD, "b"), ("body.event_id?", "b"), (FACTS, "y"), ("body.event_id?", "n"), (EFFECT, "b"))
    terminal.expect("body.event_id?")
    terminal.interrupt()
    # A No that was taken back does not reach the next round.
    assert "body.event_id?" in run(shell, sqs, {RESUME: "n", PUBLISHED_TWICE: INTERRUPT})[1]


def fail_with_report(shell: Shell, sqs: SqsQueues, columns: list[str]) -> None:
    """Order 7 was charged. The report does not list order 9, which is an email."""
    messages = [event("7", type="charge"), event("8", type="charge"), event("9", type="email")]
    fail(sqs, messages)
    rows = [
        [*(json.loads(message.body)[name] for name in columns), status]
        for message, status in zip(messages, ("captured", "declined"), strict=False)
    ]
    (shell.folder / "provider.csv").write_text("".join(f"{','.join(row)}\n" for row in [[*columns, "status"], *rows]))


def redrive_with_report(shell: Shell, sqs: SqsQueues, answers: dict[str, object]) -> str:
    """The operator says that there was a side effect only if the screen shows one."""
    terminal = Terminal(shell, sqs, "--join", "provider.csv")
    terminal.converse({EFFECT: lambda screen: "y" if "captured" in screen else "n", **answers})
    return str(terminal.output)


@pytest.mark.parametrize(
    "answers",
    [{PUBLISHED_TWICE: ["y", "n"]}, {FACTS: ["1", "y"]}],
    ids=["after the question", "in line 1"],
)
def test_a_report_that_lists_the_replaced_field_holds_its_messages_in_every_round(
    shell: Shell, sqs: SqsQueues, answers: dict[str, object]
) -> None:
    fail_with_report(shell, sqs, ["event_id"])
    for expected in (["9"], []):
        output = redrive_with_report(shell, sqs, {FIELD: "body.order_number"} | (answers if expected else {}))
        assert sent_numbers(sqs) == expected, output
        assert "provider.csv lists some of them by body.event_id" in output
        assert "Hold 2. The side effects of earlier attempts are unknown" in output
    shell.follow_note(folder_of(shell) / "incident.md", *sqs.options())
    assert consume(sqs, sqs.source) == []


def test_a_report_holds_its_charge_when_no_field_is_left(shell: Shell, sqs: SqsQueues) -> None:
    fail_with_report(shell, sqs, ["order_number"])
    answers: dict[str, object] = {FACTS: ["1", "y"], FIELD: ["body.order_number", "?"], PUBLISHED_TWICE: "?"}
    output = redrive_with_report(shell, sqs, answers)
    assert sent_numbers(sqs) == ["9"], output


@pytest.mark.parametrize("columns", [["event_id", "order_number"], ["order_number"]], ids=",".join)
def test_a_report_that_has_the_new_field_is_read_by_it(shell: Shell, sqs: SqsQueues, columns: list[str]) -> None:
    fail_with_report(shell, sqs, columns)
    output = redrive_with_report(shell, sqs, {PUBLISHED_TWICE: ["y", "n"], FIELD: "body.order_number"})
    assert sent_numbers(sqs) == ["8", "9"], output
