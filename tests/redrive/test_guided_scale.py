# A benchmark: how much longer `dlq-lab redrive` takes for ten times the messages. Only the deliveries decide the test.

import os
import time

import pytest
from test_guided import fail

from brokers import order
from terminal import Terminal


@pytest.mark.skipif(os.environ.get("DLQ_LAB_LARGE") != "1", reason="Set DLQ_LAB_LARGE=1")
def test_ten_times_the_messages(shell, rabbitmq):
    seconds = []
    for count in (500, 5000):
        fail(rabbitmq, [order(f"{count}-{number}") for number in range(count)])
        start = time.monotonic()
        assert Terminal(shell, rabbitmq).converse() == 0
        seconds.append(time.monotonic() - start)
        assert len(rabbitmq.drain(rabbitmq.source)) == count
    print(f"500 messages: {seconds[0]:.1f} s; 5,000: {seconds[1] / seconds[0]:.1f} times as long (budget: 15)")
