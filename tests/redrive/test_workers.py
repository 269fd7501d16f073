# A redriven task can retry in a real Celery or Dramatiq worker.

from pathlib import Path

import pytest

from brokers import wait_until
from operator_shell import EXECUTE
from workers import Service

NAMES = ["inv-1", "inv-2", "inv-3"]


def fail_tasks(shell, rabbitmq, framework, topic, user="guest"):
    if framework == "dramatiq":
        rabbitmq.delete_source()
        rabbitmq.source = f"q{rabbitmq.source}"
        rabbitmq.dlq = f"{rabbitmq.source}.XQ"
    elif topic:
        rabbitmq.channel.queue_bind(rabbitmq.source, topic, "invoice.*")
    url = f"amqp://{user}:{user}@127.0.0.1:{rabbitmq.port}/%2F"
    service = Service(framework, url, rabbitmq.source, topic, True, None, str(shell.folder / "log"))
    service.publish(NAMES)
    wait_until(lambda: rabbitmq.depth(rabbitmq.source) == len(NAMES))
    rabbitmq.reject(len(NAMES))
    operation = "body.message_id" if framework == "dramatiq" else "properties.correlation_id"
    shell.triage(rabbitmq, operation=operation, created="dead_letter_time")
    return service


@pytest.mark.parametrize(("framework", "topic"), [("celery", None), ("celery", "amq.topic"), ("dramatiq", None)])
def test_a_redriven_task_finishes_after_a_retry(shell, rabbitmq, framework, topic):
    service = fail_tasks(shell, rabbitmq, framework, topic)
    shell.run(rabbitmq, *EXECUTE, *(["--workers-can-write", rabbitmq.source] if topic else []))
    with service.running(shell.folder):
        wait_until(lambda: sorted(service.processed()) == NAMES)


def test_a_worker_that_may_not_write_to_the_exchange_gets_a_task_only_after_a_false_statement(shell, rabbitmq):
    rabbitmq.api("users/worker", {"password": "worker", "tags": ""})
    rabbitmq.api("permissions/%2F/worker", {"configure": ".*", "write": r"^(?!dlq-lab\.)", "read": ".*"})
    service = fail_tasks(shell, rabbitmq, "celery", "amq.topic", user="worker")
    assert "worker_permission: " in shell.run(rabbitmq, *EXECUTE, status=1)
    assert rabbitmq.depth(rabbitmq.source) == 0
    shell.run(rabbitmq, *EXECUTE, "--workers-can-write", rabbitmq.source)
    with service.running(shell.folder) as worker:
        wait_until(lambda: "ACCESS_REFUSED" in Path(worker.log).read_text())
    assert service.processed() == []
