# The keys that identify copies are optional in a ledger, so stored ledgers and stored scripts work with current ones.

import hashlib
import json
import shutil

from publishes import ONE_OPERATION, processed_orders, publish, questions, stamped
from stored import json_lines, stored_script
from test_guided import fail, folder_of
from test_guided_accounts import run

from brokers import order
from operator_shell import Shell

COPY_KEYS = {"content_sha256", "kind", "key"}


def test_a_ledger_entry_without_the_copy_keys_matches_only_an_identical_payload(shell, sqs):
    def fail_both():
        fail(sqs, [publish("sns", stamped("o-1")), publish("sns", {"order_id": "o-2"})])

    fail_both()
    assert (run(shell, sqs)[0], processed_orders(sqs)) == (0, ["o-1", "o-2"])
    lines = json_lines(shell.ledger)
    assert hashlib.sha256(b'{"order_id":"o-2"}').hexdigest() in [it.get("payload_sha256") for it in lines]
    stripped = [{name: value for name, value in it.items() if name not in COPY_KEYS} for it in lines]
    shell.ledger.write_text("".join(json.dumps(it) + "\n" for it in stripped))
    shutil.rmtree(folder_of(shell))
    fail_both()
    status, output = run(shell, sqs, {ONE_OPERATION: "y"})
    assert (processed_orders(sqs), status, len(questions(output))) == (["o-1"], 1, 1), output


def test_a_stored_script_reads_a_ledger_with_the_copy_keys(shell, sqs):
    fail(sqs, [publish("sns", stamped("o-1"), attributes={"idempotency_key": "k-1"})])
    assert (run(shell, sqs)[0], processed_orders(sqs)) == (0, ["o-1"])
    header, intent, *_ = json_lines(shell.ledger)
    assert (header["version"], COPY_KEYS - set(intent)) == (1, set())
    sqs.source_id = sqs.attribute(sqs.source, "QueueArn")
    shell.plan(sqs, sqs.seed([order("k-1"), order("k-2")]))
    Shell(shell.folder, stored_script(2)).start(sqs.options(), "run", "plan", "--execute").wait()
    # It knows that the first operation was sent.
    assert [it.body for it in sqs.drain(sqs.source)] == [order("k-2").body]
