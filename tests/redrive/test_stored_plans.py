# The plans in tests/stored/plan keep their meaning, with their terms, exports, ledgers and archives.

import json
import shutil
import subprocess
from typing import NamedTuple

import pytest
from stored import PLANS, json_lines, stored_script

from brokers import Message, operations
from operator_shell import EXECUTE, RESTORE, Shell

ATTRIBUTES = {"signature": b"\0\xff", "tenant": "ร้าน-7"}


class Sample(NamedTuple):
    # The flags that name its evidence files, and how many messages its plan sends and holds.
    joins: list[str]
    planned: int
    held: int


# Each sample's folder is named after its version and its broker.
SAMPLES = {
    "1/rabbitmq": Sample(joins=[], planned=2, held=1),
    "2/rabbitmq": Sample(joins=["--join", "refunds.csv"], planned=3, held=2),
    "2/sqs": Sample(joins=["--join", "refunds.csv"], planned=3, held=2),
}


def triage(cli, name, export, *arguments):
    """Triages one of a sample's exports with the terms of its version."""
    folder = PLANS / name
    command = [cli, "triage", folder / export, "--terms", "terms.json", *SAMPLES[name].joins, "--json", *arguments]
    result = subprocess.run(command, cwd=folder.parent, capture_output=True)
    assert result.returncode == 1, result.stderr
    return json.loads(result.stdout)


def copy_plan_and_ledger(shell, name):
    shutil.copytree(PLANS / name / "plan", shell.folder / "plan")
    shutil.copytree(PLANS / name / "ledgers", shell.folder / "state")


def export(shell, queues):
    shell.run(queues, "export", "--output", "export.json")
    return json_lines(shell.folder / "export.json")


def identity(record):
    """What a restored message keeps. RabbitMQ's fingerprint covers the body and the properties."""
    if "MessageId" not in record:
        return record["dlq_lab"]["fingerprint"]
    attributes = [record["Attributes"][name] for name in ("SentTimestamp", "DeadLetterQueueSourceArn")]
    return record["MessageId"], record["Body"], record["MessageAttributes"], attributes


@pytest.fixture
def receipts(shell, queues):
    """Copies the broker's sample of version 2, declares its queues again, and gives the source queue of message 3."""
    copy_plan_and_ledger(shell, f"2/{queues.broker}")
    if queues.broker == "sqs":
        queues.dlq = queues.client.create_queue(QueueName="billing-dlq")["QueueUrl"]
        policy = json.dumps({"deadLetterTargetArn": queues.attribute(queues.dlq, "QueueArn"), "maxReceiveCount": 1})
        sources = [
            queues.client.create_queue(QueueName=name, Attributes={"RedrivePolicy": policy})["QueueUrl"]
            for name in ("billing-payments", "billing-receipts")
        ]
        yield sources[1]
        for queue in (*sources, queues.dlq):
            queues.client.delete_queue(QueueUrl=queue)
    else:
        queues.delete_source()
        queues.channel.queue_delete(queues.dlq)
        queues.dlq = "billing.dead"
        queues.channel.queue_declare(queues.dlq, durable=True)
        for name in ("billing.payments", "billing.receipts"):
            queues.source = name
            queues.create_source()
        yield queues.source
        queues.channel.queue_delete("billing.payments")


def test_the_table_has_every_stored_plan():
    assert {str(path.parent.relative_to(PLANS)) for path in PLANS.glob("*/*/plan")} == set(SAMPLES)


@pytest.mark.parametrize("name", SAMPLES)
def test_the_export_and_terms_give_the_same_plan(cli, tmp_path, name):
    stored = json.loads((PLANS / name / "plan/plan.json").read_bytes())
    triage(cli, name, "export.json", "--now", stored["created_at"], "--plan", tmp_path / "plan")
    current = json.loads((tmp_path / "plan/plan.json").read_bytes())
    assert [len(stored["messages"]), len(stored["held"])] == [SAMPLES[name].planned, SAMPLES[name].held]
    for key in ("messages", "held"):
        for before, now in zip(stored[key], current[key], strict=True):
            assert {field: now.get(field) for field in before} == before


def test_a_plan_of_version_1_resumes_from_its_ledger(shell, rabbitmq):
    """The first of its two messages was sent. Its queues are declared again here."""
    queue, dlq = "released.orders", "released.orders.dead"
    rabbitmq.delete_source()
    rabbitmq.source, rabbitmq.dlq = queue, dlq
    rabbitmq.channel.queue_declare(dlq, durable=True)
    rabbitmq.create_source()
    copy_plan_and_ledger(shell, "1/rabbitmq")
    folder = shell.folder / "plan"
    plan = json.loads((folder / "plan.json").read_bytes())
    rabbitmq.seed([Message((folder / it["body"]).read_bytes(), it["message_id"]) for it in plan["messages"][1:]])
    assert "Sent: 1. Sent earlier: 1." in shell.run(rabbitmq, *EXECUTE)
    assert operations(rabbitmq.drain(queue)) == ["op-2"]


@pytest.mark.parametrize("name", ["2/rabbitmq", "2/sqs"])
def test_the_ledger_counts_the_redrive_of_a_message_without_an_operation_id(cli, name):
    [ledger] = (PLANS / name / "ledgers").glob("*.jsonl")
    report = triage(cli, name, "second-export.json", "--now", "2027-01-01T00:00:00Z", "--ledger", ledger)
    assert {it["reason"]: it["count"] for it in report["outcomes"]} == {"not_fixed": 1, "budget_used_up": 1}


def test_the_sqs_export_says_when_retention_ends(cli):
    retention_ends = json_lines(PLANS / "2/sqs/export.json")[3]["dlq_lab"]["retention_ends"]
    deletion = triage(cli, "2/sqs", "export.json", "--now", retention_ends)["first_deletion"]
    assert (deletion["number"], deletion["seconds_left"]) == (4, 0)


def test_the_archive_is_restored_and_the_plan_resumes(shell, queues, receipts):
    # Records 1 and 3 are messages 4 and 3. Record 2 was already restored.
    cluster = json_lines(shell.ledger)[0]["cluster"]
    assert "Restored: 2." in shell.run(queues, *RESTORE, *(["--from-cluster", cluster] if cluster else []))
    stored = json_lines(PLANS / f"2/{queues.broker}/export.json")
    assert [identity(it) for it in export(shell, queues)] == [identity(stored[index]) for index in (3, 2)]

    assert "Sent: 1. Sent earlier: 2." in shell.run(queues, *EXECUTE)
    [sent] = queues.drain(receipts)
    assert operations([sent]) == ["op-1"]
    assert sent.attributes == ATTRIBUTES | ({"attempt": 3} if queues.broker == "rabbitmq" else {})

    # The script in a saved plan still reads what the current one appended.
    stored_shell = Shell(shell.folder, stored_script(2))
    assert "Sent earlier: 3." in stored_shell.run(queues, "run", "plan")
    assert "Restored: 0." in stored_shell.run(queues, *RESTORE)
    assert operations(queues.drain(queues.dlq)) == ["op-2"]


@pytest.mark.parametrize("queues", ["sqs"], indirect=True)
@pytest.mark.usefixtures("receipts")
def test_a_message_that_a_stored_script_restored_keeps_its_id_and_age(shell, queues):
    stored = json_lines(PLANS / "2/sqs/export.json")[4]
    [copy] = queues.seed([Message(stored["Body"].encode(), attributes=ATTRIBUTES)])
    # SQS assigns message IDs, so the archive is given that of the new copy.
    [archive] = (shell.folder / "state/archives").glob("*.jsonl")
    archive.write_bytes(archive.read_bytes().replace(json_lines(archive)[-1]["sent_id"].encode(), copy.id.encode()))
    assert [identity(it) for it in export(shell, queues)] == [identity(stored)]
