# A user who may not create the redrive exchange changes a routing key only after accepting that.

import pytest
from test_guided import APPROVE, PROCESSED, REST, RESUME, folder_of
from test_routes import restricted, script_exchanges

from brokers import RabbitQueues, in_order, order
from operator_shell import EXECUTE, Shell
from terminal import INTERRUPT, Terminal

NEW_KEY = "Send them with that key"
KEYS = {"charge": "order.charge", "refund": "order.refund"}


def fail_with_keys(rabbitmq: RabbitQueues, keys: dict[str, str]) -> None:
    rabbitmq.channel.queue_bind(rabbitmq.source, "amq.topic", rabbitmq.source)
    messages = [order(operation) for operation in keys]
    for message, key in zip(messages, keys.values(), strict=True):
        message.routing_key = key
    rabbitmq.seed(messages)


def guided(shell: Shell, rabbitmq: RabbitQueues) -> Terminal:
    return Terminal(shell, rabbitmq, *restricted(rabbitmq))


def test_the_script_needs_the_flag_for_that_queue(shell: Shell, rabbitmq: RabbitQueues) -> None:
    fail_with_keys(rabbitmq, KEYS)
    shell.triage(rabbitmq, created="dead_letter_time")
    output = shell.run(rabbitmq, *EXECUTE, *restricted(rabbitmq), status=1)
    flag = f"--accept-key-change={rabbitmq.source}"
    assert (output.count(" key_changes: "), flag in output) == (2, True), output
    shell.run(rabbitmq, *EXECUTE, *restricted(rabbitmq), "--accept-key-change", "other", status=1)
    assert (rabbitmq.depth(rabbitmq.source), shell.events()) == (0, [])
    assert flag in shell.run(rabbitmq, *EXECUTE, *restricted(rabbitmq), flag, "--max", "1")
    shell.run(rabbitmq, *EXECUTE, *restricted(rabbitmq), flag)
    assert [it.routing_key for it in rabbitmq.drain(rabbitmq.source)] == [rabbitmq.source] * 2


def test_the_flag_changes_no_key_that_can_be_kept(shell: Shell, rabbitmq: RabbitQueues) -> None:
    fail_with_keys(rabbitmq, KEYS)
    shell.triage(rabbitmq, created="dead_letter_time")
    shell.run(rabbitmq, *EXECUTE, "--accept-key-change", rabbitmq.source)
    assert [it.routing_key for it in rabbitmq.drain(rabbitmq.source)] == list(KEYS.values())


@pytest.mark.parametrize(("answer", "sent"), [("y", 2), ("n", 0), ("?", 0)])
def test_the_guided_command_asks_at_the_first_send(
    shell: Shell, rabbitmq: RabbitQueues, answer: str, sent: int
) -> None:
    fail_with_keys(rabbitmq, KEYS)
    terminal = guided(shell, rabbitmq)
    status, output = terminal.converse({NEW_KEY: answer}), terminal.output
    assert (status, rabbitmq.depth(rabbitmq.source)) == (int(not sent), sent), output
    assert [it.count(NEW_KEY) for it in output.split(APPROVE[0])] == [0, 1], output
    assert (output.count(PROCESSED[0]), "Hold " in output) == (int(bool(sent)), not sent), output
    assert (folder_of(shell) / "incident.md").read_text().count("--accept-key-change=") == (2 if sent else 0)
    assert script_exchanges(rabbitmq) == []


def test_no_message_overtakes_one_that_waits_for_the_answer(shell: Shell, rabbitmq: RabbitQueues) -> None:
    keys = {"a": rabbitmq.source, "b": rabbitmq.source, "c": "order.charge", "d": rabbitmq.source, "e": "order.refund"}
    fail_with_keys(rabbitmq, keys)
    terminal = guided(shell, rabbitmq)
    assert (terminal.converse({NEW_KEY: "y"}), terminal.output.count(NEW_KEY)) == (0, 1), terminal.output
    assert in_order(rabbitmq.drain(rabbitmq.source)) == list(keys)


def test_an_interruption_at_the_question_sends_nothing_and_asks_again(shell: Shell, rabbitmq: RabbitQueues) -> None:
    fail_with_keys(rabbitmq, KEYS)
    guided(shell, rabbitmq).converse({NEW_KEY: INTERRUPT})
    assert rabbitmq.depth(rabbitmq.source) == 0
    terminal = guided(shell, rabbitmq)
    terminal.answer(RESUME, REST, (NEW_KEY, "y"), PROCESSED)
    terminal.finish(0)
    assert in_order(rabbitmq.drain(rabbitmq.source)) == list(KEYS)
