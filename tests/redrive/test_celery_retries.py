# A Celery task goes through the redrive exchange only if the operator says that its workers may publish there.

import json

import pika
import pytest
from test_guided import folder_of
from test_guided_accounts import run

from brokers import Message, RabbitQueues, operations, order
from operator_shell import EXECUTE, Shell

WORKERS = "Do the workers have write permission"


def task(name: str, protocol: int = 2) -> Message:
    fields = {"task": "charge", "id": name}
    body = json.dumps({"operation_id": name} | (fields if protocol == 1 else {})).encode()
    return Message(body, name, fields if protocol == 2 else {})


@pytest.mark.parametrize("protocol", [1, 2])
def test_the_script_needs_the_flag_only_for_tasks(shell: Shell, rabbitmq: RabbitQueues, protocol: int) -> None:
    shell.plan(rabbitmq, rabbitmq.seed([order("a"), task("b", protocol)]))
    assert "(b) worker_permission: " in shell.run(rabbitmq, *EXECUTE, "--workers-can-write", "other", status=1)
    assert operations(rabbitmq.drain(rabbitmq.source)) == ["a"]
    shell.run(rabbitmq, *EXECUTE, "--workers-can-write", rabbitmq.source)
    assert operations(rabbitmq.drain(rabbitmq.source)) == ["b"]


@pytest.mark.parametrize(("answer", "sent"), [("y", 2), ("n", 0), ("?", 0)])
def test_the_guided_command_asks_once(shell: Shell, rabbitmq: RabbitQueues, answer: str, sent: int) -> None:
    rabbitmq.seed([task("a"), task("b")])
    status, output = run(shell, rabbitmq, {WORKERS: answer})
    assert (status, output.count(WORKERS), rabbitmq.depth(rabbitmq.source)) == (int(not sent), 1, sent), output
    assert (folder_of(shell) / "incident.md").read_text().count("--workers-can-write=") == (2 if sent else 0)


def test_a_refused_default_exchange_is_not_replaced_for_a_task(shell: Shell, rabbitmq: RabbitQueues) -> None:
    rabbitmq.api("users/exchanges", {"password": "exchanges", "tags": "management"})
    rabbitmq.api("permissions/%2F/exchanges", {"configure": ".*", "write": "^(?!amq.default)", "read": ".*"})
    message = task("a")
    properties = pika.BasicProperties(message_id=message.id, headers=message.attributes)
    rabbitmq.channel.basic_publish("", rabbitmq.source, message.body, properties)
    rabbitmq.reject(1)
    shell.plan(rabbitmq, [message])
    url = f"amqp://exchanges:exchanges@127.0.0.1:{rabbitmq.port}/%2F"
    assert "write permission on amq.default" in shell.run(rabbitmq, *EXECUTE, "--amqp-url", url, status=1)
    assert rabbitmq.depth(rabbitmq.source) == 0
    assert "Sent: 1." in shell.run(rabbitmq, *EXECUTE)
