# `dlq-lab redrive` resumes the stored folder that has the answers which only RabbitMQ needs.

import shutil
from collections.abc import Iterator

import pika
import pytest
from stored import RABBITMQ_ANSWERS, json_lines
from test_guided import PROCESSED, REST, RESUME
from test_routes import restricted

from brokers import RabbitQueues, in_order
from operator_shell import Shell
from terminal import Terminal


@pytest.fixture
def quotes(rabbitmq: RabbitQueues) -> Iterator[RabbitQueues]:
    """The sample's cluster name and queues. An audit queue shares the dead-letter exchange."""
    cluster = rabbitmq.api("cluster-name")
    rabbitmq.api("cluster-name", {"name": "shop"})
    rabbitmq.delete_source()
    rabbitmq.channel.queue_delete(rabbitmq.dlq)
    rabbitmq.source, rabbitmq.dlq = "quotes", "quotes-dlq"
    rabbitmq.channel.exchange_declare("quotes-dlx", "fanout", auto_delete=True)
    for queue in (rabbitmq.dlq, "quotes-audit"):
        rabbitmq.channel.queue_declare(queue, durable=True)
        rabbitmq.channel.queue_bind(queue, "quotes-dlx")
    rabbitmq.create_source({"x-dead-letter-exchange": "quotes-dlx"})
    yield rabbitmq
    rabbitmq.channel.queue_delete("quotes-audit")
    rabbitmq.api("cluster-name", cluster)


def test_the_rest_is_sent_without_asking_again(shell: Shell, quotes: RabbitQueues) -> None:
    folder = shutil.copytree(RABBITMQ_ANSWERS, shell.folder / RABBITMQ_ANSWERS.name)
    shutil.copytree(RABBITMQ_ANSWERS.with_name("state"), shell.folder / "state")
    # The first message was sent.
    for record in json_lines(folder / "round-1/export.json")[1:]:
        properties = pika.BasicProperties(**record["properties"])
        quotes.channel.basic_publish(record["exchange"], record["routing_key"], record["payload"], properties)

    terminal = Terminal(shell, quotes, *restricted(quotes))
    terminal.answer(RESUME, PROCESSED, REST)
    terminal.finish(0)
    assert in_order(quotes.drain(quotes.source)) == ["op-2", "op-3"]
    note = (folder / "incident.md").read_text()
    for answer in ("wanted-after-expiry=yes", "--accept-key-change=quotes", "--not-redriven-from=quotes-audit"):
        assert answer in note
