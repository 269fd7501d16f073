# Under the usual umask, only its owner can read a file that a redrive writes.

import os
from collections.abc import Iterator

import pytest
from test_guided import fail, folder_of, typed
from test_guided_accounts import run

from brokers import Queues, SqsQueues, order
from operator_shell import EXECUTE, RESTORE, Shell

GROUP_AND_OTHERS = 0o077


@pytest.fixture(autouse=True)
def usual_umask() -> Iterator[None]:
    previous = os.umask(0o022)
    yield
    os.umask(previous)


def test_every_file_of_an_incident_is_private(shell: Shell, queues: Queues) -> None:
    fail(queues, [typed("a", "email"), typed("b", "charge")])
    assert run(shell, queues, {"already cause a side effect": ["n", "?"]})[0] == 1
    plan = str(folder_of(shell) / "round-1")
    shell.run(queues, "archive", plan, "--message", "1", "2", "--execute", "--who", "on-call", "--reason", "INC-1")
    shell.run(queues, *RESTORE)
    shell.run(queues, "export", "--output", "rest.json")

    files = [path for path in shell.folder.rglob("*") if path.is_file()]
    names = {name for path in files for name in (path.name, path.parent.name)}
    assert {"export.json", "rest.json", "incident-final.md", "state", "archives"} <= names
    assert [path for path in files if path.stat().st_mode & GROUP_AND_OTHERS] == []


def test_the_final_note_is_exact_and_private_even_if_it_replaces_a_readable_file(shell: Shell, sqs: SqsQueues) -> None:
    shell.plan(sqs, sqs.seed([order("ann@example.com")]))
    note = shell.folder / "plan/incident-final.md"
    note.write_text("copied")
    shell.run(sqs, *EXECUTE)
    assert ("`ann@example.com`" in note.read_text(), note.stat().st_mode & GROUP_AND_OTHERS) == (True, 0)
