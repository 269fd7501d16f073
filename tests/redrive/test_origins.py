# A message goes only to a queue that a record or a person names, and one answer covers one origin.

import json

import pytest

from brokers import Message, operations, order, wait_until
from operator_shell import EXECUTE

DRY_RUN = ("run", "plan")
TIMESTAMP = {"created": "properties.timestamp"}
SNS_FAILURE = {"RequestID": "r-1", "ErrorCode": "AccessDenied", "ErrorMessage": "denied"}


def failure_headers(framework, queue):
    return {
        "masstransit": {"MT-Reason": "fault", "MT-Fault-InputAddress": f"rabbitmq://broker/{queue}"},
        "nservicebus": {"NServiceBus.FailedQ": queue},
        "rebus": {"rbs2-source-queue": queue, "rbs2-error-details": "boom"},
        "spring": {"x-exception-message": "boom", "x-original-exchange": "", "x-original-routingKey": queue},
    }[framework]


def spring_headers(exchange, key):
    return {"x-exception-message": "boom", "x-original-exchange": exchange, "x-original-routingKey": key}


def redriven_headers(shell, rabbitmq):
    rabbitmq.seed([order("pay")])
    shell.triage(rabbitmq, "first", created="dead_letter_time")
    shell.run(rabbitmq, "run", "first", "--execute")
    [message] = rabbitmq.drain(rabbitmq.source)
    # The next message is new to the ledger, as it is in another DLQ.
    shell.ledger.unlink()
    return message.extra["headers"], message.extra["exchange"]


@pytest.mark.parametrize("framework", ["masstransit", "nservicebus", "rebus", "spring"])
def test_a_failure_header_outranks_the_inherited_headers_of_a_redrive(shell, rabbitmq, framework):
    ship, (inherited, _) = rabbitmq.declare("ship"), redriven_headers(shell, rabbitmq)
    rabbitmq.publish(rabbitmq.dlq, "ship", inherited | failure_headers(framework, ship))
    shell.triage(rabbitmq, redrives=1, budget=2, **TIMESTAMP)
    shell.run(rabbitmq, *EXECUTE, "--accept-no-dlq", ship)
    assert [(operations([it]), it.extra["routing_key"]) for it in rabbitmq.drain(ship)] == [(["ship"], ship)]


def test_the_queue_of_a_redrive_decides_only_if_that_delivery_failed(shell, rabbitmq):
    inherited, exchange = redriven_headers(shell, rabbitmq)
    rabbitmq.publish(rabbitmq.dlq, "follow-up", inherited)
    rabbitmq.publish(rabbitmq.dlq, "pay", inherited | spring_headers(exchange, "order.created"))
    shell.triage(rabbitmq, redrives=1, budget=2, **TIMESTAMP)
    assert "(follow-up) no_source: " in shell.run(rabbitmq, *EXECUTE, status=1)
    assert operations(rabbitmq.drain(rabbitmq.source)) == ["pay"]


def test_clues_that_disagree_hold_the_message_and_suggest_a_queue(shell, rabbitmq):
    ship, other = rabbitmq.declare("ship"), rabbitmq.declare("other")
    rabbitmq.seed([order("pay")])
    [failed] = rabbitmq.drain(rabbitmq.dlq)
    rabbitmq.publish(rabbitmq.dlq, "ship", failed.extra["headers"] | failure_headers("masstransit", ship))
    shell.triage(rabbitmq, **TIMESTAMP)
    output = shell.run(rabbitmq, *EXECUTE, status=2)
    assert ("Their headers disagree" in output, f"Queue {ship}. Consumers: 0." in output) == (True, True)
    assert "other_source: " in shell.run(rabbitmq, *EXECUTE, "--to", other, status=1)
    shell.run(rabbitmq, *EXECUTE, "--to", ship, "--accept-no-dlq", ship)
    assert (rabbitmq.depth(ship), rabbitmq.depth(rabbitmq.source)) == (1, 0)


def park_after_a_delay(rabbitmq, work, is_rejected):
    """The consumer retries through a delay queue, and then publishes the message to the DLQ with its headers."""
    delay = rabbitmq.declare("delay", message_ttl=0, dead_letter_exchange="", dead_letter_routing_key=work)
    rabbitmq.publish(work if is_rejected else delay, "a")
    if is_rejected:
        rabbitmq.channel.basic_reject(rabbitmq.channel.basic_get(work)[0].delivery_tag, requeue=False)
    wait_until(lambda: rabbitmq.depth(work))
    rabbitmq.publish(rabbitmq.dlq, "a", rabbitmq.drain(work)[0].extra["headers"])
    return delay


@pytest.mark.parametrize("flag", ["--to", "--reroute"])
def test_a_delay_queue_is_not_taken_for_the_source(shell, rabbitmq, flag):
    work = rabbitmq.declare("work")
    delay = park_after_a_delay(rabbitmq, work, is_rejected=False)
    shell.triage(rabbitmq)
    assert f"--reroute {delay} {work}" in shell.run(rabbitmq, *DRY_RUN, status=2)
    output = shell.run(
        rabbitmq, *EXECUTE, flag, *([delay] if flag == "--reroute" else []), work, "--accept-no-dlq", work
    )
    assert output.index(f"Queue {work}. Consumers: 0.") < output.index("sent: ")
    assert [it.extra["routing_key"] for it in rabbitmq.drain(work)] == [work]


def test_a_plan_from_another_export_is_not_trusted_over_the_delay_queues_route(shell, rabbitmq):
    delay = park_after_a_delay(rabbitmq, rabbitmq.declare("work"), is_rejected=False)
    shell.plan(rabbitmq, [Message(order("a").body)], source=delay)
    assert "each message's origin" in shell.run(rabbitmq, *DRY_RUN, status=1)
    assert "name_queue: " in shell.run(rabbitmq, *EXECUTE, status=1)


def test_a_retry_loop_and_an_expiry_into_the_dlq_name_their_queues(shell, rabbitmq):
    work = rabbitmq.declare("work", dead_letter_exchange="", dead_letter_routing_key=f"{rabbitmq.source}.delay")
    park_after_a_delay(rabbitmq, work, is_rejected=True)
    slow = rabbitmq.declare("slow", message_ttl=0, dead_letter_exchange="", dead_letter_routing_key=rabbitmq.dlq)
    rabbitmq.publish(slow, "b")
    wait_until(lambda: rabbitmq.depth(rabbitmq.dlq) == 2)
    assert [it["source"] for it in shell.triage(rabbitmq)["messages"]] == [work, slow]


def test_a_message_without_headers_is_sent(shell, rabbitmq):
    rabbitmq.publish(rabbitmq.dlq, "a")
    shell.triage(rabbitmq)
    shell.run(rabbitmq, *EXECUTE, "--to", rabbitmq.source)
    assert [it.extra["routing_key"] for it in rabbitmq.drain(rabbitmq.source)] == [rabbitmq.source]


def test_one_answer_covers_the_keys_that_an_exchange_routes_to_that_queue(shell, rabbitmq):
    mail, keys = rabbitmq.declare("mail"), ["order.1", "mail.1", "order.2"]
    rabbitmq.channel.queue_bind(mail, "amq.topic", "mail.*")
    for key in keys:
        rabbitmq.publish(rabbitmq.dlq, key, spring_headers("amq.topic", key))
    shell.triage(rabbitmq)
    for command in (DRY_RUN, EXECUTE):
        assert "mixed_origins: " in shell.run(rabbitmq, *command, "--to", rabbitmq.source, status=2)
    shell.run(
        rabbitmq, *EXECUTE, "--to", rabbitmq.source, "--reroute", "amq.topic/mail.1", mail, "--accept-no-dlq", mail
    )
    arrived = [[it.extra["routing_key"] for it in rabbitmq.drain(queue)] for queue in (rabbitmq.source, mail)]
    assert arrived == [["order.1", "order.2"], ["mail.1"]]


def notification(topic):
    envelope = {"Type": "Notification", "TopicArn": f"arn:aws:sns:eu-west-1:123456789012:{topic}", "MessageId": topic}
    return Message(json.dumps(envelope | {"Message": order(topic).body.decode()}).encode(), attributes=SNS_FAILURE)


def rule_failure(target, rule="RULE_ARN"):
    attributes = {
        rule: "arn:aws:events:eu-west-1:123456789012:rule/r",
        "TARGET_ARN": target,
        "ERROR_CODE": "NO_PERMISSIONS",
    }
    return Message(order("event").body, attributes=attributes)


@pytest.mark.parametrize("other", ["topic", "rule"])
@pytest.mark.parametrize("has_origins", [True, False], ids=["own-export", "other-export"])
def test_one_to_does_not_cover_a_topic_and_another_origin(shell, sqs, other, has_origins):
    sqs.seed([notification("orders"), notification("mail") if other == "topic" else rule_failure(sqs.source_id)])
    plan = shell.triage(sqs, created="Attributes.SentTimestamp")
    if has_origins:
        assert "mixed_origins: " in shell.run(sqs, *DRY_RUN, "--to", sqs.source, status=2)
    else:
        plan["messages"] = [entry | {"origin": None} for entry in plan["messages"]]
        (shell.folder / "plan/plan.json").write_text(json.dumps(plan))
    assert "mixed_origins: " in shell.run(sqs, *EXECUTE, "--to", sqs.source, status=2)
    assert sqs.depth(sqs.source) == 0


def test_what_sns_and_eventbridge_could_not_deliver_goes_to_the_named_queue_without_their_attributes(shell, sqs):
    sqs.seed([Message(order("raw").body, attributes=SNS_FAILURE | {"tenant": "a"}), rule_failure(sqs.source_id)])
    shell.triage(sqs, created="Attributes.SentTimestamp")
    assert "name_queue: " in shell.run(sqs, *EXECUTE, status=2)
    shell.run(sqs, *EXECUTE, "--to", sqs.source)
    assert [(operations([it]), it.attributes) for it in sqs.drain(sqs.source)] == [
        (["raw"], {"tenant": "a"}),
        (["event"], {}),
    ]


def test_what_a_queues_consumer_would_not_expect_stays_manual(shell, sqs):
    function = "arn:aws:lambda:eu-west-1:123456789012:function:f"
    invocation = Message(order("call").body, attributes=SNS_FAILURE | {"ErrorCode": "200"})
    sqs.seed([invocation, rule_failure(function), rule_failure(sqs.source_id, rule="SCHEDULE_ARN")])
    plan = shell.triage(sqs, created="Attributes.SentTimestamp", operation=None, idempotent_consumer=True)
    assert [it["broker"] for it in plan["messages"]] == [None] * 3


def test_the_source_arn_decides_whatever_the_message_describes(shell, sqs):
    source, dlq = sqs.add_source(), sqs.dlq
    record = {"requestContext": {"requestId": "r", "condition": "Success"}, "requestPayload": {}, "operation_id": "a"}
    messages = [Message(json.dumps(record).encode()), rule_failure(sqs.source_id)]
    messages.append(Message(order("b").body, attributes=SNS_FAILURE | {"ErrorCode": "200"}))
    sqs.dlq = source
    sqs.seed(messages)
    sqs.dlq = dlq
    sqs.reject(source)
    shell.triage(sqs)
    shell.run(sqs, *EXECUTE)
    assert [(it.body, it.attributes) for it in sqs.drain(source)] == [(it.body, it.attributes) for it in messages]
