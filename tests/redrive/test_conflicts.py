# Two bodies with one operation ID may be one operation. The advice then says how to send only one.

import json
import re
import shlex

from publishes import consume
from test_guided import fail, folder_of, typed
from test_guided_accounts import run

from operator_shell import finish


def test_the_advice_archives_all_but_one_and_the_next_run_sends_that(shell, queues):
    fail(queues, [typed("o-1", "charge", note=it) for it in "ab"] + [typed("o-2", "charge")])
    status, output = run(shell, queues)
    assert (status, len(consume(queues, queues.source))) == (1, 1), output
    assert "--message" in output.rpartition(" Plan ")[2].partition("Do you approve")[0], output
    assert "--message" in (folder_of(shell) / "round-1/incident.md").read_text()

    advice = re.search(
        r"o-1 \(#(\d), #(\d)\).*?redrive\.py (archive \S+ .*? --message NUMBER .*?--reason TEXT)", output
    )
    assert advice, output
    words = shlex.split(advice[3].replace("NUMBER", advice[2]).replace("PASSWORD", "guest"))
    finish(shell.start([], *words, *queues.options(), "--execute"), 0)
    status, output = run(shell, queues)
    sent = [json.loads(it.body)["operation_id"] for it in consume(queues, queues.source)]
    assert (status, sent) == (0, ["o-1"]), output


def test_there_is_no_such_advice_for_identical_bodies(shell, sqs):
    fail(sqs, [typed("o-1", "charge") for _ in range(2)])
    status, output = run(shell, sqs)
    assert (status, "--message" in output) == (1, False), output


def test_two_new_bodies_under_a_sent_id_get_no_advice_on_how_to_send_them(shell, queues):
    fail(queues, [typed("o-1", "charge", amount=1)])
    assert (run(shell, queues)[0], len(consume(queues, queues.source))) == (0, 1)
    fail(queues, [typed("o-1", "charge", amount=it) for it in (2, 3)] + [typed("o-2", "charge")])
    status, output = run(shell, queues, {"Are these right": ["5", "y"], "How many redrives may": "2"})
    assert (status, len(consume(queues, queues.source))) == (1, 1), output
    plan, ending = output.rpartition(" Plan ")[2].partition("Do you approve")[0], output.splitlines()[-1]
    assert "o-1 (#1, #2)" in ending, output
    for text in (plan, ending, next(shell.folder.glob("redrive-*-2/round-1/incident.md")).read_text()):
        assert ("already sent" in text, "Archiving releases" in text) == (True, True), text
        assert not any(it in text for it in ("to send it", "body_sha256", "archive all but one")), text
