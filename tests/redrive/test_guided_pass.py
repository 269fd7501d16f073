# The pass that sends the rest: how much it reads, and what stops it. Deliveries and broker calls are counted.

import json
from itertools import count

import pytest
from consumer import consuming
from sqs_gateway import gateway_to, lagging_at
from test_guided import fail, names, typed
from test_guided_returns import PROCESSED, RETURNS, ids

from brokers import in_order, operations, order
from proxy import Proxy
from redrive.returns import ReturnWatch
from terminal import Terminal

APPROVE, NEXT_ROUND = "Do you approve", "Go through them now"


def in_groups(operations):
    return [order(name, MessageGroupId=name[0], MessageDeduplicationId=name) for name in operations]


def failing_consumer(sqs, fails):
    """Handles each message as it is sent. `fails` gets its position, from 1."""
    positions = count(1)

    def after(action, _reply):
        if action != "SendMessage":
            return
        if fails(next(positions)):
            sqs.reject(sqs.source)
        else:
            [message] = sqs.client.receive_message(QueueUrl=sqs.source)["Messages"]
            sqs.client.delete_message(QueueUrl=sqs.source, ReceiptHandle=message["ReceiptHandle"])

    return after


def with_patch(shell, statement):
    """The variables with which the script runs a statement in its own module, before it reads a request."""
    (shell.folder / "sitecustomize.py").write_text(
        "import signal, sys\n"
        "real = signal.signal\n"
        "def patched(*arguments):\n"
        "    signal.signal = real\n"
        f"    exec({statement!r}, vars(sys.modules['__main__']))\n"
        "    return real(*arguments)\n"
        "signal.signal = patched\n"
    )
    return {"PYTHONPATH": str(shell.folder)}


@pytest.mark.parametrize(("after", "polls"), [(lambda *_: None, 4), (lagging_at(12), 10)])
def test_twelve_sqs_messages_wait_for_few_empty_polls(shell, sqs, after, polls):
    fail(sqs, [order(name) for name in names(12)])
    with gateway_to(sqs, after=after) as gateway:
        terminal = Terminal(shell, sqs, "--wait", "1", port=gateway.server_port)
        assert terminal.converse() == 0
    assert gateway.idle_seconds <= polls
    assert "may stop too late" in terminal.output.partition(APPROVE)[0]


@pytest.mark.parametrize("visibility", ["300", "16"])
def test_sqs_is_read_at_most_six_times_and_sends_as_it_receives(shell, sqs, visibility):
    fail(sqs, [order(name) for name in names(120)])
    with gateway_to(sqs) as gateway:
        terminal = Terminal(shell, sqs, "--visibility-timeout", visibility, port=gateway.server_port)
        assert terminal.converse({PROCESSED: lambda _: gateway.calls.clear() or "y"}) == 0
    assert gateway.received <= 6 * 120
    assert gateway.calls[: gateway.calls.index("SendMessage")].count("ReceiveMessage") == 1
    assert operations(sqs.drain(sqs.source)) == sorted(names(120))


def test_unrelated_arrivals_neither_stop_rabbitmq_nor_cause_a_read(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in names(200)])

    def accepts(fields):
        if fields["operation_id"].endswith("0"):
            rabbitmq.publish(rabbitmq.dlq, "new-" + fields["operation_id"])
        return True

    with Proxy(rabbitmq.port, rabbitmq.RECEIVE, "request", nth=0) as proxy, consuming(rabbitmq, accepts) as consumer:
        Terminal(shell, rabbitmq, port=proxy.port).converse({NEXT_ROUND: "n"})
    assert (ids(consumer.delivered), rabbitmq.depth(rabbitmq.dlq)) == (names(200), 20)
    assert proxy.requests <= 6 * 200


@pytest.mark.parametrize("is_quorum", [False, True])
def test_a_long_rabbitmq_pass_reads_again_and_keeps_the_order(shell, rabbitmq, is_quorum):
    if is_quorum:
        rabbitmq.use_quorum_dlq(-1)
    fail(rabbitmq, [order(name) for name in names(6)])
    with Proxy(rabbitmq.port, b"AMQP\0", "request", nth=0) as proxy:
        variables = with_patch(shell, "MAX_HOLD_SECONDS = 0")
        assert Terminal(shell, rabbitmq, port=proxy.port, variables=variables).converse() == 0
    # One connection for each message, besides the inspection, the export, the dry run and two looks.
    assert (proxy.requests, in_order(rabbitmq.drain(rabbitmq.source))) == (6 + 5, names(6))


@pytest.mark.parametrize(("good", "most"), [(1, 11), (30, 40)])
def test_returns_stop_an_sqs_pass_and_its_messages_are_released(shell, sqs, good, most):
    fail(sqs, [order(name) for name in names(80)])
    visible = []
    with gateway_to(sqs, after=failing_consumer(sqs, lambda position: position > good)) as gateway:
        answers = {RETURNS: lambda _: visible.append(sqs.depth(sqs.dlq)) or "n"}
        assert Terminal(shell, sqs, port=gateway.server_port).converse(answers) == 1
    assert (visible, gateway.calls.count("SendMessage") <= most) == ([80 - good], True)


def test_after_yes_the_next_question_waits_for_as_many_returns_again(shell, sqs):
    fail(sqs, [order(name) for name in names(60)])
    with gateway_to(sqs, after=failing_consumer(sqs, lambda position: position > 1)) as gateway:
        terminal = Terminal(shell, sqs, port=gateway.server_port)
        terminal.converse({RETURNS: "y"})
    assert (gateway.calls.count("SendMessage"), terminal.output.count(RETURNS) in (2, 3)) == (60, True)


@pytest.mark.parametrize("position", [0, 7])
def test_a_hidden_standard_message_is_named_and_the_others_are_sent(shell, sqs, position):
    fail(sqs, [order(name) for name in names(30)])

    def hide(_):
        polled = sqs.client.receive_message(QueueUrl=sqs.dlq, MaxNumberOfMessages=position + 1, VisibilityTimeout=600)
        for it in polled["Messages"][:position]:
            sqs.client.change_message_visibility(
                QueueUrl=sqs.dlq, ReceiptHandle=it["ReceiptHandle"], VisibilityTimeout=0
            )
        return "y"

    terminal = Terminal(shell, sqs)
    assert terminal.converse({APPROVE: hide}) == 1
    assert (sqs.depth(sqs.source), f"Not found: #{position + 1} op-0{position}" in terminal.output) == (29, True)


def test_an_unconfirmed_send_stops_everything(shell, sqs):
    fail(sqs, [order(name) for name in names(8)])

    def before(_action, request):
        return (500, "InternalError") if "op-03" in request.get("MessageBody", "") else None

    with gateway_to(sqs, before) as gateway:
        assert Terminal(shell, sqs, port=gateway.server_port).converse() == 1
    assert (gateway.calls.count("SendMessage"), shell.events()[-1]) == (4, "intent")


def test_a_failed_rabbitmq_send_stops_the_later_messages_to_that_queue(shell, rabbitmq):
    fail(rabbitmq, [typed(name, "mail" if name >= "op-05" else "order") for name in names(8)])
    refuse_one = (
        "def send(self, message, *rest, send=RabbitMq.send):\n"
        "    if b'op-02' in message.body: raise NotSentError('nack')\n"
        "    return send(self, message, *rest)\n"
        "RabbitMq.send = send"
    )
    assert Terminal(shell, rabbitmq, variables=with_patch(shell, refuse_one)).converse() == 1
    assert [in_order(rabbitmq.drain(it)) for it in (rabbitmq.source, rabbitmq.dlq)] == [names(2), names(8)[2:]]


@pytest.mark.parametrize(("failing", "counts"), [("a1", [2, 10]), ("a6", [7, 10]), ("b0", [10, 1])])
def test_one_fifo_return_stops_its_group(shell, fifo, failing, counts):
    fail(fifo, in_groups(f"{group}{number}" for group in "ab" for number in range(10)))
    sent = []

    def before(action, request):
        if action == "SendMessage":
            sent.append(json.loads(request["MessageBody"])["operation_id"])

    with gateway_to(fifo, before, failing_consumer(fifo, lambda _: sent[-1] == failing)) as gateway:
        assert Terminal(shell, fifo, port=gateway.server_port).converse() == 1
    assert [sum(name[0] == group for name in sent) for group in "ab"] == counts


def test_a_lagging_fifo_count_neither_stops_nor_reorders_a_group(shell, fifo):
    expected = [f"a{number}" for number in range(9)]
    fail(fifo, in_groups(expected))
    with gateway_to(fifo, after=lagging_at(9)) as gateway:
        assert Terminal(shell, fifo, port=gateway.server_port).converse() == 0
    assert in_order(fifo.drain(fifo.source)) == expected


def test_accepted_returns_of_one_group_do_not_excuse_the_next():
    groups = {"a": [1, 2], "b": [3, 4]}
    watch = ReturnWatch({"groups": groups, "sent": {}, "unsent": {"a": 9, "b": 9}, "pause": 1, "accepted": {"a": 40}})
    assert [watch.note_return(number) or watch.keeps_failing for number in (1, 2, 3)] == [False, False, True]


def test_long_fifo_groups_take_rounds_that_read_little_and_hide_the_canary(shell, fifo):
    fail(fifo, in_groups(f"{group}{number:02}" for group in "ab" for number in range(25)))
    with gateway_to(fifo) as gateway:
        terminal = Terminal(shell, fifo, port=gateway.server_port)
        assert terminal.converse() == 0
    assert (fifo.depth(fifo.source), gateway.received <= 6 * 50) == (50, True)
    assert "several rounds may be needed" in terminal.output.partition(APPROVE)[0]
    assert ("cannot see whether canary #1" in terminal.output, "is not back" in terminal.output) == (True, False)
