# `dlq-lab redrive` resumes the folders of release 14914917, in which the operator chose to hold the copies.

import json
import shutil

import pytest
from publishes import ONE_OPERATION, processed_orders
from test_guided_accounts import run
from test_released_49357560 import restore_queues

from operator_shell import ROOT

SAMPLE = ROOT / "tests/released/14914917/guided"


@pytest.mark.gate
@pytest.mark.parametrize(("name", "canaries", "seed"), [("store", 1, 600), ("depot", 0, 700)])
def test_each_order_is_sent_once_and_its_copy_stays_in_the_dlq(shell, sqs, name, canaries, seed):
    shutil.copytree(SAMPLE, shell.folder, dirs_exist_ok=True)
    restore_queues(sqs, name, SAMPLE / f"redrive-{name}-dlq/round-1/export.json", canaries, seed)
    status, output = run(shell, sqs, {ONE_OPERATION: "y"})
    assert (status, processed_orders(sqs), sqs.depth(sqs.dlq)) == (1, ["o-1", "o-2"], 2), output
    terms = json.loads((shell.folder / f"redrive-{name}-dlq/round-1/terms.json").read_bytes())
    assert (terms["ttl"], terms["one-per-payload"]) == ("36500d", True)
