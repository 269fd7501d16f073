# Delivery limits, routing and messages without IDs on RabbitMQ.

from decimal import Decimal

from brokers import Message, RabbitQueues, operations, order, wait_until
from operator_shell import EXECUTE, Shell, finish
from proxy import Proxy


def refusal(shell: Shell, rabbitmq: RabbitQueues, *arguments: str) -> str:
    with Proxy(rabbitmq.port, rabbitmq.RECEIVE, "request", nth=0) as proxy:
        output = finish(shell.start(rabbitmq.options(proxy.port), *arguments), 2)
        assert proxy.requests == 0
    return output


def test_the_default_delivery_limit_is_refused_until_a_policy_lifts_it(shell: Shell, rabbitmq: RabbitQueues) -> None:
    assert rabbitmq.api("overview")["rabbitmq_version"].startswith("4.")
    rabbitmq.use_quorum_dlq(limit=None)
    shell.plan(rabbitmq, rabbitmq.seed([order("a")]))
    assert "delivery limit of 20" in refusal(shell, rabbitmq, "export")
    assert "delivery limit of 20" in refusal(shell, rabbitmq, *EXECUTE)
    policy = {"pattern": rabbitmq.dlq, "definition": {"delivery-limit": -1}, "apply-to": "quorum_queues"}
    rabbitmq.api(f"policies/%2F/{rabbitmq.source}", policy)
    wait_until(lambda: rabbitmq.reported_limit() != 20)
    # The advice must really lift the limit, not only change what the API reports.
    for _ in range(25):
        rabbitmq.channel.basic_reject(rabbitmq.channel.basic_get(rabbitmq.dlq)[0].delivery_tag)
        wait_until(lambda: rabbitmq.depth(rabbitmq.dlq) == 1)
    shell.run(rabbitmq, *EXECUTE)
    assert operations(rabbitmq.drain(rabbitmq.source)) == ["a"]


def test_an_unknown_delivery_limit_is_refused(shell: Shell, rabbitmq: RabbitQueues) -> None:
    url = rabbitmq.management.replace("//", "//guest:mistyped@")
    output = refusal(shell, rabbitmq, "export", "--management-url", url)
    assert "limit_unknown" in output
    assert "mistyped" not in output
    assert "management_url" in refusal(shell, rabbitmq, "export", "--management-url", "")


def test_only_the_source_queue_gets_the_message_with_its_properties(shell: Shell, rabbitmq: RabbitQueues) -> None:
    headers = {"operation": "a", "bytes": b"\xff", "ratio": 1.5, "price": Decimal("1.25"), "list": [{"n": 2**40}]}
    properties = {"content_type": "image/png", "correlation_id": "c", "delivery_mode": 2, "timestamp": 1}
    other = rabbitmq.channel.queue_declare("", exclusive=True).method.queue
    shell.plan(rabbitmq, rabbitmq.seed([Message(b"\0\xff", "id", {**headers, "CC": [other]}, properties)]))
    rabbitmq.channel.queue_bind(other, "amq.topic", "#")
    assert '"payload":"AP8="' in shell.run(rabbitmq, "export")
    shell.run(rabbitmq, *EXECUTE)
    [arrived] = rabbitmq.drain(rabbitmq.source)
    assert (arrived.body, arrived.id, arrived.attributes) == (b"\0\xff", "id", headers)
    assert arrived.extra.items() >= {**properties, "routing_key": "order.created"}.items()
    assert arrived.extra["headers"]["x-dlq-lab-routing-key"] == "order.created"
    assert "x-death" not in arrived.extra["headers"]
    assert rabbitmq.depth(other) == 0


def test_a_nack_keeps_the_message(shell: Shell, rabbitmq: RabbitQueues) -> None:
    shell.plan(rabbitmq, rabbitmq.seed([order("a")]))
    rabbitmq.delete_source()
    rabbitmq.create_source({"x-max-length": 1, "x-overflow": "reject-publish"})
    with shell.paused(rabbitmq, rabbitmq.SEND, "request") as (process, proxy):
        rabbitmq.channel.basic_publish("", rabbitmq.source, b"live")
        proxy.resume()
        assert "unresolved" in finish(process, 1)
    assert operations(rabbitmq.drain(rabbitmq.dlq)) == ["a"]


def test_equal_bodies_without_ids_are_matched_by_header(shell: Shell, rabbitmq: RabbitQueues) -> None:
    held, planned = rabbitmq.seed([Message(b"charge", None, {"operation": name}) for name in ("op-1", "op-2")])
    shell.plan(rabbitmq, [planned], [held])
    shell.run(rabbitmq, *EXECUTE)
    assert [message.attributes for message in rabbitmq.drain(rabbitmq.source)] == [planned.attributes]
    shell.plan(rabbitmq, [held], operation_id="op-3")
    assert "ambiguous" in shell.run(rabbitmq, *EXECUTE, status=1)
    assert [message.attributes for message in rabbitmq.drain(rabbitmq.dlq)] == [held.attributes]


def test_a_second_redrive_is_only_for_the_copy_that_failed_again(shell: Shell, rabbitmq: RabbitQueues) -> None:
    first, duplicate = rabbitmq.seed([order("a"), order("a")])
    shell.plan(rabbitmq, [first], [duplicate])
    shell.run(rabbitmq, *EXECUTE)
    rabbitmq.reject(1)
    # It has the same ID and body again, and the old plan neither sends nor deletes it.
    shell.run(rabbitmq, *EXECUTE, status=1)
    shell.plan(rabbitmq, [duplicate], [first], redrives=1)
    assert "duplicate:" in shell.run(rabbitmq, *EXECUTE, status=1)
    assert rabbitmq.depth(rabbitmq.dlq) == 2
    shell.plan(rabbitmq, [first], [duplicate], redrives=1)
    shell.run(rabbitmq, *EXECUTE)
    [arrived] = rabbitmq.drain(rabbitmq.source)
    assert (arrived.id, arrived.extra["headers"]["x-dlq-lab-routing-key"]) == (first.id, "order.created")
