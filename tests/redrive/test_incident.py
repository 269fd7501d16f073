# The incident of 300 messages, finished on each broker with the CLI and the script that it writes.

import csv
import json
import re
import subprocess
import sys
from collections import Counter, defaultdict
from datetime import UTC, datetime
from pathlib import Path

from brokers import Message, Queues, operations, wait_until
from operator_shell import EXECUTE, ROOT, Shell

INCIDENT = ROOT / "tests/triage/incident"


def seed_incident(folder: Path, queues: Queues) -> list[tuple[Message, dict[str, str]]]:
    """Generates the incident at the current time. Returns each live message with its expected decision."""
    now = datetime.now(UTC).isoformat(timespec="seconds")
    subprocess.run([sys.executable, INCIDENT / "generate.py", folder, "--now", now], check=True)
    text = (folder / "export.json").read_text(encoding="utf-8")
    messages = {}
    while text:
        response, end = json.JSONDecoder().raw_decode(text)
        text = text[end:].lstrip()
        for raw in response["Messages"]:
            attributes = {name: value["StringValue"] for name, value in raw["MessageAttributes"].items()}
            messages[raw["MessageId"]] = Message(raw["Body"].encode(), raw["MessageId"], attributes)
    queues.seed(list(messages.values()))
    log = folder / "consumer-log.csv"
    log.write_text(re.sub(r"[0-9a-f-]{36}", lambda old: str(messages[old[0]].id), log.read_text()))
    terms = json.loads((INCIDENT / "terms.json").read_text())
    del terms["now"]
    (folder / "terms.json").write_text(json.dumps(terms))
    with (folder / "truth.csv").open() as truth:
        return [(messages[row["message_id"]], row) for row in csv.DictReader(truth)]


def contents(messages: list[Message]) -> Counter[tuple[bytes, str]]:
    return Counter((message.body, json.dumps(message.attributes)) for message in messages)


def test_incident(cli: Path, shell: Shell, queues: Queues) -> None:
    truth = seed_incident(shell.folder, queues)
    # moto omits DeadLetterQueueSourceArn, and RabbitMQ has no body digest.
    unedited, source = ([], ["--to", queues.source]) if queues.broker == "sqs" else (["--unedited"], [])

    def triage(export: str, plan: str, *arguments: str) -> int:
        evidence = ["--join", "consumer-log.csv", "--join", "provider.csv", "--created", "body.created_at"]
        command = [str(cli), "triage", export, *evidence, "--terms", "terms.json", "--dead", *unedited, "--plan", plan]
        assert subprocess.run([*command, *arguments], cwd=shell.folder).returncode == 1
        shell.script = shell.folder / plan / "redrive.py"
        return len(json.loads((shell.folder / plan / "plan.json").read_bytes())["messages"])

    # Five commands: get the script, export, triage, execute (killed after the fifth send), execute again.
    shell.script = shell.folder / "redrive.py"
    shell.script.write_bytes(subprocess.check_output([cli, "triage", "--script"]))
    shell.run(queues, "export", "--output", "dlq.json")
    assert triage("dlq.json", "plan") == 170
    shell.kill_at(queues, queues.DELETE, "request", *source, nth=5)
    wait_until(lambda: queues.depth(queues.dlq) == 296)
    assert "Sent: 165. Sent earlier: 5. Held: 130." in shell.run(queues, *EXECUTE, *source)

    # Nothing more is sent by the same plan, or by a new one, whether or not triage saw the ledger.
    assert "Sent: 0. Sent earlier: 170." in shell.run(queues, *EXECUTE, *source)
    shell.run(queues, "export", "--output", "rest.json")
    assert triage("rest.json", "with-ledger", "--ledger", str(shell.ledger)) == 0
    assert triage("rest.json", "without-ledger") == 20
    output = shell.run(queues, "run", "without-ledger", "--execute", *source, status=1)
    assert ("Sent: 0. Sent earlier: 0." in output, output.count(" duplicate: ")) == (True, 20)

    # Each operation arrived once, with its bytes and attributes, and the rest are still in the DLQ.
    arrived, held = queues.drain(queues.source), queues.drain(queues.dlq)
    assert (len(set(operations(arrived))), len(held)) == (170, 130)
    assert contents(arrived) == contents([message for message, row in truth if row["action"] == "redrive"])
    assert contents(held) == contents([message for message, row in truth if row["action"] == "hold"])

    # The note lists each held message under a heading that only messages with its cause share.
    sections = (shell.folder / "plan/incident.md").read_text(encoding="utf-8").split("\n#")
    causes = {message.id: row["why"] if row["action"] == "hold" else "duplicate" for message, row in truth}
    by_section = defaultdict(set)
    for message in held:
        [section] = [section for section in sections if str(message.id) in section]
        by_section[section].add(causes[message.id])
    assert sorted(map(sorted, by_section.values())) == [[cause] for cause in sorted(set(causes.values()))]
