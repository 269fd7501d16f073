# What `dlq-lab redrive` does when sent messages come back, counted by what the consumer receives.

import json
import random
from collections import Counter
from datetime import UTC, datetime, timedelta

import pytest
from consumer import consuming
from sqs_gateway import gateway_to, lagging_at
from test_guided import fail, folder_of, names
from test_guided_groups import EFFECT, FACTS, body, holds_charges

from brokers import Message, in_order, order, wait_until
from terminal import INTERRUPT, Terminal
from workers import Service

PROCESSED, IS_BAD, RETURNS = "was processed?", "Is this one message bad", "keep coming back"


def reads_log(consumer):
    """Says yes only if the consumer has processed the canary, and otherwise waits for it to come back."""
    return lambda screen: "y" if any(f"that {it['operation_id']} was" in screen for it in consumer.processed) else "w"


def ids(deliveries):
    return [fields["operation_id"] for fields in deliveries]


def test_a_poison_canary_is_held_and_the_others_are_sent(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in names(10)])
    with consuming(rabbitmq, lambda fields: fields["operation_id"] != "op-00") as consumer:
        assert Terminal(shell, rabbitmq).converse({PROCESSED: reads_log(consumer), IS_BAD: "y"}) == 1
    assert (ids(consumer.delivered), rabbitmq.depth(rabbitmq.dlq)) == (names(10), 1)


def test_three_canaries_end_a_stated_fix_and_the_next_run_asks_again(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in names(6)])
    with consuming(rabbitmq, lambda _: False) as broken:
        assert Terminal(shell, rabbitmq).converse({PROCESSED: "w", IS_BAD: "y"}) == 1
    with consuming(rabbitmq) as fixed:
        terminal = Terminal(shell, rabbitmq)
        assert terminal.converse() == 1
    assert (ids(broken.delivered), ids(fixed.delivered)) == (names(3), names(6)[3:])
    assert ("fix deployed" in terminal.output, "Continue with" in terminal.output) == (True, False)


def test_an_unverified_canary_is_asked_about_before_a_later_run_sends_more(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in names(4)])
    for answer, status, depth in (("?", 1, 1), ("?", 1, 1), ("y", 0, 4)):
        terminal = Terminal(shell, rabbitmq)
        assert terminal.converse({PROCESSED: answer}) == status
        assert ("that op-00 was" in terminal.output, rabbitmq.depth(rabbitmq.source)) == (True, depth)


def test_a_plan_whose_deadline_has_passed_is_not_resumed(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in names(3)])
    Terminal(shell, rabbitmq).converse({PROCESSED: INTERRUPT})
    assert (folder_of(shell) / "incident.md").read_text().startswith("**Sending is in progress, or was interrupted")
    path = folder_of(shell) / "round-1/plan.json"
    plan = json.loads(path.read_bytes())
    path.write_text(
        json.dumps(plan | {"messages": [it | {"deadline": "2020-01-01T00:00:00Z"} for it in plan["messages"]]})
    )
    terminal = Terminal(shell, rabbitmq)
    assert terminal.converse() == 0
    assert (EFFECT in terminal.output, in_order(rabbitmq.drain(rabbitmq.source))) == (True, names(3))


def test_a_returned_fifo_canary_holds_its_message_group_until_the_new_order_is_accepted(shell, fifo):
    fail(fifo, [order(name, MessageGroupId=name[0], MessageDeduplicationId=name) for name in ("a1", "a2", "b1", "b2")])

    def reject(_):
        fifo.reject(fifo.source)
        return "w"

    assert Terminal(shell, fifo).converse({PROCESSED: [reject, "y"], IS_BAD: "y"}) == 1
    assert fifo.depth(fifo.source) == 2
    for answer, depth in (("n", 2), ("y", 3)):
        assert Terminal(shell, fifo).converse({"in this new order": answer}) == 1
        assert fifo.depth(fifo.source) == depth
    assert sorted(in_order(fifo.drain(fifo.source))) == ["a2", "b1", "b2"]


def test_the_canary_question_shows_the_body_and_the_exact_id(shell, rabbitmq):
    for fields, shown in (({"file": "in/7.csv"}, "in/7.csv"), ({"order_id": "0812345678"}, "that 0812345678 was")):
        fail(rabbitmq, [body(**fields)])
        terminal = Terminal(shell, rabbitmq)
        status = terminal.converse({PROCESSED: lambda screen, shown=shown: "y" if shown in screen else INTERRUPT})
        assert (status, "message:" in terminal.output, len(rabbitmq.drain(rabbitmq.source))) == (0, False, 1)


def test_a_dramatiq_canary_that_retries_is_a_return_and_can_be_sent_after_the_fix(shell, rabbitmq):
    url = rabbitmq.options()[3]
    service = Service("dramatiq", url, f"jobs-{rabbitmq.source}", None, False, None, str(shell.folder / "log"))
    service.needs = str(shell.folder / "fixed")
    service.publish(names(3))
    rabbitmq.delete_source()
    rabbitmq.source, rabbitmq.dlq = service.queue, f"{service.queue}.XQ"
    rabbitmq.reject(3)
    with service.running(shell.folder):
        assert Terminal(shell, rabbitmq).converse({PROCESSED: "w", IS_BAD: "n"}) == 1
        (shell.folder / "fixed").touch()
        assert Terminal(shell, rabbitmq).converse({FACTS: ["5", "y"], "How many redrives": "5"}) == 0
        wait_until(lambda: len(service.processed()) >= 3)
    assert sorted(service.processed()) == names(3)


def test_sending_pauses_when_the_rest_keeps_failing(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in names(100)])

    def stop(_):
        # The command holds no message while it asks.
        wait_until(lambda: rabbitmq.depth(rabbitmq.dlq) == 99)
        return "n"

    with consuming(rabbitmq, lambda fields: fields["operation_id"] == "op-00") as consumer:
        assert Terminal(shell, rabbitmq).converse({RETURNS: stop}) == 1
    assert 3 <= len(consumer.delivered) <= 20


def test_the_ending_says_until_when_sqs_can_return_a_message(shell, sqs):
    fail(sqs, [order("a")])
    policy = json.dumps({"deadLetterTargetArn": sqs.attribute(sqs.dlq, "QueueArn"), "maxReceiveCount": 2})
    sqs.client.set_queue_attributes(
        QueueUrl=sqs.source, Attributes={"RedrivePolicy": policy, "VisibilityTimeout": "1800"}
    )
    terminal = Terminal(shell, sqs)
    assert terminal.converse() == 0
    sent = datetime.fromisoformat(json.loads(shell.ledger.read_bytes().splitlines()[1])["at"])
    until = (sent + timedelta(hours=1)).astimezone(UTC).strftime("%FT%TZ")
    assert (f"can still return until {until}" in terminal.output, "Failed again" in terminal.output) == (True, False)


@pytest.mark.parametrize(("phantoms", "status"), [(0, 0), (1, 1)])
def test_a_lagging_sqs_count_is_discounted_only_by_the_recent_deletes(shell, sqs, phantoms, status):
    fail(sqs, [order(name) for name in names(4)])
    with gateway_to(sqs, after=lagging_at(4 + phantoms)) as gateway:
        result = Terminal(shell, sqs, port=gateway.server_port).converse({"Go through them now": "n"})
    assert (result, sqs.depth(sqs.source)) == (status, 4)


@pytest.mark.parametrize("seed", [1, 2, 3])
def test_an_operator_who_follows_the_screen_sends_every_eligible_message_once_in_three_runs(shell, rabbitmq, seed):
    rng = random.Random(seed)
    operations = [f"op-{number:03}" for number in range(60)]
    charges = set(rng.sample(operations[3:50], 2))
    poison = {operations[rng.randrange(2)], rng.choice([it for it in operations[2:50] if it not in charges])}
    is_in_header = rng.random() < 0.5

    def message(name):
        kind = {"job": "ChargeCard" if name in charges else "RefreshCache"}
        fields = {"operation_id": name} | ({} if is_in_header else {"details": kind})
        return Message(json.dumps(fields).encode(), attributes=kind if is_in_header else {})

    def effect(screen):
        # A group that has a charge says so, unless the charges were already split off.
        is_first = "[1/1]" in screen and "op-0" in screen
        assert "ChargeCard" in screen or not is_first, screen
        return holds_charges(screen)

    fail(rabbitmq, [message(name) for name in operations[:50]])
    interruptions = [rng.choice(["fix deployed", "Do you approve", PROCESSED]), None, None]
    delivered = []
    for question in interruptions:
        with consuming(rabbitmq, lambda fields: fields["operation_id"] not in poison) as consumer:
            answers = {EFFECT: effect, PROCESSED: reads_log(consumer), IS_BAD: "y", RETURNS: "y"}
            # The consumer's log outlives a run.
            consumer.processed += [it for it in delivered if it["operation_id"] not in poison]
            Terminal(shell, rabbitmq).converse(answers | ({question: INTERRUPT} if question else {}))
        delivered += consumer.delivered
        if question:
            fail(rabbitmq, [message(name) for name in operations[50:]])
    assert Counter(ids(delivered)) == Counter(set(operations) - charges)
    assert sorted(in_order(rabbitmq.drain(rabbitmq.dlq))) == sorted(charges | poison)
