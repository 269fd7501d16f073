# What `dlq-lab redrive` says about messages that are hidden, gone or back.

import gzip
import hashlib
import json
import os
import signal
import threading

import pytest
from consumer import consuming
from disturbance import Disturbance, end_visibility_timeouts, in_dlq
from sqs_gateway import gateway_to
from test_guided import fail, names
from test_guided_pass import APPROVE, NEXT_ROUND, in_groups
from test_guided_returns import IS_BAD, PROCESSED

from brokers import Message, in_order, operations, order, wait_until
from proxy import Proxy
from terminal import INTERRUPT, Terminal

HIDDEN = "Unsent messages that may be hidden until about"


def run(shell, queues, answers=None, **options):
    terminal = Terminal(shell, queues, **options)
    return terminal.converse(answers), terminal.output


def kill_at_send(shell, queues, nth):
    """The first `nth` messages are sent and recorded, and the last of them deleted."""
    with Proxy(queues.port, queues.DELETE, "response", nth) as proxy:
        terminal = Terminal(shell, queues, port=proxy.port)

        def kill():
            if proxy.paused.wait(120):
                os.killpg(terminal.process.pid, signal.SIGKILL)

        threading.Thread(target=kill, daemon=True).start()
        assert terminal.converse() is None


def expire_at_send(shell, sqs, nth):
    with Disturbance(sqs, sends_until_expiry=nth).port() as port:
        assert run(shell, sqs, port=port)[0] != 0


def pass_the_visibility_timeout(shell):
    path = shell.ledger.with_suffix(".hidden")
    saved, past = json.loads(path.read_bytes()), "2020-01-01T00:00:00Z"
    path.write_text(json.dumps(saved | {"until": past, "missing": dict.fromkeys(saved["missing"], past)}))


@pytest.mark.parametrize("interrupt", [expire_at_send, kill_at_send])
def test_hidden_messages_keep_status_one_until_they_are_sent(shell, sqs, interrupt):
    fail(sqs, [order(name) for name in names(9)])
    interrupt(shell, sqs, 6)
    assert (sqs.depth(sqs.dlq), in_dlq(sqs)) == (0, 3)
    for _ in range(3):
        status, output = run(shell, sqs)
        assert (status, HIDDEN in output, "Z: 3." in output, "is empty" in output) == (1, True, True, False), output
    end_visibility_timeouts(sqs)
    assert (run(shell, sqs)[0], operations(sqs.drain(sqs.source))) == (0, names(9))


def test_a_message_that_never_reappears_is_reported_as_not_found(shell, sqs):
    fail(sqs, [order(name) for name in names(9)])
    kill_at_send(shell, sqs, 6)
    assert run(shell, sqs)[0] == 1
    sqs.client.purge_queue(QueueUrl=sqs.dlq)
    pass_the_visibility_timeout(shell)
    _, output = run(shell, sqs)
    assert ("Not found: 3" in output, HIDDEN in output) == (True, False), output


def test_a_resume_reports_returns_and_needs_a_new_canary(shell, queues):
    fail(queues, [order(name) for name in names(12)])
    kill_at_send(shell, queues, 7)
    if queues.broker == "sqs":
        end_visibility_timeouts(queues)
        queues.reject(queues.source)
    else:
        wait_until(lambda: queues.depth(queues.dlq) >= 5)
        queues.reject(7)
    _, output = run(shell, queues, {PROCESSED: INTERRUPT})
    assert "Sent 7; 7 came back." in output.partition("Send the rest")[0]
    assert in_order(queues.drain(queues.source)) == ["op-07"]


def test_a_resume_holds_the_fifo_group_that_has_a_return(shell, fifo):
    fail(fifo, in_groups(f"{group}{number}" for group in "ab" for number in range(4)))
    kill_at_send(shell, fifo, 2)
    end_visibility_timeouts(fifo)
    fifo.reject(fifo.source)
    status, output = run(shell, fifo, {NEXT_ROUND: "n"})
    assert (status, "2 came back" in output, in_order(fifo.drain(fifo.source))) == (1, True, ["b0", "b1", "b2", "b3"])


def test_a_return_behind_a_long_fifo_group_is_reported_when_it_is_first_seen(shell, fifo):
    fail(fifo, in_groups(f"a{number:02}" for number in range(25)))

    def consume(action, _reply):
        if action == "SendMessage":
            [message] = fifo.client.receive_message(QueueUrl=fifo.source)["Messages"]
            if "a03" in message["Body"]:
                fifo.client.tag_queue(QueueUrl=fifo.source, Tags={"visibility": "ended"})
                fifo.reject(fifo.source)
            else:
                fifo.client.delete_message(QueueUrl=fifo.source, ReceiptHandle=message["ReceiptHandle"])

    with gateway_to(fifo, after=consume) as gateway:
        status, output = run(shell, fifo, {"in this new order": "n"}, port=gateway.server_port)
    assert (status, output.count("Sent in an earlier round, and came back: 1 (a03).")) == (1, 1), output


def test_the_rabbitmq_plan_warns_that_a_failure_can_return_late(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in names(30)])
    with consuming(rabbitmq):
        _, output = run(shell, rabbitmq, {APPROVE: INTERRUPT})
    assert "may stop too late" in output


def test_a_full_rabbitmq_dlq_is_warned_of_and_what_it_drops_is_in_the_export(shell, rabbitmq):
    rabbitmq.channel.queue_delete(rabbitmq.dlq)
    rabbitmq.channel.queue_declare(rabbitmq.dlq, durable=True, arguments={"x-max-length": 5})
    fail(rabbitmq, [order(name) for name in names(5)])

    def overflow(_):
        for name in ("new-1", "new-2", "new-3"):
            rabbitmq.publish(rabbitmq.dlq, name)
        return "y"

    status, output = run(shell, rabbitmq, {PROCESSED: overflow, NEXT_ROUND: "n"})
    assert "This DLQ has max-length 5" in output.partition(APPROVE)[0]
    assert (status, "Not found: 2." in output, "export still has the bodies" in output) == (1, True, True)


def test_a_canary_without_an_id_or_text_is_described(shell, rabbitmq):
    body = gzip.compress(b"report 7", mtime=0)
    fail(rabbitmq, [Message(body)])
    _, output = run(shell, rabbitmq, {PROCESSED: INTERRUPT})
    assert f"Its body has {len(body)} bytes, and SHA-256 {hashlib.sha256(body).hexdigest()}" in output


def test_a_second_operator_is_told_why_messages_are_missing(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in names(4)])
    status, output = run(shell, rabbitmq, {APPROVE: lambda _: rabbitmq.drain(rabbitmq.dlq) and "y"})
    assert (status, "Another operator or tool" in output, "the reason above" in output) == (1, True, False)


def test_a_throttled_fifo_send_is_to_be_run_again_and_not_archived(shell, fifo):
    fail(fifo, in_groups(f"a{number}" for number in range(4)))

    def throttle(_action, request):
        return (400, "RequestThrottled") if "a2" in request.get("MessageBody", "") else None

    with gateway_to(fifo, throttle) as gateway:
        status, output = run(shell, fifo, {IS_BAD: INTERRUPT}, port=gateway.server_port)
    assert (status, "run it again" in output, "redrive.py archive" in output) == (1, True, False), output
    assert (run(shell, fifo)[0], in_order(fifo.drain(fifo.source))) == (0, ["a0", "a1", "a2", "a3"])
