# Where the broker would keep no failure, the redrive sends only if the operator accepts that, and warns.

import base64
import json
import re
from datetime import UTC, datetime

import pytest
from test_guided import APPROVE, PROCESSED, REST, RESUME, fail, folder_of, names
from test_guided_accounts import run

from brokers import Message, order
from operator_shell import EXECUTE
from terminal import INTERRUPT, Terminal

WARNING = re.compile(r"an empty DLQ proves nothing\. .*? The bodies are in (\S+?)\.?(?: |$)", re.MULTILINE)
ANYWAY = "Send anyway"
STAMP = r"Symfony\Component\Messenger\Stamp\SentToFailureTransportStamp"
SERIALIZED = f'O:36:"Envelope":2:{{s:61:"{STAMP}";}}'.replace("\\", "\\\\").encode()


def remove_dlq(sqs):
    sqs.delete_source()
    return sqs.client.create_queue(QueueName=sqs.source.rpartition("/")[2])["QueueUrl"].rpartition("/")[2]


def answers(queue, anyway):
    return {"Which queue should get": queue, "y to send to": "y", ANYWAY: anyway}


def depths(queues, name):
    return queues.depth(queues.source if queues.broker == "sqs" else name), queues.depth(queues.dlq)


@pytest.fixture
def unrouted(queues):
    """Returns a queue without a DLQ. Its consumer has put three messages into the DLQ itself."""
    if queues.broker == "sqs":
        queues.seed([order(name) for name in names(3)])
        return remove_dlq(queues)
    for name in names(3):
        queues.publish(queues.dlq, name)
    return queues.declare("plain")


def test_the_plan_and_the_last_lines_name_the_file_with_the_bodies(shell, queues, unrouted):
    status, output = run(shell, queues, answers(unrouted, "y"))
    assert (output.count(ANYWAY), depths(queues, unrouted)) == (1, (3, 0)), output
    plan, ending = output.partition(" Plan ")[2].split("Do you approve")[0], output.splitlines()[-1]
    assert (status, "The DLQ is empty." in ending) == (0, True), output
    [path] = WARNING.findall(plan)
    assert WARNING.findall(ending) == [path], output
    assert "Check the DLQ" not in ending.partition("proves nothing")[2]
    assert all(json.dumps(json.dumps({"operation_id": it})) in (shell.folder / path).read_text() for it in names(3))
    note = (folder_of(shell) / "incident.md").read_text()
    assert ("proves nothing" in note, note.count(f"--accept-no-dlq={unrouted}")) == (True, 2), note


@pytest.mark.parametrize("answer", ["n", "?"])
def test_only_yes_sends_to_a_queue_without_a_dlq(shell, queues, unrouted, answer):
    status, output = run(shell, queues, answers(unrouted, answer))
    assert (status, output.count(ANYWAY), depths(queues, unrouted)) == (1, 1, (0, 3)), output
    assert "--accept-no-dlq" not in (folder_of(shell) / "incident.md").read_text()


def test_each_destination_has_its_own_answer_which_can_be_taken_back(shell, rabbitmq):
    first, second = rabbitmq.declare("a"), rabbitmq.declare("b")
    for name, queue in zip(names(4), [first, second] * 2, strict=True):
        rabbitmq.publish(rabbitmq.dlq, name, {"NServiceBus.FailedQ": queue})
    created = {"When was the oldest created": f"{datetime.now(UTC):%FT%TZ}"}
    status, output = run(shell, rabbitmq, created | {ANYWAY: ["y", "y", "n"], APPROVE[0]: ["b", "y"]})
    assert (status, output.count(ANYWAY), rabbitmq.depth(first), rabbitmq.depth(second)) == (1, 3, 2, 0), output


@pytest.mark.parametrize("answer", ["saved", "y", "n"])
def test_a_resumed_plan_asks_unless_it_has_the_answer(shell, sqs, answer):
    sqs.seed([order(name) for name in names(3)])
    run(shell, sqs, answers(remove_dlq(sqs), "y") | {PROCESSED[0]: INTERRUPT})
    if answer != "saved":
        # As in a folder that was saved before the question existed.
        path = folder_of(shell) / "answers.json"
        path.write_text(re.sub(r'"no_dlq:\w+"', '"other"', path.read_text()))
    terminal = Terminal(shell, sqs)
    terminal.answer(RESUME, *([] if answer == "saved" else [(ANYWAY, answer)]), PROCESSED)
    terminal.answer(*([] if answer == "n" else [REST]))
    terminal.finish(int(answer == "n"))
    assert sqs.depth(sqs.source) == (1 if answer == "n" else 3)


def test_a_fifo_group_gets_the_question_and_no_advice_to_archive(shell, fifo):
    fifo.seed([order(name, MessageGroupId="g", MessageDeduplicationId=name) for name in names(3)])
    name = f"plain-{fifo.source.rpartition('/')[2]}"
    queue = fifo.client.create_queue(QueueName=name, Attributes={"FifoQueue": "true"})["QueueUrl"]
    status, output = run(shell, fifo, answers(name, "y") | {"y to send to": [name, "y"]})
    assert (status, "redrive.py archive" in output, fifo.depth(queue)) == (0, False, 3), output


def test_the_script_sends_nothing_without_the_flag_for_that_queue(shell, queues, unrouted):
    shell.triage(queues)
    for command in (("run", "plan"), EXECUTE, (*EXECUTE, "--accept-no-dlq", "other", "--returns-to", unrouted)):
        assert shell.run(queues, *command, "--to", unrouted, status=1).count(" no_dlq: ") == 3
    assert (depths(queues, unrouted), shell.events()) == ((0, 3), [])


@pytest.mark.parametrize("form", ["header", "php", "base64"])
def test_a_message_from_symfonys_failure_transport_is_never_sent(shell, queues, form):
    stamps = {f"X-Message-Stamp-{STAMP}": '[{"originalReceiverName":"async"}]'}
    stamps = {"X-Symfony-Messenger": json.dumps(stamps)} if queues.broker == "sqs" else stamps
    body = {"header": b"{}", "php": SERIALIZED, "base64": base64.b64encode(SERIALIZED)}[form]
    message = Message(body, "m-1", {"operation": "a"} | (stamps if form == "header" else {}))
    # This plan has no origins, like one from another tool's export.
    shell.plan(queues, queues.seed([message]))
    for flags in ((), ("--accept-no-dlq", queues.source)):
        assert " symfony_failure: " in shell.run(queues, *EXECUTE, *flags, status=1)
    assert (queues.depth(queues.source), queues.depth(queues.dlq)) == (0, 1)


def test_the_guided_plan_holds_a_message_from_symfonys_failure_transport(shell, rabbitmq):
    stamped = order("stamped")
    stamped.attributes[f"X-Message-Stamp-{STAMP}"] = "[]"
    fail(rabbitmq, [stamped, order("plain")])
    status, output = run(shell, rabbitmq)
    assert "messenger:failed:retry" in output.partition(APPROVE[0])[0], output
    assert (status, rabbitmq.depth(rabbitmq.source), rabbitmq.depth(rabbitmq.dlq)) == (1, 1, 1), output


def test_a_later_run_that_finds_the_dlq_empty_says_it_again(shell, sqs):
    sqs.seed([order("op-1")])
    # An unverified canary keeps the incident open.
    run(shell, sqs, answers(remove_dlq(sqs), "y") | {"was processed?": "?"})
    status, output = run(shell, sqs)
    assert (status, "The DLQ is empty." in output, len(WARNING.findall(output))) == (0, True, 1), output


def test_the_script_names_the_plans_bodies(shell, queues, unrouted):
    shell.triage(queues)
    for command in (("run", "plan"), EXECUTE):
        [path] = WARNING.findall(shell.run(queues, *command, "--to", unrouted, "--accept-no-dlq", unrouted))
        assert len(list((shell.folder / path).iterdir())) == 3


def test_a_queue_with_a_dlq_gets_no_warning(shell, queues):
    fail(queues, [order(name) for name in names(3)])
    status, output = run(shell, queues)
    assert (status, "proves nothing" in output) == (0, False), output
