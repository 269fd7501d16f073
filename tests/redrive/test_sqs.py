# Receipt handles, FIFO groups and attributes on SQS.

import json

import pytest

from brokers import SqsQueues, operations, order, wait_until
from operator_shell import EXECUTE, Shell, finish
from proxy import http_response


@pytest.mark.parametrize(
    ("reply", "status"),
    [(http_response(200, "{}"), 0), (http_response(400, '{"__type":"ReceiptHandleIsInvalid"}'), 2)],
    ids=["ignored", "rejected"],
)
def test_stale_receipt_handle(shell: Shell, sqs: SqsQueues, reply: bytes, status: int) -> None:
    duplicate, planned = sqs.seed([order("a"), order("a")])
    shell.plan(sqs, [planned], [duplicate])
    # moto accepts stale handles, so the proxy gives the responses that SQS can give.
    with shell.paused(sqs, sqs.DELETE, "request", "--visibility-timeout", "1") as (process, proxy):
        proxy.disconnect(reply)
        finish(process, status)
    wait_until(lambda: sqs.depth(sqs.dlq) == 2)
    assert "Deleted a from the DLQ" in shell.run(sqs, *EXECUTE)
    assert operations(sqs.drain(sqs.source)) == ["a"]
    assert [message.id for message in sqs.drain(sqs.dlq)] == [duplicate.id]


def test_a_server_error_is_an_unknown_effect(shell: Shell, sqs: SqsQueues) -> None:
    shell.plan(sqs, sqs.seed([order("a")]))
    with shell.paused(sqs, sqs.SEND, "response") as (process, proxy):
        proxy.disconnect(http_response(500, '{"__type":"InternalFailure"}'))
        assert "unresolved" in finish(process, 1)
    assert (sqs.depth(sqs.source), sqs.depth(sqs.dlq)) == (1, 1)


def test_fifo_keeps_groups_and_order_and_reports_blockers(shell: Shell, fifo: SqsQueues) -> None:
    names = ["x1", "x2", "y1", "y2"]
    x1, x2, y1, y2 = fifo.seed([order(name, MessageGroupId=name[0], MessageDeduplicationId=name) for name in names])
    # The source queue still knows the original deduplication ID.
    fifo.client.send_message(QueueUrl=fifo.source, MessageBody="original", **x1.extra)
    shell.plan(fifo, [x1, x2, y2], [y1])
    assert f"Held message {y1.id} blocks FIFO group y" in shell.run(fifo, *EXECUTE, status=1)
    _, *arrived = fifo.drain(fifo.source)
    assert [(message.body, message.extra["MessageGroupId"]) for message in arrived] == [(x1.body, "x"), (x2.body, "x")]
    assert len({message.extra["MessageDeduplicationId"] for message in arrived} - set(names)) == 2
    assert operations(fifo.drain(fifo.dlq)) == ["y1", "y2"]


def test_each_fifo_redrive_has_a_new_deduplication_id(shell: Shell, fifo: SqsQueues) -> None:
    for count in (0, 1):
        shell.plan(fifo, fifo.seed([order("a", MessageGroupId="x", MessageDeduplicationId=str(count))]), redrives=count)
        shell.run(fifo, *EXECUTE)
    assert len({message.extra["MessageDeduplicationId"] for message in fifo.drain(fifo.source)}) == 2


def test_a_partial_fifo_export_is_reported(shell: Shell, fifo: SqsQueues) -> None:
    fifo.seed([order(str(index), MessageGroupId="x", MessageDeduplicationId=str(index)) for index in range(12)])
    assert "Only 10 of about 12" in shell.run(fifo, "export", status=1)
    assert fifo.depth(fifo.dlq) == 12


def test_binary_attributes_and_the_trace_header_are_kept(shell: Shell, sqs: SqsQueues) -> None:
    message = order("a")
    message.id = sqs.client.send_message(
        QueueUrl=sqs.dlq,
        MessageBody=message.body.decode(),
        MessageAttributes={"signature": {"DataType": "Binary", "BinaryValue": b"\0\xff"}},
        MessageSystemAttributes={"AWSTraceHeader": {"DataType": "String", "StringValue": "Root=1-2-3"}},
    )["MessageId"]
    assert '"BinaryValue":"AP8="' in shell.run(sqs, "export")
    shell.plan(sqs, [message])
    shell.run(sqs, *EXECUTE)
    [arrived] = sqs.drain(sqs.source)
    assert (arrived.attributes, arrived.extra["AWSTraceHeader"]) == ({"signature": b"\0\xff"}, "Root=1-2-3")


def test_a_queue_with_a_redrive_policy_is_not_read(shell: Shell, sqs: SqsQueues) -> None:
    policy = json.dumps({"deadLetterTargetArn": sqs.source_id, "maxReceiveCount": 1})
    sqs.client.set_queue_attributes(QueueUrl=sqs.dlq, Attributes={"RedrivePolicy": policy})
    sqs.seed([order("a")])
    assert "redrive_policy" in shell.run(sqs, "export", status=2)
    assert operations(sqs.drain(sqs.dlq)) == ["a"]


def test_messages_in_flight_after_a_crash_are_reported(shell: Shell, sqs: SqsQueues) -> None:
    shell.plan(sqs, sqs.seed([order("a"), order("b")]))
    shell.kill_at(sqs, sqs.DELETE, "request", "--visibility-timeout", "3600")
    output = shell.run(sqs, *EXECUTE, status=1)
    assert "delete_pending: Operation a " in output
    assert "(b) not_found" in output
    assert operations(sqs.drain(sqs.source)) == ["a"]
