# Triage and the script apply one identity rule, so they agree on generated RabbitMQ histories.

import csv
import json
import random
import subprocess
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta
from unittest.mock import Mock

import pika

from operator_shell import YES
from redrive.console import RefusalError
from redrive.identity import Identity
from redrive.ledger import Ledger
from redrive.likeness import Likeness
from redrive.plan import Planned
from redrive.rabbitmq_message import Delivery
from redrive.records import json_line, rfc3339

BROKER = Mock(identity="rabbitmq:%2F:dead", cluster=None, has_unique_ids=False, queue_name=lambda name: name)
NOW = datetime.now(UTC).replace(microsecond=0)


def message(operation, minutes_ago, *, note="", retries=None, redrive_id=None, is_dead_lettered=True):
    """A message in the DLQ. With `retries`, it is a Dramatiq job."""
    at = NOW - timedelta(minutes=minutes_ago)
    fields = {"operation_id": operation, "note": note}
    if retries is not None:
        fields |= {"actor_name": "job", "message_id": operation, "options": {"retries": retries}}
    death = {"queue": "work", "reason": "rejected", "count": 1, "time": at, "exchange": "", "routing-keys": ["work"]}
    headers = {"x-death": [death]} if is_dead_lettered else {"rbs2-source-queue": "work"}
    headers |= {"x-dlq-lab-redrive-id": redrive_id} if redrive_id else {}
    properties = pika.BasicProperties(headers=headers, timestamp=int(at.timestamp()))
    return Delivery("", "dead", b"".join(properties.encode())).to_message(json.dumps(fields).encode())


def history(rng, operation):
    """Up to two sends, 40 and 20 minutes ago, and a message that is in the DLQ now."""
    is_job, events = rng.random() < 0.3, []
    sends = rng.choice([0, 1, 1, 2])
    for redrive in range(1, sends + 1):
        sent = message(operation, 65 - 20 * redrive, retries=0 if is_job else None)
        base = {
            "operation_id": operation,
            "redrive": redrive,
            "at": rfc3339(NOW - timedelta(minutes=60 - 20 * redrive)),
        }
        details = {"sha256": sent.sha256, "fingerprint": sent.fingerprint, "copies": 1, "origin": "work"}
        details |= {
            "destination": "work",
            "redrive_id": f"{operation}/{redrive}",
            "job": sent.job and sent.job._asdict(),
        }
        endings = [["sent", "deleted"]] * 3 + [["sent"], ["failed"], []]
        results = rng.choice(endings) if redrive == sends else endings[0]
        events += [base | details | {"event": "intent"}, *(base | {"event": it} for it in results)]
    is_traceable = sends and events[-1]["event"] != "failed" and rng.random() < 0.3
    return events, message(
        operation,
        5 if is_traceable else rng.choice([50, 45, 30, 5]),
        note=rng.choice(["", "", "", "edited"]),
        retries=rng.choice([0, 2]) if is_job else None,
        redrive_id=f"{operation}/{rng.randint(1, sends)}" if is_traceable else None,
        is_dead_lettered=rng.random() < 0.8,
    )


def is_sent_by_script(identity, operation, live):
    names = {"key": "", "number": 1, "message_id": None, "operation_id": operation, "source": "work"}
    unset = dict.fromkeys(["fingerprint", "fifo_group", "cause", "origin", "destination"])
    payload = {"payload_sha256": None, "likeness": Likeness.from_json({})}
    payload |= dict.fromkeys(["one_per_payload", "hold_copies"], False)
    flags = dict.fromkeys(["is_unanswered", "may_be_copy", "independent_queues", "idempotent_consumer"], False)
    try:
        identity.check(
            Planned(**names, **unset, **flags, **payload, sha256=live.sha256, deadline=NOW, redrives=9, size=0),
            "work",
            live,
        )
    except RefusalError:
        return False
    return True


def test_triage_approves_exactly_what_the_script_would_send(cli, tmp_path):
    rng = random.Random(1)
    histories = {f"op-{number}": history(rng, f"op-{number}") for number in range(1500)}
    with ExitStack() as stack:
        path = Ledger(tmp_path, BROKER, stack).path
    with path.open("ab") as file:
        file.writelines(json_line(event) for events, _ in histories.values() for event in events)
    with ExitStack() as stack:
        ledger = Ledger(tmp_path, BROKER, stack)
    for _, live in histories.values():
        live.record["dlq_lab"]["retry_of"] = getattr(ledger.retried(live), "redrive_id", None)
    (tmp_path / "export.json").write_bytes(b"".join(json_line(live.record) for _, live in histories.values()))
    (tmp_path / "terms.json").write_text(json.dumps(YES | {"budget": 9, "created": rfc3339(NOW - timedelta(hours=2))}))
    command = [cli, "triage", "export.json", "--terms", "terms.json", "--ledger", path, "--csv"]
    report = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True).stdout
    rows = {row["operation_id"]: row for row in csv.DictReader(report.splitlines())}

    identity = Identity(ledger, BROKER)
    sent = {operation: is_sent_by_script(identity, operation, live) for operation, (_, live) in histories.items()}
    for operation, (events, live) in histories.items():
        assert sent[operation] == (rows[operation]["decision"] == "REDRIVE"), f"{rows[operation]}\n{events}\n{live}"
    assert 300 < sum(sent.values()) < 1200
