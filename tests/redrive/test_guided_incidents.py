# How an incident ends while SQS's count lags, and where the next one begins.

import json
import re

import pytest
from disturbance import consume, hide
from sqs_gateway import gateway_to, lagging_at
from test_guided import fail, folder_of, names, typed
from test_guided_accounts import run
from test_guided_claims import fail_again, is_finished
from test_guided_pass import in_groups
from test_guided_returns import PROCESSED

from brokers import Message, Queues, SqsQueues, order
from operator_shell import ARCHIVE, EXECUTE, Shell
from terminal import INTERRUPT, Terminal

NEW_INCIDENT, FACTS = "Is this a new incident", "Are these right"
TIME = r"\d{4}-\d\d-\d\dT[\d:]+Z"


def redrive_while_the_count_lags(shell: Shell, sqs: SqsQueues, messages: list[Message], **answers: str) -> str:
    fail(sqs, messages)
    with gateway_to(sqs, after=lagging_at(len(messages))) as gateway:
        status, output = run(shell, sqs, {PROCESSED: answers.get("canary", "y")}, port=gateway.server_port)
    assert (status, is_finished(shell)) == (0, False), output
    return output


def fail_invoices(queues: Queues) -> None:
    fail(queues, [Message(json.dumps({"event_id": f"invoice-{number}"}).encode()) for number in range(3)])


def note_of(shell: Shell) -> str:
    return (min(shell.folder.glob("redrive-*")) / "incident.md").read_text()


@pytest.mark.parametrize("kind", ["sqs", "fifo"])
def test_a_count_that_the_deletes_explain_is_normal(shell: Shell, request: pytest.FixtureRequest, kind: str) -> None:
    messages = in_groups(f"{group}1" for group in "abcdefghijkl") if kind == "fifo" else list(map(order, names(12)))
    output = redrive_while_the_count_lags(shell, request.getfixturevalue(kind), messages)
    canary, ending = output.partition("Sent canary")[2].split("Exported: 12. Sent: 12.")
    assert ("was not seen in the DLQ" in canary, "could not be read" in canary) == (True, False), canary
    assert all(it in ending for it in ("No message was seen in the DLQ.", "about 12", "normal")), ending
    assert (len(re.findall(TIME, ending)), "Check the DLQ" in ending, "empty" in output) == (1, False, False), ending


def test_the_one_time_to_confirm_is_after_the_last_possible_return(shell: Shell, sqs: SqsQueues) -> None:
    fail(sqs, [order("a"), typed("held", "poison")])
    sqs.client.set_queue_attributes(QueueUrl=sqs.source, Attributes={"VisibilityTimeout": "3600"})
    shell.triage(sqs, rules=[{"where": {"type": "poison"}, "fixed": False}])
    [last_return] = re.findall(f"can still return until ({TIME})", shell.run(sqs, *EXECUTE))
    with gateway_to(sqs, after=lagging_at(2)) as gateway:
        _, output = shell.start(sqs.options(gateway.server_port), *EXECUTE).wait()
    [time] = re.findall(f"Seen in the DLQ: 1.*normal.*({TIME})", output)
    assert (time >= last_return, "can still return" in output) == (True, False), output


def test_a_recheck_updates_the_note(shell: Shell, sqs: SqsQueues) -> None:
    redrive_while_the_count_lags(shell, sqs, [order("a")])
    assert "still counts" in note_of(shell)
    status, output = run(shell, sqs)
    assert (status, "Incident note:" in output, is_finished(shell)) == (0, True, True), output
    note = note_of(shell)
    assert ("The DLQ is empty" in note, "still counts" in note, "round-1/terms.json" in note) == (True, False, True)


def test_a_recheck_without_the_plans_flags_keeps_them_in_the_note(shell: Shell, sqs: SqsQueues) -> None:
    fail(sqs, [order("a")])
    (shell.folder / "provider.csv").write_text("operation_id,status\na,declined\n")
    flags = ["--join", "provider.csv", "--reroute", sqs.source, sqs.add_source()]
    with gateway_to(sqs, after=lagging_at(1)) as gateway:
        assert Terminal(shell, sqs, *flags, port=gateway.server_port).converse() == 0
    commands = note_of(shell).rpartition("\n# ")[2]
    assert all(it in commands for it in ("--join=provider.csv", "--reroute")), commands
    run(shell, sqs)
    assert "The DLQ is empty" in note_of(shell)
    assert note_of(shell).rpartition("\n# ")[2] == commands


def test_the_run_after_an_archive_updates_the_note(shell: Shell, queues: Queues) -> None:
    fail(queues, [order("a")])
    run(shell, queues, {"already cause a side effect": "y"})
    assert "Held: 1." in note_of(shell)
    shell.run(queues, ARCHIVE[0], str(folder_of(shell) / "round-1"), *ARCHIVE[2:], "--held")
    assert run(shell, queues)[0] == 0
    assert ("Archived: 1." in note_of(shell), "Held: 1." in note_of(shell)) == (True, False)


def test_a_new_incident_has_its_own_folder_id_field_and_ticket(shell: Shell, sqs: SqsQueues) -> None:
    redrive_while_the_count_lags(shell, sqs, [order("a")])
    first = folder_of(shell)
    consume(sqs, sqs.source)
    fail_invoices(sqs)
    run(shell, sqs, {NEW_INCIDENT: INTERRUPT})
    status, output = run(shell, sqs, {NEW_INCIDENT: "y", "Which ticket": "INC-2"})
    assert (status, "body.event_id, such as" in output, "for INC-1" in output) == (0, True, False), output
    note = (first.with_name(f"{first.name}-2") / "incident.md").read_text()
    assert ("INC-2" in note, "INC-1" in note, "INC-2" in note_of(shell)) == (True, False, False)
    assert (f"{first.name}-2" in note_of(shell), shell.events().count("sent")) == (True, 4)


@pytest.mark.parametrize("answer", ["n", "?"])
def test_any_other_answer_continues_the_incident(shell: Shell, sqs: SqsQueues, answer: str) -> None:
    redrive_while_the_count_lags(shell, sqs, [order("a")])
    consume(sqs, sqs.source)
    fail_invoices(sqs)
    _, output = run(shell, sqs, {NEW_INCIDENT: answer, FACTS: INTERRUPT})
    assert (NEW_INCIDENT in output, "body.operation_id" in output, is_finished(shell)) == (True, True, False), output


@pytest.mark.parametrize("reason", ["held", "returned", "unread", "unverified", "unsent"])
def test_an_incident_with_open_work_continues_unasked(shell: Shell, sqs: SqsQueues, reason: str) -> None:
    if reason in ("held", "unsent"):
        fail(sqs, [order("a"), order("b")])
        purge = {PROCESSED: lambda _: consume(sqs, sqs.dlq) and "y"}
        run(shell, sqs, {"fix deployed": "n"} if reason == "held" else purge)
    else:
        redrive_while_the_count_lags(shell, sqs, [order("a")], canary="?" if reason == "unverified" else "y")
    fail_again(sqs, int(reason == "returned"))
    fail_invoices(sqs)
    if reason == "unread":
        hide(sqs, 2)
    _, output = run(shell, sqs, {NEW_INCIDENT: "y", FACTS: INTERRUPT})
    assert (FACTS in output, NEW_INCIDENT in output) == (True, False), output
