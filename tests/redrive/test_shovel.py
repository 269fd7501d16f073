# Generated incidents in which every message is eligible and from one queue: the redrive is never worse than a shovel.

import json
import os
from collections import Counter
from contextlib import ExitStack
from dataclasses import replace
from random import Random

import pytest

from generated.twins import Case, Comparison, Twin
from operator_shell import Shell


def test_the_redrive_gets_done_what_a_shovel_does(cli, script, rabbitmq_node, tmp_path):
    count = int(os.environ.get("DLQ_LAB_INCIDENTS", "12"))
    random, tally, failures = Random(int(os.environ.get("DLQ_LAB_SEED", "1"))), Counter(), []
    for number in range(count):
        folder = tmp_path / str(number)
        folder.mkdir()
        comparison = Comparison(Case.draw(random), rabbitmq_node, Shell(folder, script, cli))
        comparison.run()
        tally.update([comparison.case.consumer, *(f"refused first: {it}" for it in comparison.refusals)])
        tally.update(f"VIOLATED: {it}" for it in comparison.violations)
        tally["finished"] += comparison.is_finished
        if comparison.violations:
            failures.append("\n".join([*comparison.log, *comparison.violations]))
            print(comparison.case, comparison.violations)
    print(*(f"{times:6} {name}" for name, times in sorted(tally.items())), sep="\n")
    assert not failures, min(failures, key=len)
    assert tally["finished"] >= 0.9 * count


class StalledTwin(Twin):
    """Its consumer takes one message each tenth time that the judge looks at the DLQ, however long that takes."""

    looks = 0

    def start_consumer(self):
        self.is_started = True

    def depth(self, queue):
        if self.is_started and queue == self.dlq:
            self.looks += 1
            if self.looks % 10 == 0 and (body := self.channel.basic_get(self.source, auto_ack=True)[2]):
                self.service.record(json.loads(body)["operation_id"])
        return super().depth(queue)


@pytest.mark.parametrize("lost", [0, 1])
def test_the_judge_waits_for_a_stalled_consumer_but_not_for_a_lost_message(rabbitmq_node, tmp_path, lost):
    plain = {"consumer": "plain", "failure": "reject", "source_kind": "classic", "dlq_kind": "classic"}
    case = replace(Case.draw(Random(1)), count=3, has_ttl=False, **plain)
    with ExitStack() as stack:
        twin = StalledTwin(case, rabbitmq_node, tmp_path, stack)
        for _ in range(lost):
            twin.channel.basic_get(twin.dlq, auto_ack=True)
        twin.shovel()
        assert twin.outcome(silence=0) == (twin.operations[lost:], 0)
