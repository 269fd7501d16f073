# `dlq-lab redrive` resumes the folders of release ebef5562, whose operator answered about copies set by set.

import json
import shutil

import pytest
from publishes import processed_orders, questions
from test_guided_accounts import run
from test_released_49357560 import restore_queues

from operator_shell import ROOT

SAMPLE = ROOT / "tests/released/ebef5562/guided"


@pytest.mark.parametrize(("name", "canaries", "seed"), [("market", 1, 900), ("stall", 0, 1000)])
def test_the_saved_answer_for_each_set_still_holds(shell, sqs, name, canaries, seed):
    shutil.copytree(SAMPLE, shell.folder, dirs_exist_ok=True)
    restore_queues(sqs, name, SAMPLE / f"redrive-{name}-dlq/round-1/export.json", canaries, seed)
    status, output = run(shell, sqs)
    assert (status, questions(output)) == (1, []), output
    assert (processed_orders(sqs), sqs.depth(sqs.dlq)) == (["o-1", "top-up", "top-up"], 1), output
    terms = json.loads((shell.folder / f"redrive-{name}-dlq/round-1/terms.json").read_bytes())
    assert (terms["version"], terms["hold-copies"], "not-copies" in terms) == (4, True, True)
