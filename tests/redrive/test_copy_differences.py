# Which differences the question about copies lists: for a pair with many, and for a set of more than two.

import json
import re

from envelopes import new_id
from publishes import ONE_OPERATION, publish, questions
from test_guided import fail
from test_guided_accounts import run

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
