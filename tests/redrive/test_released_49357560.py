# `dlq-lab redrive` resumes the folder of an incident that release 49357560 left unfinished.

import json
import shutil
import urllib.request

from brokers import in_order
from operator_shell import ROOT
from terminal import Terminal

SAMPLE = ROOT / "tests/released/49357560/guided"


def restore_queues(sqs, name, export, canaries, seed=0):
    """The first messages, the canaries, are in the source queue. The others are in the DLQ, with the plan's IDs."""
    sqs.dlq = sqs.client.create_queue(QueueName=f"{name}-dlq")["QueueUrl"]
    policy = json.dumps({"deadLetterTargetArn": sqs.attribute(sqs.dlq, "QueueArn"), "maxReceiveCount": 1})
    sqs.source = sqs.client.create_queue(QueueName=name, Attributes={"RedrivePolicy": policy})["QueueUrl"]
    records = [json.loads(line) for line in export.read_bytes().splitlines()]
    for number, record in enumerate(records[canaries:], canaries + 1):
        # The sample was recorded with these seeds, from which moto derives the message IDs.
        urllib.request.urlopen(f"http://127.0.0.1:{sqs.port}/moto-api/seed?a={seed + number}").close()
        sent = sqs.client.send_message(QueueUrl=sqs.source, MessageBody=record["Body"])
        assert sent["MessageId"] == record["MessageId"]
    sqs.reject(sqs.source)
    for record in records[:canaries]:
        sqs.client.send_message(QueueUrl=sqs.source, MessageBody=record["Body"])


def test_a_redrive_interrupted_after_its_canaries_delivers_each_message_once(shell, sqs):
    shutil.copytree(SAMPLE, shell.folder, dirs_exist_ok=True)
    restore_queues(sqs, "orders", SAMPLE / "redrive-orders-dlq/round-1/export.json", canaries=2)
    terminal = Terminal(shell, sqs)
    # The saved answers still hold, including the one about the first canary.
    terminal.answer(("Continue with the export", "y"), ("op-2 was processed?", "y"), ("Send the rest", "y"))
    terminal.finish(0)
    assert in_order(sqs.drain(sqs.source)) == ["op-1", "op-2", "op-3", "op-4"]
    assert sqs.depth(sqs.dlq) == 0
    note = (shell.folder / "redrive-orders-dlq/incident.md").read_text()
    assert all(it in note for it in ("Sent: 4.", "`INC-1`", "message 1 was processed", "message 2 was processed"))
