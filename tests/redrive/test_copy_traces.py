# A copy has another trace context than its original. That hides it neither from the question nor from the script.

import json
import shutil

from envelopes import new_id, sns
from publishes import ONE_OPERATION, consume, questions, stamped
from test_guided import fail, folder_of
from test_guided_accounts import run

from brokers import Message
from operator_shell import EXECUTE

ID = "body.Records[0].Sns.MessageId"


def invocation(step="capture", payload=None):
    notification = sns(json.dumps(payload or stamped("o-1")), "events", {"traceparent": new_id(), "step": step})
    return Message(json.dumps({"Records": [{"Sns": notification}]}).encode())


def test_the_command_asks_and_no_sends_both(shell, sqs):
    fail(sqs, [invocation(), invocation(), invocation("refund")])
    answers = {"Are these right": ["1", "y"], "Which field has": ID}
    _, output = run(shell, sqs, answers | {ONE_OPERATION: "y"})
    assert (len(questions(output)), len(consume(sqs, sqs.source))) == (1, 2), output
    status, output = run(shell, sqs, {ONE_OPERATION: "n"})
    assert (status, len(questions(output)), len(consume(sqs, sqs.source))) == (0, 1, 1), output


def test_yes_for_identical_payloads_sets_only_the_narrower_term(shell, sqs):
    fail(sqs, [invocation(payload={"order_id": "o-1"}) for _ in range(2)])
    _, output = run(shell, sqs, {"Are these right": ["1", "y"], "Which field has": ID, ONE_OPERATION: "y"})
    terms = json.loads((folder_of(shell) / "round-1/terms.json").read_bytes())
    assert ("one-per-payload" in terms, "hold-copies" in terms, sqs.depth(sqs.source)) == (True, False, 1), output


def test_the_script_finds_the_earlier_send(shell, sqs):
    # Triage gets no ledger.
    for step, status in (("capture", 0), ("refund", 0), ("capture", 1)):
        fail(sqs, [invocation(step)])
        shutil.rmtree(shell.folder / "plan", ignore_errors=True)
        shell.triage(sqs, operation=ID, hold_copies=True)
        shell.run(sqs, *EXECUTE, status=status)
        assert len(consume(sqs, sqs.source)) == 1 - status
