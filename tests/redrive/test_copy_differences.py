# Which differences the question about copies lists: for a pair with many, and for a set of more than two.

import json
import re
import shlex

from envelopes import new_id
from publishes import ONE_OPERATION, process, publish, questions
from test_guided import fail
from test_guided_accounts import run

from operator_shell import finish
from terminal import INTERRUPT

PER_PUBLISH = ["correlation_id", "created_at", "emitted_at", "message_id", "msg_id", "occurred_at", "published_at"]
ADVICE = "If only some are copies"


def question(shell, queues):
    [screen] = questions(run(shell, queues, {ONE_OPERATION: INTERRUPT})[1])
    return screen


def test_the_cut_takes_the_per_publish_fields_first_and_names_them(shell, queues):
    def event(action):
        payload = {"order_id": "o-1", "event_id": new_id()} | {name: new_id() for name in PER_PUBLISH}
        return publish("raw", payload, attributes={"Request-Id": new_id(), "step": action})

    fail(queues, [event("capture"), event("refund")])
    screen = question(shell, queues)
    listed = re.findall(r"Differs: (\S+): (\S+ / \S+)", screen)
    assert (len(listed), listed[0][0].endswith(".step"), listed[0][1]) == (8, True, "capture / refund"), screen
    assert "body.published_at" in screen.partition("Other fields that differ: ")[2], screen
    assert ADVICE not in screen


def test_what_an_envelope_says_about_the_operation_comes_before_its_ids(shell, sqs):
    messages = [publish("eventbridge", {"order_id": "o-1"} | {it: new_id() for it in PER_PUBLISH}) for _ in range(2)]
    for message, resource in zip(messages, ("captures", "refunds"), strict=True):
        message.body = json.dumps(json.loads(message.body) | {"resources": [resource]}).encode()
    fail(sqs, messages)
    assert question(shell, sqs).split("Differs: ")[1].startswith("body.resources[0]: captures / refunds")


def fail_fares(queues, hours):
    times = [f"2026-01-01T{hour:02}:00:00Z" for hour in hours]
    fail(queues, [publish("raw", {"event_id": new_id(), "card_id": "c-1", "tapped": {"ts": it}}) for it in times])


def test_a_set_of_three_shows_each_and_its_advice_sends_only_the_real_fares(shell, queues):
    fail_fares(queues, [8, 19, 19])
    status, output = run(shell, queues, {ONE_OPERATION: "?"})
    [screen] = questions(output)
    values = "body.tapped.ts #1 2026-01-01T08:00:00Z #2 2026-01-01T19:00:00Z #3 2026-01-01T19:00:00Z"
    assert all(it in screen for it in ("Messages of this set in the DLQ: 3.", values, ADVICE, "--message")), screen

    command = re.search(r"redrive\.py (archive \S+ .*?--reason TEXT)", output)[1].replace("--held", "--message 3")
    finish(shell.start([], *shlex.split(command.replace("PASSWORD", "guest")), *queues.options(), "--execute"), 0)
    status, output = run(shell, queues, {ONE_OPERATION: "n"})
    hours = sorted(it["tapped"]["ts"][11:13] for it in process(queues, queues.source))
    assert (status, hours) == (0, ["08", "19"]), output


def test_a_set_of_twelve_lists_ten_and_says_that_the_others_were_not_compared(shell, sqs):
    fail_fares(sqs, range(12))
    screen = question(shell, sqs)
    assert re.findall(r"#(\d+) 2026-01-01T", screen) == [str(it) for it in range(1, 11)], screen
    assert ("in the DLQ: 12." in screen, "Not everything was compared" in screen) == (True, True), screen


def test_the_example_of_several_sets_is_the_largest(shell, sqs):
    fail(sqs, [publish("raw", {"event_id": new_id(), "order_id": "o-1"}) for _ in range(2)])
    fail_fares(sqs, [8, 19, 19])
    screen = question(shell, sqs)
    assert all(it in screen for it in ("in the DLQ: 3.", "#5 2026-01-01T19", ADVICE)), screen
