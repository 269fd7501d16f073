# The terms, exports, plans, ledgers and archives of release 171afe9c keep their meaning.

import json
import shutil
import subprocess

import pytest

from brokers import Message, operations
from operator_shell import EXECUTE, RESTORE, ROOT, Shell

RELEASED = ROOT / "tests/released/171afe9c"
SAMPLES = {"rabbitmq": RELEASED, "sqs": RELEASED / "sqs"}
ATTRIBUTES = {"signature": b"\0\xff", "tenant": "ร้าน-7"}


def json_lines(path):
    return [json.loads(line) for line in path.read_bytes().splitlines()]


def triage(cli, export, *arguments):
    command = [cli, "triage", export, "--terms", "terms.json", "--join", "refunds.csv", "--json", *arguments]
    result = subprocess.run(command, cwd=RELEASED, capture_output=True)
    assert result.returncode == 1, result.stderr
    return json.loads(result.stdout)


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
    """Copies the broker's sample, declares its queues again, and gives the source queue of message 3."""
    shutil.copytree(SAMPLES[queues.broker] / "plan", shell.folder / "plan")
    shutil.copytree(SAMPLES[queues.broker] / "ledgers", shell.folder / "state")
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


@pytest.mark.parametrize("broker", SAMPLES)
def test_the_export_and_terms_give_the_same_plan(cli, tmp_path, broker):
    released = json.loads((SAMPLES[broker] / "plan/plan.json").read_bytes())
    triage(cli, SAMPLES[broker] / "export.json", "--now", released["created_at"], "--plan", tmp_path / "plan")
    current = json.loads((tmp_path / "plan/plan.json").read_bytes())
    assert [len(released["messages"]), len(released["held"])] == [3, 2]
    for key in ("messages", "held"):
        for before, now in zip(released[key], current[key], strict=True):
            assert {name: now.get(name) for name in before} == before


@pytest.mark.parametrize("broker", SAMPLES)
def test_the_ledger_counts_the_redrive_of_a_message_without_an_operation_id(cli, broker):
    [ledger] = (SAMPLES[broker] / "ledgers").glob("*.jsonl")
    report = triage(cli, SAMPLES[broker] / "second-export.json", "--now", "2027-01-01T00:00:00Z", "--ledger", ledger)
    assert {it["reason"]: it["count"] for it in report["outcomes"]} == {"not_fixed": 1, "budget_used_up": 1}


def test_the_sqs_export_says_when_retention_ends(cli):
    path = SAMPLES["sqs"] / "export.json"
    deletion = triage(cli, path, "--now", json_lines(path)[3]["dlq_lab"]["retention_ends"])["first_deletion"]
    assert (deletion["number"], deletion["seconds_left"]) == (4, 0)


def test_the_archive_is_restored_and_the_plan_resumes(shell, queues, receipts):
    # Records 1 and 3 are messages 4 and 3. The release restored record 2 itself.
    cluster = json_lines(shell.ledger)[0]["cluster"]
    assert "Restored: 2." in shell.run(queues, *RESTORE, *(["--from-cluster", cluster] if cluster else []))
    released = json_lines(SAMPLES[queues.broker] / "export.json")
    assert [identity(it) for it in export(shell, queues)] == [identity(released[index]) for index in (3, 2)]

    assert "Sent: 1. Sent earlier: 2." in shell.run(queues, *EXECUTE)
    [sent] = queues.drain(receipts)
    assert operations([sent]) == ["op-1"]
    assert sent.attributes == ATTRIBUTES | ({"attempt": 3} if queues.broker == "rabbitmq" else {})

    # The script in a saved plan still reads what the current one appended.
    released_script = Shell(shell.folder, RELEASED / "plan/redrive.py")
    assert "Sent earlier: 3." in released_script.run(queues, "run", "plan")
    assert "Restored: 0." in released_script.run(queues, *RESTORE)
    assert operations(queues.drain(queues.dlq)) == ["op-2"]


@pytest.mark.parametrize("queues", ["sqs"], indirect=True)
@pytest.mark.usefixtures("receipts")
def test_a_message_that_the_release_restored_keeps_its_id_and_age(shell, queues):
    released = json_lines(SAMPLES["sqs"] / "export.json")[4]
    [copy] = queues.seed([Message(released["Body"].encode(), attributes=ATTRIBUTES)])
    # SQS assigns message IDs, so the archive is given that of the new copy.
    [archive] = (shell.folder / "state/archives").glob("*.jsonl")
    archive.write_bytes(archive.read_bytes().replace(json_lines(archive)[-1]["sent_id"].encode(), copy.id.encode()))
    assert [identity(it) for it in export(shell, queues)] == [identity(released)]
