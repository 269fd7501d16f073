# `dlq-lab redrive` resumes from version 3 of `answers.json`, as release d8085457 wrote it.

import json
import shutil

from test_released_49357560 import restore_queues

from brokers import in_order, operations
from operator_shell import ROOT
from terminal import Terminal

SAMPLE = ROOT / "tests/released/d8085457/guided"


def test_a_resumed_redrive_keeps_its_split_by_kind(shell, sqs):
    shutil.copytree(SAMPLE, shell.folder, dirs_exist_ok=True)
    folder = shell.folder / "redrive-jobs-dlq"
    restore_queues(sqs, "jobs", folder / "round-1/export.json", canaries=1, seed=200)
    expected = json.loads((folder / "answers.json").read_bytes())
    assert expected["version"] == 3

    terminal = Terminal(shell, sqs)
    terminal.answer(("Continue with the export", "y"), ("op-1 was processed?", "y"))
    terminal.expect("Send the rest")
    assert expected["current"].items() <= json.loads((folder / "answers.json").read_bytes())["current"].items()

    terminal.process.sendline("y")
    terminal.finish(1)
    assert in_order(sqs.drain(sqs.source)) == ["op-1", "op-2", "op-4", "op-5"]
    assert operations(sqs.drain(sqs.dlq)) == ["op-3", "op-6"]
