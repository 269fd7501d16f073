# The folders, ledgers and scripts of earlier releases keep their meaning beside the rule for copies.

import hashlib
import json
import shutil
from pathlib import Path

from publishes import ONE_OPERATION, SETS, processed_orders, publish, questions, stamped
from test_guided import fail, folder_of
from test_guided_accounts import run
from test_released_49357560 import restore_queues

from brokers import order
from operator_shell import ROOT, Shell

RECORDED = Path(__file__).parent / "recorded/14914917"
NEW_KEYS = {"content_sha256", "kind", "key"}


def ledger_lines(shell):
    return [json.loads(line) for line in shell.ledger.read_bytes().splitlines()]


def test_a_ledger_entry_without_the_new_keys_matches_only_an_identical_payload(shell, sqs):
    def fail_both():
        fail(sqs, [publish("sns", stamped("o-1")), publish("sns", {"order_id": "o-2"})])

    fail_both()
    assert (run(shell, sqs)[0], processed_orders(sqs)) == (0, ["o-1", "o-2"])
    lines = ledger_lines(shell)
    assert hashlib.sha256(b'{"order_id":"o-2"}').hexdigest() in [it.get("payload_sha256") for it in lines]
    older = [{name: value for name, value in it.items() if name not in NEW_KEYS} for it in lines]
    shell.ledger.write_text("".join(json.dumps(it) + "\n" for it in older))
    shutil.rmtree(folder_of(shell))
    fail_both()
    status, output = run(shell, sqs, {ONE_OPERATION: "y"})
    assert (processed_orders(sqs), status, len(questions(output))) == (["o-1"], 1, 1), output


def test_a_saved_yes_does_not_answer_for_a_pair_that_its_release_did_not_show(shell, sqs):
    shutil.copytree(RECORDED, shell.folder, dirs_exist_ok=True)
    restore_queues(sqs, "kiosk", RECORDED / "redrive-kiosk-dlq/round-1/export.json", canaries=0, seed=800)
    status, output = run(shell, sqs, {ONE_OPERATION: "n"})
    assert len(questions(output)) == 1, output
    question = questions(output)[0].partition(SETS)[2]
    assert (question.startswith(" 1."), "o-2" in question, "o-1" in question) == (True, True, False), output
    assert (processed_orders(sqs), status) == (["o-1", "o-2", "o-2"], 1), output


def test_a_released_script_reads_a_ledger_with_the_new_keys(shell, sqs):
    fail(sqs, [publish("sns", stamped("o-1"), attributes={"idempotency_key": "k-1"})])
    assert (run(shell, sqs)[0], processed_orders(sqs)) == (0, ["o-1"])
    header, intent, *_ = ledger_lines(shell)
    assert (header["version"], NEW_KEYS - set(intent)) == (1, set())
    sqs.source_id = sqs.attribute(sqs.source, "QueueArn")
    shell.plan(sqs, sqs.seed([order("k-1"), order("k-2")]))
    released = Shell(shell.folder, ROOT / "tests/released/171afe9c/plan/redrive.py")
    released.start(sqs.options(), "run", "plan", "--execute").wait()
    # It knows that the first operation was sent.
    assert [it.body for it in sqs.drain(sqs.source)] == [order("k-2").body]
