# Reading leaves a DLQ in its order, and sending follows the plan's.

import json
import os

import pytest

from brokers import in_order, order, wait_until
from operator_shell import ARCHIVE, EXECUTE, RESTORE, finish


def fill(rabbitmq, count):
    names = [str(number) for number in range(count)]
    channel = rabbitmq.connection.channel()
    for name in names:
        channel.basic_publish("", rabbitmq.dlq, order(name).body)
    wait_until(lambda: rabbitmq.depth(rabbitmq.dlq) == count, seconds=300)
    return names


def exported(shell, rabbitmq):
    lines = shell.run(rabbitmq, "export").splitlines()
    return [json.loads(json.loads(line)["payload"])["operation_id"] for line in lines if line.startswith("{")]


@pytest.mark.parametrize(
    ("count", "prefetch"),
    [
        (2100, 65_535),
        (100, 7),
        pytest.param(70_000, 65_535, marks=pytest.mark.skipif("DLQ_LAB_LARGE" not in os.environ, reason="opt-in")),
    ],
)
def test_a_quorum_dlq_is_read_whole_and_keeps_its_order(shell, rabbitmq, count, prefetch):
    text = shell.script.read_text(encoding="utf-8")
    assert "PREFETCH = 65_535" in text
    shell.script = shell.folder / "redrive.py"
    shell.script.write_text(text.replace("PREFETCH = 65_535", f"PREFETCH = {prefetch}"), encoding="utf-8")
    rabbitmq.use_quorum_dlq(limit=-1)
    names = fill(rabbitmq, count)
    assert [exported(shell, rabbitmq) for _ in range(2)] == [names, names]


def test_a_canary_a_kill_and_a_late_arrival_keep_the_order_of_a_quorum_dlq(shell, rabbitmq):
    rabbitmq.use_quorum_dlq(limit=-1)
    names = [str(number) for number in range(25)]
    rabbitmq.seed([order(name) for name in names])
    shell.triage(rabbitmq, created="dead_letter_time")
    with shell.paused(rabbitmq, rabbitmq.SEND, "request", "--max", "1") as (process, proxy):
        rabbitmq.publish(rabbitmq.dlq, "late")
        proxy.resume()
        finish(process, 0)
    shell.kill_at(rabbitmq, rabbitmq.DELETE, "response", nth=3)
    wait_until(lambda: rabbitmq.depth(rabbitmq.dlq) == 22)
    assert exported(shell, rabbitmq) == [*names[4:], "late"]
    shell.run(rabbitmq, *EXECUTE)
    assert in_order(rabbitmq.drain(rabbitmq.source)) == names


def test_an_auto_delete_dlq_survives_being_read(shell, rabbitmq):
    rabbitmq.channel.queue_delete(rabbitmq.dlq)
    rabbitmq.channel.queue_declare(rabbitmq.dlq, durable=True, auto_delete=True)
    names = fill(rabbitmq, 3)
    assert [exported(shell, rabbitmq) for _ in range(2)] == [names, names]


def test_a_restored_message_is_sent_at_its_place_in_the_plan(shell, rabbitmq):
    shell.plan(rabbitmq, rabbitmq.seed([order(name) for name in "abc"]))
    shell.run(rabbitmq, *ARCHIVE, "--message", "1")
    shell.run(rabbitmq, *RESTORE)
    shell.run(rabbitmq, *EXECUTE)
    assert in_order(rabbitmq.drain(rabbitmq.source)) == list("abc")


def test_nothing_overtakes_a_message_that_could_not_be_read(shell, rabbitmq):
    shell.plan(rabbitmq, rabbitmq.seed([order(name) for name in "ab"]))
    rabbitmq.channel.basic_get(rabbitmq.dlq)
    output = shell.run(rabbitmq, *EXECUTE, status=1)
    assert ("incomplete: Only 1 of about 2" in output, rabbitmq.depth(rabbitmq.source)) == (True, 0)


def test_nothing_overtakes_a_message_that_found_its_queue_full(shell, rabbitmq):
    messages = [order("a" * 80), order("b")]
    shell.plan(rabbitmq, rabbitmq.seed(messages))
    rabbitmq.delete_source()
    rabbitmq.create_source({"x-max-length-bytes": 50})
    assert shell.run(rabbitmq, *EXECUTE, status=1).count("queue_full: ") == 2


@pytest.mark.parametrize("restored", [1, 2])
def test_a_fifo_group_whose_order_changed_is_refused_until_it_is_put_back(shell, fifo, restored):
    fifo.seed([order(name, MessageGroupId="g", MessageDeduplicationId=name) for name in "abc"])
    shell.triage(fifo, created="dead_letter_time")
    to = ("--to", fifo.source)

    def archive_and_restore(*numbers):
        shell.run(fifo, *ARCHIVE, "--message", *map(str, numbers))
        return shell.run(fifo, *RESTORE)

    assert "restored_behind: " in archive_and_restore(restored)
    for command in (("run", "plan"), EXECUTE):
        assert "out_of_order: " in shell.run(fifo, *command, *to, status=1)
    archive_and_restore(*range(restored + 1, 4))
    shell.run(fifo, "run", "plan", *to)
    shell.run(fifo, *EXECUTE, *to)
    assert in_order(fifo.drain(fifo.source)) == list("abc")
