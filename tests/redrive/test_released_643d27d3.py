# `dlq-lab redrive` resumes from version 4 of `answers.json` and the `.hidden` file, as release 643d27d3 wrote them.

import os
import shutil
from datetime import UTC, datetime

from disturbance import hide
from test_released_49357560 import restore_queues

from brokers import operations
from operator_shell import ROOT
from terminal import Terminal

SAMPLE = ROOT / "tests/released/643d27d3/guided"


def test_a_resumed_redrive_keeps_its_verified_canary_and_the_end_of_the_visibility_timeout(shell, sqs):
    shutil.copytree(SAMPLE, shell.folder, dirs_exist_ok=True)
    # Git does not keep the time at which the plan was written, which the script compares with that of the last receive.
    planned_at = datetime(2026, 12, 30, 10, 18, 57, tzinfo=UTC).timestamp()
    os.utime(shell.folder / "redrive-mail-dlq/round-1/plan.json", (planned_at, planned_at))
    restore_queues(sqs, "mail", SAMPLE / "redrive-mail-dlq/round-1/export.json", canaries=3, seed=300)
    hide(sqs, 1)
    terminal = Terminal(shell, sqs)
    terminal.converse({"Go through them now": "n"})
    assert "was processed?" not in terminal.output
    assert operations(sqs.drain(sqs.source)) == ["op-1", "op-2", "op-3", "op-5"]
    # That timeout is over. Without the file, op-4 would be expected back for another whole timeout.
    assert ("Not found: 1" in terminal.output, "hidden until" in terminal.output) == (True, False), terminal.output
