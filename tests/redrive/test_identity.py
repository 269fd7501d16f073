# Which earlier sends count for a message: by operation and queue, or by lineage if it has no operation ID.

import json

import pytest
from stored import stored_script

from brokers import Message, operations, order
from operator_shell import ARCHIVE, EXECUTE, Shell


@pytest.fixture
def two_queues(sqs, shell):
    """One event failed in two queues. The plan has both copies."""
    other = sqs.add_source()

    def plan(**statements):
        shell.plan(sqs, copies, **statements)
        path = shell.folder / "plan/plan.json"
        contents = json.loads(path.read_bytes())
        contents["messages"][1]["source"] = sqs.attribute(other, "QueueArn")
        path.write_text(json.dumps(contents))

    copies = sqs.seed([order("a"), order("a")])
    return other, plan


def test_a_second_queue_needs_the_statement_and_is_never_reported_as_sent(shell, sqs, two_queues):
    other, plan = two_queues
    plan()
    for _ in range(2):
        assert "--independent-queues" in shell.run(sqs, *EXECUTE, status=1)
        assert (sqs.depth(sqs.source), sqs.depth(other)) == (1, 0)
    plan(independent_queues=True)
    assert "Sent: 1. Sent earlier: 1." in shell.run(sqs, *EXECUTE)
    assert (sqs.depth(sqs.source), sqs.depth(other), sqs.depth(sqs.dlq)) == (1, 1, 0)
    # The script of a stored plan still reads the ledger.
    assert "Sent earlier: 2." in Shell(shell.folder, stored_script(1)).run(sqs, "run", "plan")


@pytest.mark.parametrize("destination", [None, "orders"])
def test_a_send_whose_queue_cannot_be_resolved_counts_for_every_queue(shell, sqs, two_queues, destination):
    other, plan = two_queues
    plan(independent_queues=True)
    shell.run(sqs, *EXECUTE, "--max", "1")
    lines = [json.loads(line) for line in shell.ledger.read_bytes().splitlines()]
    lines[1] |= {"destination": destination, "origin": None}
    shell.ledger.write_text("".join(json.dumps(line) + "\n" for line in lines))
    assert " duplicate: " in shell.run(sqs, *EXECUTE, status=1)
    assert sqs.depth(other) == 0


def test_the_same_operation_with_another_body_is_a_conflict(shell, queues):
    shell.plan(queues, queues.seed([order("a")]))
    shell.run(queues, *EXECUTE)
    queues.drain(queues.source)
    shell.plan(queues, queues.seed([Message(b'{"operation_id": "a", "type": "refund"}', "m-2")]))
    output = shell.run(queues, *EXECUTE, status=1)
    assert (" conflict: " in output, "Sent earlier: 0." in output, queues.depth(queues.source)) == (True, True, 0)


def test_equal_messages_without_ids_are_each_sent_within_their_budget(shell, rabbitmq):
    def plan(count, redrives):
        statements = {"operation_id": "message:1", "idempotent_consumer": True, "redrives": redrives}
        shell.plan(rabbitmq, [Message(order("a").body)] * count, **statements)

    rabbitmq.seed([Message(order("a").body)] * 2)
    plan(2, redrives=0)
    shell.run(rabbitmq, *EXECUTE, "--max", "1")
    plan(1, redrives=0)
    assert "Sent: 1. Sent earlier: 0." in shell.run(rabbitmq, *EXECUTE)
    rabbitmq.reject(2)
    plan(2, redrives=0)
    shell.run(rabbitmq, *EXECUTE, status=1)
    assert rabbitmq.depth(rabbitmq.source) == 0
    plan(2, redrives=1)
    shell.run(rabbitmq, *EXECUTE)
    assert rabbitmq.depth(rabbitmq.source) == 2


def test_a_message_that_was_exported_twice_is_sent_and_not_archived(shell, queues):
    messages = queues.seed([order("a")])
    shell.plan(queues, messages, messages)
    shell.start(queues.options(), *ARCHIVE, "--held").wait()
    shell.run(queues, *EXECUTE)
    assert operations(queues.drain(queues.source)) == ["a"]


def test_a_body_that_was_edited_in_the_export_is_held(shell, rabbitmq):
    messages = rabbitmq.seed([order("a")])
    shell.run(rabbitmq, "export", "--output", "export.json")
    fingerprint = json.loads((shell.folder / "export.json").read_bytes())["dlq_lab"]["fingerprint"]
    shell.plan(rabbitmq, messages, fingerprint=fingerprint, sha256="0" * 64)
    assert " body_changed: " in shell.run(rabbitmq, *EXECUTE, status=1)
