# `dlq-lab redrive` resumes the folder of release 3592d320, which added the keys `may_be_copy` and `untraced_sha256`.

import json
import shutil

from publishes import ONE_OPERATION, consume, questions, stamped
from test_copy_traces import ID, invocation
from test_guided import fail, folder_of
from test_guided_accounts import run
from test_released_49357560 import restore_queues

from operator_shell import ROOT

SAMPLE = ROOT / "tests/released/3592d320/guided"


def processed_orders(sqs):
    notifications = (json.loads(it.body)["Records"][0]["Sns"] for it in consume(sqs, sqs.source))
    return sorted(json.loads(it["Message"])["order_id"] for it in notifications)


def test_copies_with_another_trace_context_stay_held_as_possible_copies(shell, sqs):
    shutil.copytree(SAMPLE, shell.folder, dirs_exist_ok=True)
    restore_queues(sqs, "bakery", SAMPLE / "redrive-bakery-dlq/round-1/export.json", canaries=1, seed=1100)
    status, output = run(shell, sqs)
    assert (status, questions(output)) == (1, []), output
    assert (processed_orders(sqs), sqs.depth(sqs.dlq)) == (["o-1", "o-2"], 1), output

    # Only the plan's `may_be_copy` distinguishes the held message from a known duplicate.
    assert "Each may be a copy, or a separate operation: #3" in output, output
    assert "`duplicate`: it may be a copy" in (folder_of(shell) / "incident.md").read_text()

    # In a later incident, only `untraced_sha256` matches a new publish with its earlier send.
    # That of o-1 is in the recorded ledger, and the resumed run copied that of o-2 from the recorded plan.
    shutil.rmtree(folder_of(shell))
    sqs.client.purge_queue(QueueUrl=sqs.dlq)
    fail(sqs, [invocation(payload=stamped(order)) for order in ("o-1", "o-2", "o-3")])
    status, output = run(shell, sqs, {"Are these right": ["1", "y"], "Which field has": ID, ONE_OPERATION: "y"})
    assert (status, processed_orders(sqs), sqs.depth(sqs.dlq)) == (1, ["o-3"], 2), output
