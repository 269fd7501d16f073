# What was typed before a canary was sent cannot answer a question about it.

from consumer import consuming
from test_guided import fail, folder_of, names
from test_guided_accounts import run
from test_guided_pass import APPROVE
from test_guided_returns import IS_BAD, PROCESSED, RETURNS, reads_log

from brokers import order
from redrive.typed_input import discard_typed_input
from terminal import Terminal


def test_a_second_yes_at_the_approval_confirms_no_canary(shell, queues):
    fail(queues, [order(name) for name in names(5)])
    status, output = run(shell, queues, {APPROVE: "y\ny\ny", PROCESSED: "?"})
    assert (status, queues.depth(queues.source)) == (1, 1), output
    note = (folder_of(shell) / "incident.md").read_text()
    assert ("did not know whether message 1" in note, "stated that message 1" in note) == (True, False), note


def test_it_does_not_blame_a_canary_that_came_back(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in names(5)])
    with consuming(rabbitmq, accepts=lambda _: False) as consumer:
        terminal = Terminal(shell, rabbitmq, "--canary-wait", "1")
        assert terminal.converse({APPROVE: "y\ny", PROCESSED: "w", IS_BAD: "n"}) == 1, terminal.output
    assert len(consumer.delivered) == 1, terminal.output


def test_a_second_yes_at_the_canary_does_not_send_the_rest_after_returns(shell, rabbitmq):
    fail(rabbitmq, [order(name) for name in names(40)])
    with consuming(rabbitmq, accepts=lambda it: it["operation_id"] == "op-00") as consumer:
        answers = {PROCESSED: lambda screen: reads_log(consumer)(screen).replace("y", "y\ny"), RETURNS: "n"}
        status, output = run(shell, rabbitmq, answers)
    assert (status, output.count(RETURNS), len(consumer.delivered) <= 11) == (1, 1, True), output


def test_a_missing_terminal_is_no_error(monkeypatch, tmp_path):
    (tmp_path / "file").touch()
    for name in ("missing", "file"):
        monkeypatch.setattr("redrive.typed_input.TERMINAL", tmp_path / name)
        assert discard_typed_input() is None
