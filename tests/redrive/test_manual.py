# The run that opens docs/redrive.md is what `dlq-lab redrive` prints, and it has the effect that the guide describes.

import io
import json
import re

import pytest

from brokers import Message, operations
from operator_shell import ROOT
from terminal import Terminal

MARKER = "<!-- tested: tests/redrive/test_manual.py -->"
AWS_HOST = "sqs.eu-west-1.amazonaws.com"
CLOCK = r"\d{4}-\d\d-\d\dT[\d:]+Z(, in \d+ h)?|about \d+ s"
EMAILS = [f"email-{number}" for number in range(1, 13)]
CHARGES = [f"charge-{number}" for number in range(1, 4)]

# `Terminal` shortens these for speed, and the guide shows the defaults.
DEFAULTS = ("--rate", "10", "--canary-wait", "10")


@pytest.fixture
def orders(sqs):
    """The queue `orders`, whose messages have all moved to `orders-dlq`."""
    dlq = sqs.client.create_queue(QueueName="orders-dlq")["QueueUrl"]
    policy = json.dumps({"deadLetterTargetArn": sqs.attribute(dlq, "QueueArn"), "maxReceiveCount": 1})
    source = sqs.client.create_queue(QueueName="orders", Attributes={"RedrivePolicy": policy})["QueueUrl"]
    bodies = [{"operation_id": name, "type": "email.send"} for name in EMAILS]
    bodies += [{"operation_id": name, "type": "card.charge"} for name in CHARGES]
    # `seed` sends to `dlq`.
    sqs.dlq = source
    sqs.seed([Message(json.dumps(body).encode()) for body in bodies])
    sqs.dlq, sqs.source = dlq, source
    sqs.reject(source)
    yield sqs
    for queue in (source, dlq):
        sqs.client.delete_queue(QueueUrl=queue)


def documented_run():
    """The command, and the lines of all the blocks that name this file."""
    guide = (ROOT / "docs/redrive.md").read_text(encoding="utf-8")
    blocks = re.findall(rf"{re.escape(MARKER)}\n```console\n(.*?)```", guide, re.DOTALL)
    command, *lines = "".join(blocks).splitlines()
    return command, lines


def screen_lines(output):
    """What a terminal is left showing: a progress line is overwritten after a carriage return."""
    return [re.sub(r"\x1b\[[\d;]*\w", "", line.rpartition("\r")[2]) for line in output.split("\r\n")]


def comparable(lines):
    """Drops blank lines, and masks what depends on the clock."""
    return [re.sub(CLOCK, "TIME", line).rstrip() for line in lines if line.strip()]


def with_aws_address(output, shell, queues):
    """The guide names an AWS queue, and has no flags for the mock or the test's ledger."""
    mock = f"http://127.0.0.1:{queues.port}"
    output = output.replace(f" --endpoint-url {mock} --state-dir {shell.folder / 'state'}", "")
    return output.replace(mock, f"https://{AWS_HOST}").replace("127.0.0.1", AWS_HOST)


def test_the_guide_shows_a_whole_run(shell, orders):
    command, expected = documented_run()
    assert command == f"$ dlq-lab redrive https://{AWS_HOST}/123456789012/orders-dlq"
    terminal = Terminal(shell, orders, *DEFAULTS)
    terminal.process.logfile_read = output = io.StringIO()
    answers = [match[1] for line in expected if (match := re.search(r" >(?: |$)(.*)", line))]
    for answer in answers:
        terminal.expect("")
        terminal.process.sendline(answer)
    terminal.finish(1)

    shown = with_aws_address(output.getvalue(), shell, orders)
    assert comparable(screen_lines(shown)) == comparable(expected)
    assert operations(orders.drain(orders.source)) == sorted(EMAILS)
    assert operations(orders.drain(orders.dlq)) == CHARGES
