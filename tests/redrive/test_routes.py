# A redriven message reaches only its own source queue, evicts nothing, and returns to the DLQ if it fails again.

import json
import shlex
import time
from contextlib import ExitStack

import pika
import pytest

from brokers import Message, operations, order, wait_until
from operator_shell import EXECUTE, finish
from proxy import http_response
from redrive.routing import topic_matches


@pytest.fixture
def keyed(rabbitmq):
    """The DLQ is bound to a direct dead-letter exchange by the original routing key."""
    exchange = f"{rabbitmq.source}.dlx"
    rabbitmq.channel.exchange_declare(exchange, "direct", auto_delete=True)
    rabbitmq.channel.queue_bind(rabbitmq.dlq, exchange, "order.created")
    rabbitmq.delete_source()
    rabbitmq.channel.queue_declare(rabbitmq.source, durable=True, arguments={"x-dead-letter-exchange": exchange})
    rabbitmq.channel.queue_bind(rabbitmq.source, "amq.topic", "order.*")
    return rabbitmq


def restricted(rabbitmq):
    return "--amqp-url", f"amqp://restricted:restricted@127.0.0.1:{rabbitmq.port}/%2F"


def script_exchanges(rabbitmq):
    bindings = rabbitmq.api(f"queues/%2F/{rabbitmq.source}/bindings")
    return [it["source"] for it in bindings if it["source"].startswith("dlq-lab.")]


def test_a_message_that_fails_again_returns_to_the_dlq(shell, keyed):
    shell.plan(keyed, keyed.seed([order("a")]))
    shell.run(keyed, *EXECUTE)
    keyed.reject(1)
    assert "Sent: 0. Archived: 0. Held: 0. Unresolved: 0. Failed again: 1." in shell.run(keyed, *EXECUTE, status=1)
    assert operations(keyed.drain(keyed.dlq)) == ["a"]


def test_the_exchange_outlives_the_run_and_goes_with_its_queue(shell, keyed):
    shell.plan(keyed, keyed.seed([order("a")]))
    output = shell.run(keyed, *EXECUTE)
    [name] = script_exchanges(keyed)
    assert output.index(f"through exchange {name}") < output.index("sent: ")
    assert (
        keyed.api(f"exchanges/%2F/{name}").items() >= {"type": "fanout", "durable": True, "auto_delete": True}.items()
    )
    keyed.delete_source()
    assert name not in [it["name"] for it in keyed.api("exchanges/%2F")]


def test_a_key_that_is_the_queue_name_needs_no_exchange(shell, rabbitmq):
    rabbitmq.publish(rabbitmq.source, "a")
    rabbitmq.reject(1)
    shell.triage(rabbitmq)
    assert "exchange_permission" not in shell.run(rabbitmq, *EXECUTE)
    assert ([it.extra["exchange"] for it in rabbitmq.drain(rabbitmq.source)], script_exchanges(rabbitmq)) == ([""], [])


def test_a_user_with_permission_only_for_the_exchanges_uses_them(shell, rabbitmq):
    rabbitmq.api("users/exchanges", {"password": "exchanges", "tags": "management"})
    rabbitmq.api("permissions/%2F/exchanges", {"configure": ".*", "write": "^(?!amq.default)", "read": ".*"})
    rabbitmq.publish(rabbitmq.source, "a")
    rabbitmq.reject(1)
    shell.triage(rabbitmq)
    shell.run(rabbitmq, *EXECUTE, "--amqp-url", f"amqp://exchanges:exchanges@127.0.0.1:{rabbitmq.port}/%2F")
    assert operations(rabbitmq.drain(rabbitmq.source)) == ["a"]


def test_an_exchange_with_another_binding_is_refused_and_left_alone(shell, keyed):
    keyed.seed([order("a"), order("b")])
    shell.triage(keyed, created="dead_letter_time")
    shell.run(keyed, *EXECUTE, "--max", "1")
    [name], other = script_exchanges(keyed), keyed.declare("other")
    keyed.channel.queue_bind(other, name)
    for command in (("run", "plan"), EXECUTE):
        assert f"also bound to {other}" in shell.run(keyed, *command, status=1)
    assert (keyed.depth(other), len(keyed.api(f"exchanges/%2F/{name}/bindings/source"))) == (0, 2)


def test_a_dry_run_finds_a_broken_route_and_a_queue_that_would_fill_up(shell, keyed):
    keyed.seed([order(name) for name in "abc"])
    shell.triage(keyed, created="dead_letter_time")
    keyed.channel.queue_unbind(keyed.dlq, f"{keyed.source}.dlx", "order.created")
    assert "no_return_route: " in shell.run(keyed, "run", "plan", status=1)
    keyed.delete_source()
    keyed.create_source({"x-max-length": 2})
    output = shell.run(keyed, "run", "plan", status=1)
    assert ("Would send: 2." in output, "(c) queue_full: " in output, "Not checked " in output) == (True, True, True)
    assert script_exchanges(keyed) == []


@pytest.mark.parametrize("route", [{}, {"dead_letter_exchange": "amq.direct"}], ids=["none", "unbound"])
def test_a_message_is_not_sent_where_it_would_expire_unread(shell, rabbitmq, route):
    work = rabbitmq.declare("work", message_ttl=60_000, **route)
    rabbitmq.publish(rabbitmq.dlq, "a", {"NServiceBus.FailedQ": work})
    shell.triage(rabbitmq, created="properties.timestamp")
    for command in (("run", "plan"), EXECUTE):
        assert "no_consumer: " in shell.run(rabbitmq, *command, status=1)
    rabbitmq.channel.basic_consume(work, lambda *_: None)
    for command in (("run", "plan"), EXECUTE):
        assert "no_dlq: " in shell.run(rabbitmq, *command, status=1)
    assert "Sent: 1." in shell.run(rabbitmq, *EXECUTE, "--accept-no-dlq", work)


def test_a_blocked_send_cannot_be_resolved_as_not_sent_while_it_can_arrive(shell, rabbitmq, rabbitmq_node):
    shell.plan(rabbitmq, rabbitmq.seed([order("a")]))
    not_sent = ("resolve", "a", "--not-sent", "--who", "on-call")
    with ExitStack() as alarm:
        with shell.paused(rabbitmq, rabbitmq.SEND, "request") as (_, proxy):
            alarm.enter_context(rabbitmq_node.alarm())
            proxy.resume()
            wait_until(lambda: any(it.get("state") == "blocked" for it in rabbitmq.api("connections")))
        assert "send_pending: " in shell.run(rabbitmq, *not_sent, status=2)
        shell.plan(rabbitmq, [order("b")], folder="other")
        assert " alarm: " in shell.run(rabbitmq, "run", "other", status=1)
    wait_until(lambda: rabbitmq.depth(rabbitmq.source) == 1)
    assert shell.events() == ["intent"]


def test_a_send_cannot_be_resolved_as_not_sent_while_the_broker_has_its_connection(shell, rabbitmq):
    shell.plan(rabbitmq, rabbitmq.seed([order("a")]))
    with shell.paused(rabbitmq, rabbitmq.SEND, "request") as (process, _):
        process.kill()
        assert "send_pending: " in shell.run(rabbitmq, "resolve", "a", "--not-sent", "--who", "on-call", status=2)


def test_the_suggested_command_has_the_given_values_but_no_password(shell, rabbitmq):
    shell.plan(rabbitmq, rabbitmq.seed([order("a"), order("b")]))
    output = shell.run(rabbitmq, *EXECUTE, "--max", "1", "--returns-to", "other dlq")
    command = shlex.split(output.partition("To send the rest of the plan (1): ")[2].splitlines()[0])
    assert "guest:guest" not in output
    finish(shell.start([], *(word.replace("PASSWORD", "guest") for word in command[2:])), 0)
    assert operations(rabbitmq.drain(rabbitmq.source)) == ["a", "b"]
    for flag in ("--amqp-url", "--management-url"):
        url = ("amqp" if flag == "--amqp-url" else "http") + "://guest:hunter/2@127.0.0.1:1"
        assert "hunter" not in shell.run(rabbitmq, "export", flag, url, status=2)


def test_without_permission_a_route_that_needs_the_key_is_refused(shell, keyed):
    shell.plan(keyed, keyed.seed([order("a")]))
    for flags in ((), ("--accept-key-change", keyed.source)):
        assert "key_needed: " in shell.run(keyed, *EXECUTE, *restricted(keyed), *flags, status=1)
    assert (keyed.depth(keyed.source), keyed.depth(keyed.dlq), shell.events()) == (0, 1, [])


def test_a_key_that_was_changed_is_restored_by_the_next_redrive(shell, rabbitmq):
    messages = rabbitmq.seed([order("a")])
    shell.plan(rabbitmq, messages)
    shell.run(rabbitmq, *EXECUTE, *restricted(rabbitmq), "--accept-key-change", rabbitmq.source)
    rabbitmq.reject(1)
    shell.plan(rabbitmq, messages, redrives=1)
    shell.run(rabbitmq, *EXECUTE)
    assert [it.extra["routing_key"] for it in rabbitmq.drain(rabbitmq.source)] == ["order.created"]


def test_a_broken_route_back_is_refused_unless_its_new_end_is_accepted(shell, keyed):
    shell.plan(keyed, keyed.seed([order("a")]))
    other = keyed.channel.queue_declare(f"{keyed.source}.other", durable=True).method.queue
    keyed.channel.queue_bind(other, f"{keyed.source}.dlx", "order.created")
    keyed.channel.queue_unbind(keyed.dlq, f"{keyed.source}.dlx", "order.created")
    assert f"(it would reach: {other})" in shell.run(keyed, *EXECUTE, status=1)
    shell.run(keyed, *EXECUTE, "--returns-to", other)
    assert operations(keyed.drain(keyed.source)) == ["a"]


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        ({"x-max-length": 1}, "max-length=1"),
        ({"x-max-length": 1, "x-overflow": "reject-publish"}, "max-length=1"),
        ({"x-max-length-bytes": 30}, "max-length-bytes=30"),
        ({"x-expires": 600_000}, "expires=600000"),
    ],
)
def test_a_limit_is_named_before_anything_is_evicted(shell, rabbitmq, arguments, reason):
    shell.plan(rabbitmq, rabbitmq.seed([order("a")]))
    rabbitmq.delete_source()
    rabbitmq.create_source(arguments)
    rabbitmq.channel.basic_publish("", rabbitmq.source, order("live").body, pika.BasicProperties(headers={}))
    assert reason in shell.run(rabbitmq, *EXECUTE, status=1)
    assert [operations(rabbitmq.drain(it)) for it in (rabbitmq.source, rabbitmq.dlq)] == [["live"], ["a"]]


def republish(rabbitmq, operation, key):
    """As Spring does. The exchange and key do not name a queue."""
    headers = {"x-exception-message": "timeout", "x-original-exchange": "orders", "x-original-routingKey": key}
    message = order(operation)
    rabbitmq.channel.basic_publish(
        "", rabbitmq.dlq, message.body, pika.BasicProperties(message_id=message.id, headers=headers)
    )
    return message


def test_one_to_is_refused_for_mixed_origins(shell, rabbitmq):
    other = rabbitmq.channel.queue_declare(f"{rabbitmq.source}.emails", durable=True).method.queue
    shell.plan(rabbitmq, [republish(rabbitmq, "a", "invoice"), republish(rabbitmq, "b", "email")], source=None)
    output = shell.run(rabbitmq, *EXECUTE, "--to", rabbitmq.source, status=2)
    assert "several origins: orders/email, orders/invoice" in output
    assert rabbitmq.depth(rabbitmq.source) == 0
    shell.run(rabbitmq, *EXECUTE, "--to", rabbitmq.source, "--reroute", "orders/email", other, "--accept-no-dlq", other)
    arrived = [rabbitmq.drain(it) for it in (rabbitmq.source, other)]
    assert [(operations(it), it[0].extra["routing_key"]) for it in arrived] == [(["a"], "invoice"), (["b"], "email")]


def test_to_cannot_override_the_origin_of_a_live_message(shell, rabbitmq):
    other = rabbitmq.channel.queue_declare(f"{rabbitmq.source}.emails", durable=True).method.queue
    shell.plan(rabbitmq, rabbitmq.seed([order("a")]), source=None)
    assert "other_source: " in shell.run(rabbitmq, *EXECUTE, "--to", other, status=1)
    assert rabbitmq.depth(other) == 0


def test_to_is_refused_if_several_queues_feed_the_dlq_and_the_message_names_none(shell, sqs):
    first, _ = sqs.add_source(), sqs.add_source()
    shell.plan(sqs, sqs.seed([order("a")]), source=None)
    assert "mixed_origins: " in shell.run(sqs, *EXECUTE, "--to", first, status=2)
    shell.run(sqs, *EXECUTE, "--to", first, "--message", "1")
    assert sqs.depth(first) == 1


def test_a_deleted_source_queue_can_be_replaced(shell, queues):
    shell.plan(queues, queues.seed([order("a")]))
    old, queues.source = queues.source, queues.source + "-2"
    queues.create_source()
    queues.source, new = old, queues.source
    queues.delete_source()
    assert "--reroute ORIGIN QUEUE" in shell.run(queues, *EXECUTE, status=2)
    shell.run(queues, *EXECUTE, "--reroute", queues.source_id, new)
    assert operations(queues.drain(new)) == ["a"]
    queues.source = new


def test_a_source_queue_without_its_redrive_policy_is_refused(shell, sqs):
    source, message = sqs.add_source(), order("a")
    message.id = sqs.client.send_message(QueueUrl=source, MessageBody=message.body.decode())["MessageId"]
    for _ in range(2):
        sqs.client.receive_message(QueueUrl=source)
        sqs.client.tag_queue(QueueUrl=source, Tags={"visibility": "ended"})
    sqs.client.delete_queue(QueueUrl=source)
    sqs.client.create_queue(QueueName=source.rpartition("/")[2])
    shell.plan(sqs, [message], source=sqs.attribute(source, "QueueArn"))
    assert "no_redrive_policy: " in shell.run(sqs, *EXECUTE, status=1)
    assert sqs.depth(source) == 0


def test_an_export_reports_messages_that_another_client_holds(shell, rabbitmq):
    rabbitmq.seed([order("a"), order("b")])
    rabbitmq.channel.basic_get(rabbitmq.dlq)
    assert "incomplete: Only 1 of about 2" in shell.run(rabbitmq, "export", status=1)


def test_an_empty_poll_does_not_end_a_run(shell, sqs):
    shell.plan(sqs, sqs.seed([order(str(number)) for number in range(30)]))
    with shell.paused(sqs, sqs.RECEIVE, "request", nth=2) as (process, proxy):
        proxy.disconnect(http_response(200, "{}"))
        assert "Sent: 30." in finish(process, 0)


def test_the_export_says_when_sqs_deletes_a_message(shell, sqs):
    sqs.client.set_queue_attributes(QueueUrl=sqs.dlq, Attributes={"MessageRetentionPeriod": "9000"})
    sqs.seed([Message(b"{}")])
    output = shell.run(sqs, "export", "--output", "export.json")
    record = json.loads((shell.folder / "export.json").read_bytes())
    expected = time.strftime(
        "%Y-%m-%dT%H:%M:%SZ", time.gmtime(int(record["Attributes"]["SentTimestamp"]) // 1000 + 9000)
    )
    assert record["dlq_lab"]["retention_ends"] == expected
    assert f"At {expected}, in 2 h" in output


@pytest.mark.parametrize("pattern", ["#", "*", "a.#", "#.b", "a.#.b", "*.#.*", "#.#", "a.*", "a..b", ""])
def test_topic_matching_agrees_with_the_broker(rabbitmq, pattern):
    rabbitmq.channel.queue_bind(rabbitmq.dlq, "amq.topic", pattern)
    for key in ("", "a", "b", "a.b", "a.c.b", "a.b.c", "a..b", "a."):
        rabbitmq.channel.basic_publish("amq.topic", key, b"")
        assert topic_matches(pattern, key) == bool(rabbitmq.channel.queue_purge(rabbitmq.dlq).method.message_count), key


def test_a_byte_limit_is_not_checked_against_stale_statistics(shell, rabbitmq):
    shell.plan(rabbitmq, rabbitmq.seed([order("a")]))
    rabbitmq.delete_source()
    rabbitmq.create_source({"x-max-length-bytes": 100})
    rabbitmq.channel.basic_publish("", rabbitmq.source, b"small")
    wait_until(lambda: rabbitmq.api(f"queues/%2F/{rabbitmq.source}").get("message_bytes_ready") == 5)
    with shell.paused(rabbitmq, rabbitmq.RECEIVE, "request") as (process, proxy):
        rabbitmq.channel.queue_purge(rabbitmq.source)
        rabbitmq.channel.basic_publish("", rabbitmq.source, bytes(90))
        proxy.resume()
        assert "queue_full: " in finish(process, 1)
