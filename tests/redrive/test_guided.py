# `dlq-lab redrive` takes an incident from start to finish, and survives an interruption anywhere.

import json
import subprocess

import pytest

from brokers import Message, in_order, operations, order, wait_until
from operator_shell import ARCHIVE, finish
from proxy import Proxy
from terminal import Terminal

FACTS, NO_EFFECT, FIXED = ("Are these right", "y"), ("side effect", "n"), ("fix deployed", "y")
AUTHOR = [("Who is answering", ""), ("Which ticket", "INC-1")]
APPROVE, PROCESSED = ("Do you approve", "y"), ("was processed?", "y")
RESUME, REST = ("Continue with the export", "y"), ("Send the rest (", "y")
ORDINARY = [FACTS, NO_EFFECT, FIXED, *AUTHOR, APPROVE, PROCESSED]


def names(count):
    return [f"op-{number:02}" for number in range(count)]


def fail(queues, messages):
    """Has the broker dead-letter the messages from `queues.source`."""
    if queues.broker == "rabbitmq":
        return queues.seed(messages)
    dlq, queues.dlq = queues.dlq, queues.source
    queues.seed(messages)
    queues.dlq = dlq
    return queues.reject(queues.source)


def typed(operation, kind, **fields):
    return Message(json.dumps({"operation_id": operation, "type": kind, **fields}).encode())


def folder_of(shell):
    [folder] = shell.folder.glob("redrive-*")
    return folder


def test_fifty_messages_take_one_command_and_seven_prompts(shell, queues):
    fail(queues, [order(name) for name in names(50)])
    terminal = Terminal(shell, queues, "--canary-wait", "1")
    terminal.answer(*ORDINARY[:-1])
    terminal.expect("not back after 1 seconds")
    assert (queues.depth(queues.source), queues.depth(queues.dlq)) == (1, 49)
    terminal.process.sendline("y")
    output = terminal.finish(0)
    assert (terminal.prompts, "The DLQ is empty." in output) == (7, True)
    assert in_order(queues.drain(queues.source)) == names(50)
    files = [path for path in folder_of(shell).rglob("*") if path.is_file() and path.name != ".gitignore"]
    assert len(files) == 8
    assert all("guest:guest" not in text for text in (output, *(it.read_text() for it in (*files, shell.ledger))))
    note = (folder_of(shell) / "incident.md").read_text()
    assert all(it in note for it in ("Sent: 50.", "Stated by `on-call` in `INC-1`", "message 1 was processed"))


@pytest.mark.parametrize("phase", ["request", "response"])
def test_an_interruption_at_each_prompt_and_during_a_send(shell, queues, phase):
    fail(queues, [order(name) for name in names(50)])
    terminal = Terminal(shell, queues)
    # One phase is enough for the prompts.
    for number, (question, answer) in enumerate(ORDINARY):
        if phase == "request":
            terminal.expect(question)
            terminal.interrupt()
            terminal = Terminal(shell, queues)
            terminal.answer(*[RESUME][:number])
        if (question, answer) != PROCESSED:
            terminal.answer((question, answer))
    terminal.expect(PROCESSED[0])
    terminal.interrupt()
    assert queues.depth(queues.source) == 1

    with Proxy(queues.port, queues.SEND, phase, nth=10) as proxy:
        terminal = Terminal(shell, queues, port=proxy.port)
        terminal.answer(RESUME, PROCESSED, REST)
        assert proxy.paused.wait(120)
        terminal.interrupt()
    has_arrived = phase == "response"
    if queues.broker == "sqs":
        queues.client.tag_queue(QueueUrl=queues.dlq, Tags={"visibility": "ended"})
    wait_until(lambda: queues.depth(queues.dlq) == 40)
    for is_interrupted in (True, False):
        terminal = Terminal(shell, queues)
        terminal.answer(RESUME)
        terminal.expect("The send of op-10 ")
        assert (shell.events()[-1], queues.depth(queues.source)) == ("intent", 10 + has_arrived)
        if is_interrupted:
            terminal.interrupt()
    terminal.process.sendline("y" if has_arrived else "n")
    terminal.answer(REST)
    terminal.finish(0)
    assert in_order(queues.drain(queues.source)) == names(50)


def test_an_interrupted_send_that_completes_in_time_needs_no_question(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in names(3)])
    shell.triage(rabbitmq, created="dead_letter_time")
    with shell.paused(rabbitmq, rabbitmq.SEND, "request") as (process, proxy):
        process.interrupt()
        proxy.resume()
        finish(process, 130)
    assert shell.events() == ["intent", "sent", "deleted"]


def test_each_group_has_its_own_answers_and_canary_and_the_order_is_kept(shell, rabbitmq):
    kinds = ["order", "order", "pay", "order", "mail", "mail", "pay", "order", "mail"]
    fail(rabbitmq, [typed(f"{kind}-{number}", kind) for number, kind in enumerate(kinds, 1)])
    terminal = Terminal(shell, rabbitmq)
    # Enter answers none of the three.
    terminal.answer(FACTS, ("side effect", ""), ("y yes", "n"), ("fix deployed", ""), ("y yes", "y"), NO_EFFECT, FIXED)
    terminal.answer(("type=pay", "?"), ("look up each operation ID", ""), AUTHOR[1], (APPROVE[0], ""))
    terminal.answer(("y yes", "y"), ("Canary #1 ", "y"), ("Canary #5 ", "y"))
    terminal.finish(1)
    assert in_order(rabbitmq.drain(rabbitmq.source)) == [f"{it}-{at}" for at, it in enumerate(kinds, 1) if it != "pay"]
    assert operations(rabbitmq.drain(rabbitmq.dlq)) == ["pay-3", "pay-7"]


def test_a_canary_that_comes_back_stops_its_group(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in names(3)])
    terminal = Terminal(shell, rabbitmq)
    terminal.answer(*ORDINARY[:-1])
    terminal.expect(PROCESSED[0])
    rabbitmq.reject(1)
    terminal.process.sendline("w")
    terminal.answer(("failed again and is back", "n"))
    terminal.finish(1)
    assert (rabbitmq.depth(rabbitmq.source), rabbitmq.depth(rabbitmq.dlq)) == (0, 3)


@pytest.mark.parametrize("refusal", ["approval", "ttl", "schema"])
def test_a_no_or_a_changed_value_sends_nothing(shell, rabbitmq, refusal):
    fail(rabbitmq, [typed("a", "order", created_at="2020-01-01T00:00:00Z" if refusal == "ttl" else None)])
    terminal = Terminal(shell, rabbitmq)
    terminal.answer(
        *{
            "approval": [*ORDINARY[:5], (APPROVE[0], "n")],
            "ttl": [
                (FACTS[0], "3"),
                ("still worth", "soon"),
                ("Invalid duration", "2d"),
                ("Hold 1.", "y"),
                *AUTHOR,
            ],
            "schema": [(FACTS[0], "8"), ("support their schema", "?"), ("would settle it", "y"), *AUTHOR],
        }[refusal]
    )
    terminal.finish(1)
    assert (shell.events(), rabbitmq.depth(rabbitmq.dlq)) == ([], 1)


def test_a_queue_in_doubt_is_shown_before_it_is_accepted(shell, rabbitmq):
    for operation, kind in (("a", "order"), ("b", "order"), ("c", "mail")):
        rabbitmq.channel.basic_publish("", rabbitmq.dlq, typed(operation, kind).body)
    terminal, created = Terminal(shell, rabbitmq), ("no reliable creation time", "?")
    now = subprocess.check_output(["date", "-u", "+%FT%TZ"], text=True).strip()
    terminal.answer(
        FACTS, (created[0], now), NO_EFFECT, FIXED, ("Which queue", "typo"), ("Cannot access", rabbitmq.source)
    )
    terminal.answer((f"Consumers: 0. A message that fails there goes to: {rabbitmq.dlq}", "y"))
    terminal.answer((created[0], now), NO_EFFECT, FIXED, ("Which queue", "?"), *AUTHOR, APPROVE, PROCESSED)
    terminal.finish(1)
    assert [operations(rabbitmq.drain(it)) for it in (rabbitmq.source, rabbitmq.dlq)] == [["a", "b"], ["c"]]


def test_evidence_splits_a_group(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in "abc"])
    (shell.folder / "provider.csv").write_text("operation_id,status\na,declined\nb,charged\nc,declined\n")
    terminal = Terminal(shell, rabbitmq, "--join", "provider.csv")
    terminal.answer(FACTS, ("status=declined", "n"), FIXED, ("status=charged", "y"), *AUTHOR, APPROVE, PROCESSED)
    terminal.finish(1)
    assert operations(rabbitmq.drain(rabbitmq.source)) == ["a", "c"]


def test_a_later_fifo_round_is_confirmed_again(shell, fifo):
    fail(fifo, [order(name, MessageGroupId="g", MessageDeduplicationId=name) for name in names(12)])
    terminal = Terminal(shell, fifo)
    terminal.answer(*ORDINARY, ("did not show: 2", "y"))
    assert fifo.depth(fifo.dlq) == 2
    terminal.answer(FACTS, NO_EFFECT, FIXED, APPROVE)
    terminal.finish(0)
    assert fifo.depth(fifo.source) == 12


def test_a_held_fifo_message_blocks_its_group_until_it_is_archived(shell, fifo):
    messages = [typed("poison", "poison"), typed("a", "order"), typed("b", "order")]
    for number, message in enumerate(messages):
        message.extra = {"MessageGroupId": "g", "MessageDeduplicationId": str(number)}
    fail(fifo, messages)
    terminal = Terminal(shell, fifo)
    terminal.answer(FACTS, NO_EFFECT, FIXED, NO_EFFECT, (FIXED[0], "n"), *AUTHOR)
    assert "--message 1 " in terminal.finish(1)
    shell.run(fifo, ARCHIVE[0], str(folder_of(shell) / "round-1"), *ARCHIVE[2:], "--message", "1")
    terminal = Terminal(shell, fifo)
    terminal.answer(*ORDINARY)
    terminal.finish(0)
    assert in_order(fifo.drain(fifo.source)) == ["a", "b"]


def test_a_new_arrival_is_not_covered_by_earlier_answers(shell, rabbitmq):
    fail(rabbitmq, [order("a")])
    terminal = Terminal(shell, rabbitmq)
    terminal.answer(*ORDINARY[:5])
    fail(rabbitmq, [order("late")])
    terminal.answer(APPROVE, PROCESSED, ("did not show: 1", "n"))
    terminal.finish(1)
    assert [operations(rabbitmq.drain(it)) for it in (rabbitmq.source, rabbitmq.dlq)] == [["a"], ["late"]]


def test_the_commands_in_the_note_do_the_same(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in "ab"])
    terminal = Terminal(shell, rabbitmq, before=["--lang", "th"])
    terminal.answer(*((">", answer) for _, answer in ORDINARY[:6]), ("canary #1", "?"))
    assert "Messages exported" not in terminal.finish(1)
    assert shell.follow_note(folder_of(shell) / "incident.md") == [0, 0, 0, 0]
    assert in_order(rabbitmq.drain(rabbitmq.source)) == ["a", "b"]


def test_without_a_terminal_or_python_it_says_what_to_do(shell, rabbitmq, cli, monkeypatch):
    fail(rabbitmq, [order("a")])
    command = [cli, "redrive", *rabbitmq.options()[1:]]
    result = subprocess.run(command, cwd=shell.folder, input="y\nn\n" * 9, capture_output=True, text=True)
    assert (result.returncode, "redrive.py export" in result.stderr) == (2, True)
    monkeypatch.setattr("sys.executable", str(shell.folder / "none/python"))
    assert "Install uv" in Terminal(shell, rabbitmq).finish(2)
    assert (list(shell.folder.iterdir()), rabbitmq.depth(rabbitmq.dlq)) == ([], 1)
