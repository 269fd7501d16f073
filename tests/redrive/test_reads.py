# Every read of a DLQ ends, reads a quiet one completely, and says when it may not have.

import json
import random

import pytest
from disturbance import Disturbance, hide, in_dlq
from sqs_gateway import gateway_to, lagging_at
from test_guided import fail, names
from test_guided_pass import NEXT_ROUND, with_patch

from brokers import operations, order
from operator_shell import EXECUTE, finish
from terminal import Terminal


def exported(shell):
    lines = (shell.folder / "export.json").read_bytes().splitlines()
    return sorted(json.loads(json.loads(line)["Body"])["operation_id"] for line in lines)


def export(shell, sqs, port, status):
    return finish(shell.start(sqs.options(port), "export", "--output", "export.json"), status)


@pytest.mark.parametrize("is_old", [True, False])
def test_an_export_of_a_busy_dlq_ends_says_so_and_hides_nothing(shell, sqs, is_old):
    fail(sqs, [order(name) for name in names(12)])
    with Disturbance(sqs, arrival_period=1, is_arrival_old=is_old).port() as port:
        assert "Messages kept arriving" in export(shell, sqs, port, 1)
    assert (set(names(12)) <= set(exported(shell)), sqs.depth(sqs.dlq)) == (True, in_dlq(sqs))


def test_a_busy_dlq_is_redriven_and_no_look_concludes_anything(shell, sqs):
    fail(sqs, [order(name) for name in names(12)])
    with Disturbance(sqs, arrival_period=1).port() as port:
        terminal = Terminal(shell, sqs, port=port, variables=with_patch(shell, "MAX_SURPLUS_SECONDS = 1"))
        assert terminal.converse({NEXT_ROUND: "n"}) == 1
    assert [it for it in operations(sqs.drain(sqs.source)) if it.startswith("op-")] == names(12)
    assert "cannot see whether canary #1 is back" in terminal.output
    assert "Still in the DLQ: at least" in terminal.output
    assert ("is not back" in terminal.output, sqs.depth(sqs.dlq)) == (False, in_dlq(sqs))


@pytest.mark.parametrize("is_old", [True, False])
def test_arrivals_do_not_stand_in_for_hidden_messages(shell, sqs, is_old):
    fail(sqs, [order(name) for name in names(6)])
    hide(sqs, 2)
    disturbance = Disturbance(sqs, is_arrival_old=is_old)

    def before(action, _request):
        while action == "ReceiveMessage" and disturbance.arrivals < 2:
            disturbance.arrive()

    with gateway_to(sqs, before, disturbance.after) as gateway:
        assert "Only 6 of about 8" in export(shell, sqs, gateway.server_port, 1)


def test_a_read_does_not_wait_for_arrivals_to_make_up_for_hidden_messages(shell, sqs):
    sqs.seed([order(name) for name in names(100)])
    for _ in range(9):
        hide(sqs, 10)
    disturbance = Disturbance(sqs, arrival_period=1)
    with disturbance.port() as port:
        assert "Messages kept arriving" in export(shell, sqs, port, 1)
    assert disturbance.arrivals < 30


def test_a_message_that_a_cut_short_read_missed_is_not_called_gone(shell, sqs):
    shell.plan(sqs, sqs.seed([order("a"), order("b")]))
    hide(sqs, 1)
    with Disturbance(sqs, arrival_period=1).port() as port:
        output = finish(shell.start(sqs.options(port), *EXECUTE), 1)
    assert ("(a) unread" in output, "not_found" in output) == (True, False)


@pytest.mark.parametrize("seed", range(8))
def test_a_quiet_dlq_is_read_completely_whatever_the_replies(shell, sqs, seed):
    rng, count = random.Random(seed), 40
    fail(sqs, [order(name) for name in names(count)])
    lag = lagging_at([count, count - 1, 3, 0][seed % 4])
    earlier, idle_polls = [], [0]

    def after(action, reply):
        lag(action, reply)
        if action != "ReceiveMessage" or not (messages := reply.get("Messages")):
            return
        # Without a count to go by, nothing tells the first empty reply from the end.
        kept = rng.randint(0 if earlier and idle_polls[0] < 2 and seed % 4 == 0 else 1, len(messages))
        idle_polls[0] = 0 if kept else idle_polls[0] + 1
        for it in messages[kept:]:
            sqs.client.change_message_visibility(
                QueueUrl=sqs.dlq, ReceiptHandle=it["ReceiptHandle"], VisibilityTimeout=0
            )
        reply["Messages"] = messages[:kept] + rng.sample(earlier, min(len(earlier), rng.randint(0, 2)))
        earlier.extend(messages[:kept])

    with gateway_to(sqs, after=after) as gateway:
        export(shell, sqs, gateway.server_port, 0)
    assert exported(shell) == names(count)


def test_a_lagging_count_gives_one_statement(shell, sqs):
    fail(sqs, [order(name) for name in names(5)])
    with gateway_to(sqs, after=lagging_at(5)) as gateway:
        terminal = Terminal(shell, sqs, port=gateway.server_port)
        assert terminal.converse() == 0
    assert ("is empty" in terminal.output, terminal.output.count("SQS still counts about 5.")) == (False, 1)


def test_a_count_that_nothing_explains_is_called_approximate(shell, sqs):
    shell.plan(sqs, sqs.seed([order("a")]), sqs.seed([order("b")]))
    with gateway_to(sqs, after=lagging_at(100)) as gateway:
        output = shell.start(sqs.options(gateway.server_port), *EXECUTE).wait()[1]
    assert "Still in the DLQ: at least 1. SQS's approximate count is" in output
    assert output.count("Still in the DLQ") == 1
