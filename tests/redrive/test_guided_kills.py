# Generated guided redrives that are killed at a random request. DLQ_LAB_INCIDENTS sets their number for each broker.

import os
import random
import signal
import threading

import pytest
from test_guided import fail, names, typed

from brokers import in_order, wait_until
from proxy import Proxy
from terminal import Terminal


@pytest.mark.gate
@pytest.mark.parametrize("seed", range(int(os.environ.get("DLQ_LAB_INCIDENTS", "1"))))
def test_a_killed_redrive_resumes_and_delivers_each_message_once(shell, queues, seed):
    rng = random.Random(f"{queues.broker} {seed}")
    operations = names(rng.randint(3, 30))
    fail(queues, [typed(name, rng.choice(["order", "order", "mail"])) for name in operations])
    marker, phase = rng.choice([queues.SEND, queues.DELETE]), rng.choice(["request", "response"])
    with Proxy(queues.port, marker, phase, nth=rng.randint(1, len(operations))) as proxy:
        terminal = Terminal(shell, queues, port=proxy.port)

        def kill():
            if proxy.paused.wait(120):
                os.killpg(terminal.process.pid, signal.SIGKILL)

        threading.Thread(target=kill, daemon=True).start()
        assert terminal.converse() is None
    if queues.broker == "sqs":
        queues.client.tag_queue(QueueUrl=queues.dlq, Tags={"visibility": "ended"})
    wait_until(lambda: queues.depth(queues.dlq) + queues.depth(queues.source) >= len(operations))
    terminal = Terminal(shell, queues)
    assert terminal.converse({"The send of": "y" if phase == "response" else "n"}) == 0, terminal.output
    delivered = in_order(queues.drain(queues.source))
    assert (sorted(delivered) if queues.broker == "sqs" else delivered, queues.depth(queues.dlq)) == (operations, 0)
