# Where the broker would keep no failure, an empty DLQ proves nothing, and the redrive says so.

import json
import re

import pytest
from test_guided import fail, names
from test_guided_accounts import run

from brokers import order
from operator_shell import EXECUTE

WARNING = re.compile(r"an empty DLQ proves nothing\. .*? The bodies are in (\S+?)\.?(?: |$)", re.MULTILINE)


@pytest.fixture
def unrouted(queues):
    """Returns a queue without a DLQ. Its consumer has put three messages into the DLQ itself."""
    if queues.broker == "sqs":
        queues.seed([order(name) for name in names(3)])
        return queues.source.rpartition("/")[2]
    for name in names(3):
        queues.publish(queues.dlq, name)
    return queues.declare("plain")


def test_the_plan_and_the_last_lines_name_the_file_with_the_bodies(shell, queues, unrouted):
    status, output = run(shell, queues, {"Which queue should get": unrouted, "y to send to": "y"})
    plan, ending = output.partition(" Plan ")[2].split("Do you approve")[0], output.splitlines()[-1]
    assert (status, "The DLQ is empty." in ending) == (0, True), output
    [path] = WARNING.findall(plan)
    assert WARNING.findall(ending) == [path], output
    assert "Check the DLQ" not in ending.partition("proves nothing")[2]
    assert all(json.dumps(json.dumps({"operation_id": it})) in (shell.folder / path).read_text() for it in names(3))
    assert "proves nothing" in (shell.folder / path).parents[1].joinpath("incident.md").read_text()


def test_a_later_run_that_finds_the_dlq_empty_says_it_again(shell, sqs):
    sqs.seed([order("op-1")])
    # An unverified canary keeps the incident open.
    run(shell, sqs, {"Which queue should get": sqs.source, "y to send to": "y", "was processed?": "?"})
    status, output = run(shell, sqs)
    assert (status, "The DLQ is empty." in output, len(WARNING.findall(output))) == (0, True, 1), output


def test_the_script_names_the_plans_bodies(shell, queues, unrouted):
    shell.triage(queues)
    for command in (("run", "plan"), EXECUTE):
        [path] = WARNING.findall(shell.run(queues, *command, "--to", unrouted))
        assert len(list((shell.folder / path).iterdir())) == 3


def test_a_queue_with_a_dlq_gets_no_warning(shell, queues):
    fail(queues, [order(name) for name in names(3)])
    status, output = run(shell, queues)
    assert (status, "proves nothing" in output) == (0, False), output
