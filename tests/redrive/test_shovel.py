# Generated incidents in which every message is eligible and from one queue: the redrive is never worse than a shovel.

import os
from collections import Counter
from random import Random

from generated.twins import Case, Comparison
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
