# `dlq-lab redrive` neither advises the ID of one item of a list, nor lets that item's row clear the others.

import json

import pytest
from test_guided import fail
from test_guided_groups import EFFECT, FACTS

from brokers import Message, SqsQueues
from operator_shell import Shell
from terminal import INTERRUPT, Terminal

JOIN = ("--join", "provider.csv")


@pytest.fixture
def batches(shell: Shell, sqs: SqsQueues) -> SqsQueues:
    """Two messages with two payouts each. The report says that only the last payout was paid."""
    bodies = [{"payouts": [{"payout_id": f"po-{batch}{item}"} for item in "12"]} for batch in "ab"]
    fail(sqs, [Message(json.dumps(body).encode()) for body in bodies])
    (shell.folder / "provider.csv").write_text("payout_id,status\npo-a1,failed\npo-a2,failed\npo-b1,failed\npo-b2,paid")
    return sqs


def test_the_id_of_one_item_is_not_advised(shell: Shell, batches: SqsQueues) -> None:
    terminal = Terminal(shell, batches, *JOIN)
    terminal.converse({FACTS: "1", "Which field has": INTERRUPT})
    assert ("Which field has" in terminal.output, "body.payouts[" in terminal.output) == (True, False), terminal.output


def test_the_batches_are_held_if_it_is_chosen(shell: Shell, batches: SqsQueues) -> None:
    terminal = Terminal(shell, batches, *JOIN)
    status = terminal.converse({FACTS: ["1", "y"], "Which field has": "body.payouts[0].payout_id"})
    assert (status, batches.depth(batches.source), EFFECT in terminal.output) == (1, 0, False), terminal.output
    assert "Hold 2. Line 1 names one item of a list" in terminal.output
