# `dlq-lab redrive` names the fact that is missing, and the fields that could supply it.

import json

import pytest
from test_celery_retries import WORKERS
from test_guided import fail
from test_guided_groups import EFFECT, FACTS, body, publish

from brokers import order
from terminal import Terminal

FIELD, UNASKED = "Which field has the same value", "The fix is not confirmed"


def test_messages_without_an_id_are_offered_the_hash_of_their_body(shell, sqs):
    emails = [body(subject=f"Welcome {number}") for number in range(25)]
    fail(sqs, [*emails, emails[0]])
    terminal = Terminal(shell, sqs)
    assert terminal.converse({"process one twice": "n"}) == 1
    table, _, plan = terminal.output.partition("Hold 26. They have no usable operation ID")
    assert ("body_sha256" in table, "body_sha256" in plan, UNASKED in terminal.output) == (True, True, False)
    [note] = shell.folder.glob("redrive-*/incident.md")
    assert UNASKED not in note.read_text()
    assert sqs.depth(sqs.source) == 0

    assert Terminal(shell, sqs).converse({FACTS: ["1", "y"], FIELD: "body_sha256"}) == 1
    assert sorted(it.body for it in sqs.drain(sqs.source)) == sorted(it.body for it in emails)


@pytest.mark.parametrize(
    ("line", "question", "reason"),
    [
        ("3", "How long after", "No time to live"),
        ("5", "How many redrives", "No redrive budget"),
        ("7", "Are the bodies", "The body cannot be verified"),
        ("8", "support their schema", "The consumer's supported schemas"),
    ],
)
def test_a_hold_names_the_unknown_fact_and_no_unasked_question(shell, rabbitmq, line, question, reason):
    fail(rabbitmq, [order("a")])
    terminal = Terminal(shell, rabbitmq)
    assert terminal.converse({FACTS: [line, "y"], question: "?"}) == 1
    assert (f"Hold 1. {reason}" in terminal.output, UNASKED in terminal.output) == (True, False)
    assert rabbitmq.depth(rabbitmq.source) == 0


@pytest.mark.parametrize(
    ("path", "flags"),
    [("body[0][0]", []), ("body[1].order.ref", ["--by", "body[1].currency"]), ("properties.headers.ref", [])],
)
def test_the_hint_lists_the_fields_whose_values_are_in_the_evidence_file(shell, rabbitmq, path, flags):
    for number in range(6):
        ids = {path: f"o-{number}"}
        keywords = {"number": number, "currency": "THB", "order": {"ref": ids.get("body[1].order.ref")}}
        headers = {"lang": "py", "task": "shop.charge", "id": f"t-{number}", "ref": ids.get("properties.headers.ref")}
        publish(rabbitmq, "order.charge", [[ids.get("body[0][0]")], keywords, {}], headers=headers)
    rabbitmq.reject(6)
    rows = [f"ch-{number},o-{number},THB,{'declined' if number % 2 else 'paid'}" for number in range(1, 6)]
    (shell.folder / "report.csv").write_text("\n".join(["charge,order,currency,status", *rows]))

    terminal = Terminal(shell, rabbitmq, "--join", "report.csv", *flags)
    answers = {FACTS: ["1", "y"], FIELD: path, EFFECT: lambda screen: "n" if "=declined" in screen else "?"}
    assert terminal.converse(answers | {WORKERS: "y"}) == 1
    assert terminal.output.count(f"whose values it has: {path} y to confirm") == 1, terminal.output
    assert f"Found: {path}" in terminal.output
    assert [json.loads(it.body)[1]["number"] for it in rabbitmq.drain(rabbitmq.source)] == [1, 3, 5], terminal.output
