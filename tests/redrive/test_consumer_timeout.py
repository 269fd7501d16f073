# The script stops when the broker cancels its consumer. The proxy does that as RabbitMQ 4.3 does after a timeout.

import pytest
from pika import frame, spec

from brokers import RabbitQueues, operations, order, wait_until
from operator_shell import ARCHIVE, EXECUTE, Shell, finish
from proxy import Phase

CANCEL = frame.Method(1, spec.Basic.Cancel("dlq-lab.000000", nowait=True)).marshal()
ACK_SIZE = len(frame.Method(1, spec.Basic.Ack(1)).marshal())


@pytest.mark.parametrize(
    ("marker", "phase", "dropped", "events"),
    [
        (RabbitQueues.CONSUME, "response", 0, []),
        (RabbitQueues.SEND, "response", 0, ["intent", "sent"]),
        (RabbitQueues.DELETE, "request", ACK_SIZE, ["intent", "sent"]),
    ],
    ids=["read", "send", "ignored-ack"],
)
def test_a_run_records_no_delete_and_resumes(
    shell: Shell, rabbitmq: RabbitQueues, marker: bytes, phase: Phase, dropped: int, events: list[str]
) -> None:
    rabbitmq.use_quorum_dlq(-1)
    shell.plan(rabbitmq, rabbitmq.seed([order("a"), order("b")]))
    with shell.paused(rabbitmq, marker, phase) as (process, proxy):
        proxy.interject(CANCEL, dropped)
        assert "consumer_cancelled: " in finish(process, 2)
    assert shell.events() == events
    wait_until(lambda: rabbitmq.depth(rabbitmq.dlq) == 2)
    assert "The DLQ is empty." in shell.run(rabbitmq, *EXECUTE)
    assert operations(rabbitmq.drain(rabbitmq.source)) == ["a", "b"]


def test_an_archive_records_no_removal(shell: Shell, rabbitmq: RabbitQueues) -> None:
    rabbitmq.use_quorum_dlq(-1)
    shell.plan(rabbitmq, [], rabbitmq.seed([order("a")]))
    with shell.paused(rabbitmq, rabbitmq.DELETE, "request", "--held", command=ARCHIVE) as (process, proxy):
        proxy.interject(CANCEL, ACK_SIZE)
        assert "consumer_cancelled: " in finish(process, 2)
    [archive] = (shell.folder / "state/archives").iterdir()
    assert '"removed"' not in archive.read_text()
