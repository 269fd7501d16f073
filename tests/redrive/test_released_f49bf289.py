# `dlq-lab redrive` resumes from version 2 of `answers.json`, as release f49bf289 wrote it.

import json
import shutil

from test_released_49357560 import restore_queues

from brokers import in_order
from operator_shell import ROOT
from terminal import Terminal

SAMPLE = ROOT / "tests/released/f49bf289/guided"


def test_a_resumed_redrive_keeps_every_saved_field_and_holds_the_failed_group(shell, sqs):
    shutil.copytree(SAMPLE, shell.folder, dirs_exist_ok=True)
    folder = shell.folder / "redrive-billing-events-dlq"
    restore_queues(sqs, "billing-events", folder / "round-2/export.json", canaries=3, seed=100)
    expected = json.loads((folder / "answers.json").read_bytes())
    assert expected.pop("version") == 2

    terminal = Terminal(shell, sqs, "--by", "body.provider")
    terminal.answer(("Continue with the export", "y"), ("op-3 was processed?", "y"))
    terminal.expect("Send the rest")
    # That answer rewrote the file, so a field that was not read would be missing or reset.
    saved = json.loads((folder / "answers.json").read_bytes())
    expected["verified"].append(expected["unverified"].popitem()[0])
    assert "message 3 was processed" in saved["log"].pop()
    assert expected.pop("current").items() <= saved["current"].items()
    assert expected.items() <= saved.items()

    terminal.process.sendline("y")
    terminal.finish(1)
    assert in_order(sqs.drain(sqs.source)) == ["op-1", "op-2", "op-3", "op-4", "op-6"]
    assert in_order(sqs.drain(sqs.dlq)) == ["op-5"]
