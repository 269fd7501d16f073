# Where the stored samples are, and how to recreate the SQS queues of a stored incident.

import json
import urllib.request
from pathlib import Path
from typing import Any

from brokers import SqsQueues
from operator_shell import ROOT

ANSWERS = ROOT / "tests/stored/answers"
RABBITMQ_ANSWERS = ANSWERS / "9/redrive-quotes-dlq"
PLANS = ROOT / "tests/stored/plan"


def stored_script(plan_version: int) -> Path:
    """The redrive.py that was saved with a plan. It shares its ledger with every later script."""
    return PLANS / f"{plan_version}/rabbitmq/plan/redrive.py"


def json_lines(path: Path) -> list[dict[str, Any]]:
    return [json.loads(line) for line in path.read_bytes().splitlines()]


def restore_queues(sqs: SqsQueues, dlq_name: str, export: Path, already_sent: int, seed: int) -> list[str]:
    """Puts the first messages of the export in their source queue, and the others in the DLQ with their stored IDs.

    Returns the source queues. The first becomes `sqs.source`.
    """
    sqs.dlq = sqs.client.create_queue(QueueName=dlq_name)["QueueUrl"]
    policy = json.dumps({"deadLetterTargetArn": sqs.attribute(sqs.dlq, "QueueArn"), "maxReceiveCount": 1})
    sources = {}

    def send(record: dict[str, Any]) -> tuple[str, str]:
        queue = sources[source_name(record)]
        attributes = record.get("MessageAttributes", {})
        sent = sqs.client.send_message(QueueUrl=queue, MessageBody=record["Body"], MessageAttributes=attributes)
        return queue, sent["MessageId"]

    records = json_lines(export)
    for name in dict.fromkeys(map(source_name, records)):
        sources[name] = sqs.client.create_queue(QueueName=name, Attributes={"RedrivePolicy": policy})["QueueUrl"]
    for number, record in enumerate(records[already_sent:], already_sent + 1):
        # The sample was recorded with these seeds, from which moto derives the message IDs.
        urllib.request.urlopen(f"http://127.0.0.1:{sqs.port}/moto-api/seed?a={seed + number}").close()
        queue, message_id = send(record)
        assert message_id == record["MessageId"]
        sqs.reject(queue)
    for record in records[:already_sent]:
        send(record)
    sqs.source = sources[source_name(records[0])]
    return list(sources.values())


def source_name(record: dict[str, Any]) -> str:
    return record["Attributes"]["DeadLetterQueueSourceArn"].rpartition(":")[2]
