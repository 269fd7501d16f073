# Messages that an export could not read are never explained as SQS's lagging count.

import json

import pytest
from disturbance import end_visibility_timeouts, hide
from sqs_gateway import gateway_to, lagging_at
from test_guided import fail, folder_of, names
from test_guided_accounts import run
from test_guided_pass import NEXT_ROUND

from brokers import operations, order
from terminal import INTERRUPT


@pytest.fixture
def five_hidden(sqs):
    fail(sqs, [order(name) for name in names(12)])
    hide(sqs, 5)


@pytest.mark.usefixtures("five_hidden")
@pytest.mark.parametrize("next_round", ["n", "y"])
def test_five_unread_messages_are_not_normal_until_an_export_has_them(shell, sqs, next_round):
    status, output = run(shell, sqs, {NEXT_ROUND: next_round})
    assert (status, "Only 7 of about 12" in output, "normal" in output) == (1, True, False), output
    assert "SQS still counts about 5. They may be hidden" in output, output
    assert "normal" not in (folder_of(shell) / "incident.md").read_text()

    # The seven deletes could still explain the count.
    status, output = run(shell, sqs)
    assert (status, "normal" in output) == (1, False), output

    end_visibility_timeouts(sqs)
    with gateway_to(sqs, after=lagging_at(12)) as gateway:
        status, output = run(shell, sqs, {"Is this a new incident": "n"}, port=gateway.server_port)
    assert (status, "That is normal" in output, operations(sqs.drain(sqs.source))) == (0, True, names(12)), output


@pytest.mark.usefixtures("five_hidden")
def test_a_resumed_run_remembers_that_its_export_was_partial(shell, sqs):
    run(shell, sqs, {"was processed?": INTERRUPT})
    status, output = run(shell, sqs, {NEXT_ROUND: "n"})
    assert (status, "normal" in output, sqs.depth(sqs.source)) == (1, False, 7), output


@pytest.mark.usefixtures("five_hidden")
def test_the_dlq_is_empty_once_the_other_reader_has_deleted_them(shell, sqs):
    run(shell, sqs, {NEXT_ROUND: "n"})
    sqs.client.purge_queue(QueueUrl=sqs.dlq)
    status, output = run(shell, sqs)
    assert (status, "The DLQ is empty." in output) == (0, True), output


@pytest.mark.usefixtures("five_hidden")
def test_an_export_of_version_6_is_not_taken_for_whole(shell, sqs):
    run(shell, sqs, {"was processed?": INTERRUPT})
    path = folder_of(shell) / "answers.json"
    saved = json.loads(path.read_bytes())
    del saved["missed"]
    path.write_text(json.dumps(saved | {"version": 6}))
    status, output = run(shell, sqs, {NEXT_ROUND: "n"})
    assert (status, "normal" in output, sqs.depth(sqs.source)) == (1, False, 7), output
