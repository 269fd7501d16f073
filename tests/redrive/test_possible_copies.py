# A message that only an answer about copies holds may be a real payment. Nothing may call it a duplicate.

import shutil

import pytest
from publishes import ONE_OPERATION, fail_orders, processed_orders, publish, stamped
from test_guided import fail, folder_of
from test_guided_accounts import run

from brokers import order
from operator_shell import ARCHIVE, EXECUTE

CLAIMS = ("would duplicate it", "already redriven", "Already redriven", "Duplicate", "was not sent; archive it")
CHECK = "may be a copy"


def assert_doubts(text):
    assert (CHECK in text, [it for it in CLAIMS if it in text]) == (True, []), text


@pytest.mark.parametrize("answer", ["?", "y"])
@pytest.mark.parametrize("is_identical", [True, False], ids=["one-per-payload", "hold-copies"])
def test_the_plan_the_note_and_the_advice_say_to_check_first(shell, sqs, answer, is_identical):
    fail(sqs, [publish("sns", {"order_id": "o-1"} if is_identical else stamped("o-1")) for _ in range(2)])
    # In the second incident, the other message is in the ledger.
    for cause, sent in (("duplicate", ["o-1"]), ("already_redriven", [])):
        _, output = run(shell, sqs, {ONE_OPERATION: answer})
        assert processed_orders(sqs) == sent, output
        plan, _, ending = output.rpartition(" Plan ")[2].partition("Exported: ")
        note = (folder_of(shell) / "incident.md").read_text()
        [row] = [line for line in note.splitlines() if line.startswith("| ") and f"`{cause}`" in line]
        for text in (plan, ending.partition("Archive them only")[0], note, row):
            assert_doubts(text)
        shutil.rmtree(folder_of(shell))


def test_archive_repeats_the_doubt_and_still_takes_the_message(shell, sqs):
    fail_orders(sqs, "sns", ["o-1", "o-1"])
    shell.triage(sqs, operation="Body.MessageId", hold_copies=True)
    assert_doubts(shell.run(sqs, *EXECUTE))
    assert_doubts(shell.run(sqs, *(it for it in ARCHIVE if it != "--execute"), "--held"))
    shell.run(sqs, *ARCHIVE, "--cause", "duplicate")
    assert sqs.depth(sqs.dlq) == 0


def test_the_scripts_own_refusal_is_no_claim_either(shell, sqs):
    # Triage gets no ledger, so only the script can see the first send.
    for status in (0, 1):
        fail_orders(sqs, "sns", ["o-1"])
        shutil.rmtree(shell.folder / "plan", ignore_errors=True)
        shell.triage(sqs, operation="Body.MessageId", hold_copies=True)
        output = shell.run(sqs, *EXECUTE, status=status)
        assert len(processed_orders(sqs)) == 1 - status
    assert ") duplicate: " in output, output
    assert_doubts(output)
    assert_doubts((shell.folder / "plan/incident-final.md").read_text())


def test_the_advice_on_a_blocked_fifo_group_says_to_check_first(shell, fifo):
    fail_orders(fifo, "sns", ["o-1", "o-1", "o-2"], group="g")
    shell.triage(fifo, operation="Body.MessageId", hold_copies=True)
    advice = shell.run(fifo, "run", "plan", status=1)
    assert "blocks FIFO group" in advice
    assert_doubts(advice)


def test_a_second_message_with_one_operation_id_is_still_a_duplicate(shell, sqs):
    fail(sqs, [order("o-1"), order("o-1")])
    _, output = run(shell, sqs)
    note = (folder_of(shell) / "incident.md").read_text()
    assert ("would duplicate it" in output, "Duplicate" in note, CHECK in output + note) == (True, True, False), output
