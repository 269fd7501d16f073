# The attributes that SNS adds to a failed delivery never identify an operation.

import json
import subprocess

import pytest
from test_guided import folder_of
from test_guided_accounts import run

from brokers import Message
from operator_shell import EXECUTE

PATH = "MessageAttributes.RequestID.StringValue"
ORDERS = ["A-1", "A-2", "A-1", "A-3"]


def undelivered(sqs):
    """With raw delivery. The first order was published twice."""
    failure = {"ErrorCode": "AWS.SimpleQueueService.NonExistentQueue", "ErrorMessage": "denied"}
    return sqs.seed(
        [
            Message(json.dumps({"order_id": name}).encode(), attributes={"RequestID": f"request-{number}", **failure})
            for number, name in enumerate(ORDERS)
        ]
    )


def delivered(sqs):
    return sorted(json.loads(it.body)["order_id"] for it in sqs.drain(sqs.source))


@pytest.mark.parametrize("is_chosen", [False, True], ids=["proposed", "chosen"])
def test_the_guided_command_sends_an_order_once(shell, sqs, is_chosen):
    undelivered(sqs)
    answers = {"Which queue should get": sqs.source, "y to send to": "y", "Go through them now": "n"}
    edits = {"Are these right": ["1", "y"], "Which field has": PATH} if is_chosen else {}
    _, output = run(shell, sqs, answers | edits)
    assert delivered(sqs) == ["A-1", "A-2", "A-3"], output
    saved = json.loads((folder_of(shell) / "answers.json").read_bytes())["operation"]
    assert saved == (PATH if is_chosen else "body.order_id")
    assert ("cannot show duplicates" in output, PATH in output) == (is_chosen, is_chosen), output
    assert "request-" not in output.partition("Sent canary")[2].partition("was processed?")[0]


def test_triage_offers_the_order_and_holds_the_second_copy_under_the_request_id(shell, sqs):
    undelivered(sqs)
    plan = shell.triage(sqs, operation=PATH)
    assert ([it["operation_id"] for it in plan["messages"]], [it["cause"] for it in plan["held"]]) == (
        ["request-0", "request-1", "request-3"],
        ["duplicate"],
    )
    report = subprocess.run([shell.cli, "triage", "plan.json"], cwd=shell.folder, capture_output=True, text=True).stdout
    assert ("body.order_id" in report, PATH in report) == (True, False), report


def test_a_saved_plan_with_request_ids_sends_one_copy_of_a_body(shell, sqs):
    messages = undelivered(sqs)
    for message in messages:
        message.attributes["operation"] = message.attributes["RequestID"]
    shell.plan(sqs, messages)
    output = shell.run(sqs, *EXECUTE, "--to", sqs.source, status=1)
    assert (" failure_id: " in output, " duplicate: " in output, sqs.depth(sqs.dlq)) == (True, True, 1)
    assert delivered(sqs) == ["A-1", "A-2", "A-3"]
