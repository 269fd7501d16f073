# `dlq-lab redrive` resumes the folders of release af0ff6bf, whose exports have an order that was published twice.

import json
import shutil

from publishes import ONE_OPERATION, processed_orders
from sqs_gateway import gateway_to, lagging_at
from test_guided_accounts import run
from test_guided_incidents import FACTS, NEW_INCIDENT, fail_invoices
from test_released_49357560 import restore_queues

from brokers import SqsQueues
from operator_shell import ROOT, Shell
from terminal import INTERRUPT

SAMPLE = ROOT / "tests/released/af0ff6bf/guided"


def test_an_approved_plan_sends_what_it_lists_and_its_incident_can_be_closed(shell: Shell, sqs: SqsQueues) -> None:
    shutil.copytree(SAMPLE, shell.folder, dirs_exist_ok=True)
    restore_queues(sqs, "shop", SAMPLE / "redrive-shop-dlq/round-1/export.json", canaries=1, seed=400)
    with gateway_to(sqs, after=lagging_at(2)) as gateway:
        status, output = run(shell, sqs, port=gateway.server_port)
    assert (status, ONE_OPERATION in output, processed_orders(sqs)) == (0, False, ["o-1", "o-2", "o-2"]), output
    fail_invoices(sqs)
    assert "redrive-shop-dlq-2" in run(shell, sqs, {NEW_INCIDENT: "y", FACTS: INTERRUPT})[1]


def test_saved_answers_are_kept_and_only_the_new_question_is_added(shell: Shell, sqs: SqsQueues) -> None:
    shutil.copytree(SAMPLE, shell.folder, dirs_exist_ok=True)
    folder = shell.folder / "redrive-stock-dlq"
    restore_queues(sqs, "stock", folder / "round-1/export.json", canaries=0, seed=500)
    before = json.loads((folder / "answers.json").read_bytes())
    status, output = run(shell, sqs, {ONE_OPERATION: "y", FACTS: INTERRUPT})
    assert (status, processed_orders(sqs)) == (1, ["o-1", "o-2"]), output
    after = json.loads((folder / "answers.json").read_bytes())
    assert (before["version"], after["version"], after["operation"]) == (4, 7, "Body.MessageId")
    assert before["current"]["answers"].items() <= after["current"]["answers"].items()
