# What the question about copies shows, and how its sets are answered separately.

import pytest
from envelopes import new_id
from publishes import ONE_OPERATION, SETS, THIS_SET, processed_orders, publish, questions, stamped
from test_guided import fail, folder_of
from test_guided_accounts import run
from test_guided_groups import EFFECT, FACTS

from brokers import order
from terminal import INTERRUPT, Terminal

LIMIT = "cannot show a second publish"


def only_orders_are_copies(screen):
    assert ("o-1" in screen) != ("top-up" in screen), screen
    return "y" if "o-1" in screen else "n"


SEPARATELY = {ONE_OPERATION: "e", THIS_SET: only_orders_are_copies}


def fail_two_sets(sqs):
    fail(sqs, [publish("sns", stamped(it)) for it in ("o-1", "top-up", "o-1", "top-up")])


def test_the_question_shows_the_kind_and_each_field_that_differs(shell, sqs):
    payloads = [
        {"order_id": "o-1", "amount": 5, "meta": {"request_id": f"r-{it}"}, "published_at": f"2026-01-01T00:00:0{it}Z"}
        for it in (1, 2)
    ]
    fail(sqs, [publish("sns", it, kind="paid") for it in payloads])
    _, output = run(shell, sqs, {ONE_OPERATION: INTERRUPT})
    assert len(questions(output)) == 1, output
    [screen] = questions(output)
    assert all(it in screen for it in (f"{SETS} 1.", "#1 ", "#2 ", "Kind: topic=", "order-paid")), screen
    differences = screen.split("Differs: ")[1:]
    assert any("meta.request_id: r-1 / r-2" in it.replace('"', "") for it in differences), screen
    assert any("published_at: " in it and "00:00:01Z" in it and "00:00:02Z" in it for it in differences), screen
    assert not any("amount" in it.split()[0] or "order_id" in it.split()[0] for it in differences), screen


def test_one_set_is_held_and_the_other_is_sent(shell, sqs):
    fail_two_sets(sqs)
    status, output = run(shell, sqs, SEPARATELY)
    assert (processed_orders(sqs), status) == (["o-1", "top-up", "top-up"], 1), output
    assert (f"{SETS} 2." in output, output.count(THIS_SET)) == (True, 2), output
    shell.follow_note(folder_of(shell) / "incident.md", *sqs.options())
    assert (processed_orders(sqs), sqs.depth(sqs.dlq)) == ([], 1)


def test_the_commands_in_the_note_keep_both_answers(shell, sqs):
    fail_two_sets(sqs)
    # The operator stops at the canary, and leaves the rest to the note's commands.
    _, output = run(shell, sqs, SEPARATELY | {"was processed?": INTERRUPT})
    shell.follow_note(folder_of(shell) / "incident.md", *sqs.options())
    assert (processed_orders(sqs), sqs.depth(sqs.dlq)) == (["o-1", "top-up", "top-up"], 1), output


def test_separate_answers_survive_an_interruption(shell, sqs):
    fail_two_sets(sqs)
    run(shell, sqs, SEPARATELY | {EFFECT: INTERRUPT})
    status, output = run(shell, sqs, SEPARATELY)
    assert (processed_orders(sqs), status, questions(output)) == (["o-1", "top-up", "top-up"], 1, []), output


@pytest.mark.parametrize(
    ("message", "is_per_publish"),
    [
        (publish("sns", {"order_id": "o-1"}), True),
        (publish("raw", {"event_id": new_id(), "order_id": "o-1"}), True),
        (order("o-1"), False),
    ],
    ids=["MessageId", "event_id", "operation_id"],
)
def test_line_1_gives_the_limit_of_a_per_publish_id(shell, sqs, message, is_per_publish):
    fail(sqs, [message])
    terminal = Terminal(shell, sqs)
    terminal.expect(FACTS)
    terminal.interrupt()
    assert (LIMIT in terminal.output.partition(" 1 ")[2].partition(" 2 ")[0]) == is_per_publish, terminal.output


def test_the_orders_own_field_holds_a_copy_that_no_question_finds(shell, sqs):
    fail(sqs, [publish("raw", {"event_id": new_id(), "order_number": 7, "amount": 5}) for _ in range(2)])
    status, output = run(shell, sqs, {FACTS: ["1", "y"], "Which field has": "body.order_number"})
    assert (status, questions(output), sqs.depth(sqs.source)) == (1, [], 0), output
