# A message that RabbitMQ also dead-letters into another queue is sent only if nobody redrives it from there.

import re

import pytest
from test_guided import APPROVE, PROCESSED, REST, RESUME, folder_of
from test_guided_accounts import run

from brokers import Message, RabbitQueues, operations, order, wait_until
from operator_shell import EXECUTE, Shell
from terminal import INTERRUPT, Terminal

NOBODY = "Are you sure that nobody has redriven these from"
FLAG = "--not-redriven-from"


def dead_letter_through(rabbitmq: RabbitQueues, kind: str, queues: list[str]) -> str:
    """Gives the source queue a dead-letter exchange with these queues. A headers exchange binds each by its name."""
    exchange = f"{rabbitmq.source}.dlx"
    rabbitmq.channel.exchange_declare(exchange, kind, auto_delete=True)
    for queue in queues:
        rabbitmq.channel.queue_bind(queue, exchange, rabbitmq.dlq, {queue: "yes"})
    rabbitmq.delete_source()
    rabbitmq.create_source({"x-dead-letter-exchange": exchange})
    return exchange


@pytest.fixture
def other(rabbitmq: RabbitQueues) -> str:
    """Returns another service's DLQ. It shares a fanout exchange with this one, so both have two charges."""
    queue = rabbitmq.declare("mail.dlq")
    dead_letter_through(rabbitmq, "fanout", [rabbitmq.dlq, queue])
    rabbitmq.seed([order("a"), order("b")])
    return queue


def test_two_dlqs_on_one_exchange_do_not_send_a_charge_twice(shell: Shell, rabbitmq: RabbitQueues, other: str) -> None:
    first = rabbitmq.dlq
    _, output = run(shell, rabbitmq, {NOBODY: "y"})
    rabbitmq.dlq = other
    status, second_output = run(shell, rabbitmq, {NOBODY: "n"})
    assert (status, operations(rabbitmq.drain(rabbitmq.source))) == (1, ["a", "b"]), second_output
    assert f"{NOBODY} {other}, and nobody will?" in output.partition(APPROVE[0])[0], output
    assert f"{NOBODY} {first}, and nobody will?" in second_output, second_output


def test_the_script_needs_a_flag_for_each_other_queue(shell: Shell, rabbitmq: RabbitQueues, other: str) -> None:
    audit = rabbitmq.declare("audit")
    rabbitmq.channel.queue_bind(audit, f"{rabbitmq.source}.dlx")
    shell.triage(rabbitmq, created="dead_letter_time")
    for command in (("run", "plan"), EXECUTE):
        output = shell.run(rabbitmq, *command, "--returns-to", audit, status=1)
        assert (output.count(" other_dlq: "), f"{FLAG}={audit}" in output) == (2, True), output
        assert f"{FLAG}={other}" in shell.run(rabbitmq, *command, FLAG, audit, status=1)
    assert (rabbitmq.depth(rabbitmq.source), shell.events()) == (0, [])
    assert f"{FLAG}={other}" in shell.run(rabbitmq, *EXECUTE, FLAG, audit, FLAG, other, "--max", "1")
    assert operations(rabbitmq.drain(rabbitmq.source)) == ["a"]


@pytest.mark.parametrize(("answer", "sent"), [("y", 2), ("n", 0), ("?", 0)])
@pytest.mark.usefixtures("other")
def test_only_yes_sends(shell: Shell, rabbitmq: RabbitQueues, answer: str, sent: int) -> None:
    status, output = run(shell, rabbitmq, {NOBODY: answer})
    assert (status, output.count(NOBODY), rabbitmq.depth(rabbitmq.source)) == (int(not sent), 1, sent), output
    assert (folder_of(shell) / "incident.md").read_text().count(FLAG) == (2 if sent else 0)


@pytest.mark.parametrize("answer", ["y", "n"])
@pytest.mark.usefixtures("other")
def test_a_resumed_plan_without_the_answer_asks(shell: Shell, rabbitmq: RabbitQueues, answer: str) -> None:
    run(shell, rabbitmq, {NOBODY: "y", PROCESSED[0]: INTERRUPT})
    # As in a folder that was saved before the question existed.
    path = folder_of(shell) / "answers.json"
    path.write_text(re.sub(r'"other_dlq:[^"]+"', '"other"', path.read_text()))
    terminal = Terminal(shell, rabbitmq)
    terminal.answer(RESUME, (NOBODY, answer), PROCESSED, *([REST] if answer == "y" else []))
    terminal.finish(int(answer == "n"))
    assert rabbitmq.depth(rabbitmq.source) == (2 if answer == "y" else 1)


def test_the_copies_count_after_the_source_queue_is_replaced(shell: Shell, rabbitmq: RabbitQueues, other: str) -> None:
    rabbitmq.delete_source()
    rabbitmq.create_source()
    status, output = run(shell, rabbitmq, {NOBODY: "n"})
    assert (status, f"{NOBODY} {other}" in output, rabbitmq.depth(rabbitmq.source)) == (1, True, 0), output


@pytest.mark.parametrize("is_copied", [True, False])
def test_a_headers_exchange_counts_only_for_a_message_that_it_copies(
    shell: Shell, rabbitmq: RabbitQueues, is_copied: bool
) -> None:
    queues = [rabbitmq.dlq, rabbitmq.declare("mail.dlq")]
    dead_letter_through(rabbitmq, "headers", queues)
    rabbitmq.seed([Message(order("a").body, "m-1", dict.fromkeys(queues if is_copied else queues[:1], "yes"))])
    status, output = run(shell, rabbitmq, {NOBODY: "y"})
    assert (status, output.count(NOBODY), rabbitmq.depth(rabbitmq.source)) == (0, int(is_copied), 1), output


def test_a_chain_does_not_count(shell: Shell, rabbitmq: RabbitQueues) -> None:
    wait = rabbitmq.declare("wait", message_ttl=0, dead_letter_exchange="", dead_letter_routing_key=rabbitmq.dlq)
    dead_letter_through(rabbitmq, "fanout", [wait])
    shell.plan(rabbitmq, rabbitmq.seed([order("a")]))
    assert "Sent: 1." in shell.run(rabbitmq, *EXECUTE)


def test_a_retry_loop_does_not_count(shell: Shell, rabbitmq: RabbitQueues) -> None:
    retry = rabbitmq.declare("retry", message_ttl=0, dead_letter_exchange="", dead_letter_routing_key=rabbitmq.source)
    dead_letter_through(rabbitmq, "fanout", [retry])
    rabbitmq.publish(rabbitmq.dlq, "a", {"NServiceBus.FailedQ": rabbitmq.source})
    wait_until(lambda: rabbitmq.depth(rabbitmq.dlq) == 1)
    shell.triage(rabbitmq, created="properties.timestamp")
    assert "Sent: 1." in shell.run(rabbitmq, *EXECUTE)
