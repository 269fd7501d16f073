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
