# What `dlq-lab redrive` leaves on disk: a private folder that Git ignores, and a note that can go on a ticket.

import os
import random
import string
import subprocess

import pytest
from test_guided import fail, folder_of
from test_guided_groups import EFFECT, publish

from brokers import order
from terminal import Terminal


@pytest.fixture
def usual_umask():
    previous = os.umask(0o022)
    yield
    os.umask(previous)


@pytest.mark.usefixtures("usual_umask")
def test_the_folder_is_private_and_ignored_by_git(shell, sqs):
    fail(sqs, [order("a"), order("b")])
    assert Terminal(shell, sqs).converse() == 0
    folder = folder_of(shell)
    files = [it for it in folder.rglob("*") if it.is_file()]
    assert {"answers.json", "terms.json", "export.json"} <= {it.name for it in files}
    assert [it for it in [folder, *files] if it.stat().st_mode & 0o077] == []
    git = ["git", "-C", shell.folder]
    environment = {"PATH": os.environ["PATH"]}
    subprocess.run([*git, "init", "--quiet"], check=True, env=environment)
    assert folder.name not in subprocess.check_output([*git, "status", "--porcelain"], text=True, env=environment)


@pytest.mark.parametrize("seed", range(3))
def test_no_planted_secret_is_in_the_note(shell, rabbitmq, seed):
    generator = random.Random(seed)
    secret, user, token = ("".join(generator.choices(string.ascii_lowercase, k=20)) for _ in range(3))
    ids = [f"signup:{user}@example.com", f"sync sk_live_{token}", "order-1001"]
    for number, operation in enumerate(ids):
        headers = {"x-exception-message": f"401 with the cookie {secret}"}
        publish(rabbitmq, "order.charge", {"operation_id": operation, "type": f"job-{'abc'[number]}"}, headers=headers)
    rabbitmq.reject(len(ids))
    held = f"job-{'abc'[seed]}"
    assert Terminal(shell, rabbitmq).converse({EFFECT: lambda screen: "?" if held in screen else "n"}) == 1

    note = (folder_of(shell) / "incident.md").read_text()
    assert [it for it in (secret, user, token, "order-1001") if it in note] == ["order-1001"], note
    exact = (folder_of(shell) / "round-1/incident-final.md").read_text()
    assert all(it in exact for it in ids), exact


def test_a_name_from_a_report_is_in_the_terms_but_not_in_the_note(shell, sqs):
    fail(sqs, [order("a"), order("b")])
    (shell.folder / "bank.csv").write_text("id,status,customer\na,failed,Somchai Jaidee\nb,failed,Malee Srisuk\n")
    assert Terminal(shell, sqs, "--join", "bank.csv").converse() == 0
    note, terms = ((folder_of(shell) / name).read_text() for name in ("incident.md", "round-1/terms.json"))
    assert [(name in note, name in terms) for name in ("Somchai", "Malee")] == [(False, True)] * 2, note
