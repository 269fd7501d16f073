# An operation that was published twice has two envelope IDs. `dlq-lab redrive` asks, and then sends it once.

import hashlib
import json
import re
import shutil
import subprocess

import pytest
from publishes import ENVELOPES, ONE_OPERATION, SETS, fail_orders, process, processed_orders, publish
from stored import stored_script
from test_guided import fail, folder_of
from test_guided_accounts import run
from test_guided_pass import APPROVE

from brokers import Queues, RabbitQueues, SqsQueues
from operator_shell import ARCHIVE, EXECUTE, Shell
from terminal import INTERRUPT, Terminal

ID_FIELDS = {"sns": "Body.MessageId", "message_id": "properties.message_id"}


@pytest.fixture(params=ENVELOPES, ids="-".join)
def producer(request: pytest.FixtureRequest) -> tuple[Queues, str]:
    return request.getfixturevalue(request.param[0]), request.param[1]


def test_a_copy_is_held_in_every_later_run_until_it_is_released(shell: Shell, producer: tuple[Queues, str]) -> None:
    queues, envelope = producer
    fail_orders(queues, envelope, ["o-1", "o-2", "o-3", "o-1"])
    status, output = run(shell, queues, {ONE_OPERATION: "y"})
    assert (status, processed_orders(queues)) == (1, ["o-1", "o-2", "o-3"]), output
    question = next(screen for screen in output.splitlines() if ONE_OPERATION in screen)
    assert all(it in question for it in (f"{SETS} 1.", "#1 ", "#4 ", "o-1")), question
    assert ("answer n" in output, "FIFO" in output) == (True, False), output
    saved = json.loads((folder_of(shell) / "answers.json").read_bytes())
    assert saved["operation"] == ID_FIELDS.get(envelope, "body.id")

    assert shell.follow_note(folder_of(shell) / "incident.md", *queues.options())[:2] == [0, 1]
    # Only the ledger connects a later incident with this one.
    shutil.rmtree(folder_of(shell))
    status, output = run(shell, queues, {ONE_OPERATION: "?"})
    assert (status, "was redriven at 20" in output, processed_orders(queues)) == (1, True, []), output
    status, output = run(shell, queues, {ONE_OPERATION: "n"})
    assert (status, processed_orders(queues)) == (0, ["o-1"]), output


@pytest.mark.parametrize(
    ("producer", "field", "is_reordered"),
    [
        (("sqs", "sns"), "body.order", False),
        (("sqs", "sns"), "MessageAttributes.ref.StringValue", False),
        (("rabbitmq", "message_id"), "body.order", True),
    ],
    indirect=["producer"],
)
def test_a_copy_is_recognized_after_the_id_field_has_changed(
    shell: Shell, producer: tuple[Queues, str], field: str, is_reordered: bool
) -> None:
    queues, envelope = producer
    messages = [publish(envelope, {"order": "o-1", "total": 5}, is_reordered=it) for it in (False, is_reordered)]
    for message in messages:
        message.attributes = {"ref": "o-1"}
    fail(queues, messages)
    run(shell, queues, {ONE_OPERATION: "y"})
    _, output = run(shell, queues, {"Are these right": ["1", "y"], "Which field has": field, ONE_OPERATION: "y"})
    assert (processed_orders(queues), ONE_OPERATION in output) == (["o-1"], True), output
    assert (run(shell, queues, {ONE_OPERATION: "n"})[0], processed_orders(queues)) == (0, ["o-1"])


def test_a_ledger_without_payload_hashes_shows_an_identical_body(shell: Shell, rabbitmq: RabbitQueues) -> None:
    fail_orders(rabbitmq, "message_id", ["o-1", "o-1"])
    run(shell, rabbitmq, {ONE_OPERATION: "y"})
    text, count = re.subn(r', ?"payload_sha256": ?"\w+"', "", shell.ledger.read_text())
    shell.ledger.write_text(text)
    _, output = run(shell, rabbitmq, {ONE_OPERATION: "y"})
    assert (count, ONE_OPERATION in output, processed_orders(rabbitmq)) == (1, True, ["o-1"]), output


def test_a_saved_answer_about_a_body_in_the_ledger_is_not_asked_again(shell: Shell, rabbitmq: RabbitQueues) -> None:
    fail_orders(rabbitmq, "message_id", ["o-1", "o-1"])
    run(shell, rabbitmq, {ONE_OPERATION: "y"})
    run(shell, rabbitmq, {ONE_OPERATION: INTERRUPT})
    path = folder_of(shell) / "answers.json"
    saved = json.loads(path.read_bytes())
    # Version 4 asked whether message 1 is a different operation.
    del saved["holds_copies"]
    saved["current"]["answers"][f"same-body:{hashlib.sha256(b'[1]').hexdigest()}"] = "yes"
    path.write_text(json.dumps(saved | {"version": 4}))
    assert (run(shell, rabbitmq)[0], processed_orders(rabbitmq)) == (0, ["o-1", "o-1"])


def test_no_sends_every_message(shell: Shell, sqs: SqsQueues) -> None:
    fail_orders(sqs, "sns", ["o-1", "o-1", "o-2", "o-2"])
    status, output = run(shell, sqs, {ONE_OPERATION: "n"})
    assert (status, f"{SETS} 2." in output, processed_orders(sqs)) == (0, True, ["o-1", "o-1", "o-2", "o-2"])


def test_a_copy_in_a_later_fifo_round_blocks_its_group_until_it_is_archived(shell: Shell, fifo: SqsQueues) -> None:
    first = [f"o-{number}" for number in range(10)]
    fail_orders(fifo, "sns", [*first, "o-0", "o-last"], group="g")
    status, output = run(shell, fifo, {ONE_OPERATION: "y"})
    assert (status, output.count(ONE_OPERATION), processed_orders(fifo)) == (1, 1, first), output
    assert "blocks its FIFO group until it is sent or archived" in output
    shell.run(fifo, ARCHIVE[0], str(folder_of(shell) / "round-2"), *ARCHIVE[2:], "--message", "1")
    assert (run(shell, fifo)[0], processed_orders(fifo)) == (0, ["o-last"])


def test_equal_payloads_from_two_queues_are_no_copies(shell: Shell, sqs: SqsQueues) -> None:
    sources = []
    for _ in range(2):
        sqs.source = sqs.add_source()
        sources.append(sqs.source)
        fail_orders(sqs, "sns", ["o-1"])
    assert run(shell, sqs)[0] == 0
    assert [process(sqs, it) for it in sources] == [[{"order": "o-1"}]] * 2


def test_a_message_with_its_own_idempotency_key_gets_no_question(shell: Shell, rabbitmq: RabbitQueues) -> None:
    messages = [publish("message_id", {"order": "o-1"}) for _ in range(2)]
    for number, message in enumerate(messages):
        message.id, message.attributes = None, {"idempotency_key": f"key-{number}"}
    fail(rabbitmq, messages)
    assert (run(shell, rabbitmq)[0], processed_orders(rabbitmq)) == (0, ["o-1", "o-1"])


def test_an_idempotency_key_in_an_attribute_gets_no_question_in_a_later_incident(shell: Shell, sqs: SqsQueues) -> None:
    for number in range(2):
        message = publish("sns", {"order": "o-1"})
        message.attributes = {"idempotency_key": f"key-{number}"}
        fail(sqs, [message])
        field = "MessageAttributes.idempotency_key.StringValue"
        _, output = run(shell, sqs, {"Are these right": ["1", "y"], "Which field has": field, ONE_OPERATION: "y"})
        assert (ONE_OPERATION in output, processed_orders(sqs)) == (False, ["o-1"]), output


def test_the_answer_is_saved_and_can_be_taken_back(shell: Shell, sqs: SqsQueues) -> None:
    fail_orders(sqs, "eventbridge", ["o-1", "o-1"])
    run(shell, sqs, {ONE_OPERATION: "n", "already cause a side effect": INTERRUPT})
    terminal = Terminal(shell, sqs)
    terminal.answer(("Continue with the export", "y"), ("already cause a side effect", "b"), (ONE_OPERATION, "y"))
    assert (terminal.converse(), processed_orders(sqs)) == (1, ["o-1"])


def test_two_plans_that_chose_different_copies_send_one(shell: Shell, sqs: SqsQueues) -> None:
    fail_orders(sqs, "sns", ["o-1", "o-1"])
    run(shell, sqs, {ONE_OPERATION: "y", APPROVE: "n"})
    terms = json.loads((folder_of(shell) / "round-1/terms.json").read_bytes()) | {"approved": True}
    (shell.folder / "terms.json").write_text(json.dumps(terms))
    lines = (folder_of(shell) / "round-1/export.json").read_text().splitlines()
    # A standard queue can be read in any order.
    for name, order in (("other", lines[::-1]), ("plan", lines)):
        (shell.folder / "export.json").write_text("\n".join(order))
        command = [str(shell.cli), "triage", "export.json", "--terms", "terms.json", "--plan", name]
        assert subprocess.run(command, cwd=shell.folder, capture_output=True).returncode == 1
    assert (terms["version"], json.loads((shell.folder / "plan/plan.json").read_bytes())["version"]) == (3, 4)
    shell.run(sqs, "run", "other", "--execute")
    assert (" duplicate: " in shell.run(sqs, *EXECUTE, status=1), processed_orders(sqs)) == (True, ["o-1"])


def test_without_the_term_triage_and_its_plans_send_one_copy(shell: Shell, sqs: SqsQueues) -> None:
    fail_orders(sqs, "sns", ["o-1", "o-1"])
    plan = shell.triage(sqs, operation="Body.MessageId")
    assert (plan["version"], [it["may_be_copy"] for it in plan["held"]]) == (4, [True])
    shell.run(sqs, *EXECUTE)
    assert processed_orders(sqs) == ["o-1"]


@pytest.mark.parametrize(("orders", "term"), [(["o-1", "o-1"], False), (["o-1", "o-2"], None)], ids=["no", "unasked"])
def test_only_no_writes_the_term_as_false(shell: Shell, sqs: SqsQueues, orders: list[str], term: bool | None) -> None:
    fail_orders(sqs, "sns", orders)
    run(shell, sqs, {ONE_OPERATION: "n", "was processed?": INTERRUPT})
    assert json.loads((folder_of(shell) / "round-1/terms.json").read_bytes()).get("hold-copies") is term
    shell.follow_note(folder_of(shell) / "incident.md", *sqs.options())
    assert processed_orders(sqs) == orders


def test_with_the_term_false_triage_and_its_plans_send_every_message(shell: Shell, sqs: SqsQueues) -> None:
    for ledger in (False, True):
        fail_orders(sqs, "sns", ["o-1", "o-1"])
        path = str(shell.ledger) if ledger else None
        plan = shell.triage(sqs, operation="Body.MessageId", hold_copies=False, ledger=path)
        assert (plan["version"], plan["held"]) == (1, [])
        assert "equal payloads" in (shell.folder / "plan/incident.md").read_text()
        shell.run(sqs, *EXECUTE)
        assert processed_orders(sqs) == ["o-1", "o-1"]
        shutil.rmtree(shell.folder / "plan")
    # The script of an earlier plan shares the ledger.
    assert b'"payload_sha256"' in shell.ledger.read_bytes()
    Shell(shell.folder, stored_script(2)).run(sqs, "export", "--output", "old.json")
