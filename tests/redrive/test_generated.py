# Generated incidents on RabbitMQ and moto. DLQ_LAB_INCIDENTS sets their number, and DLQ_LAB_SEED the seed.

import os

from hypothesis import HealthCheck, Phase, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from generated.incident import Incident, Release

SETTINGS = settings(
    stateful_step_count=7,
    deadline=None,
    database=None,
    # Shrinking would take hours. Every incident runs instead, and the shortest failing one prints its commands.
    phases=[Phase.generate],
    suppress_health_check=list(HealthCheck),
)


def test_generated_incidents(cli, script, rabbitmq_ports, moto_port, tmp_path):
    count = int(os.environ.get("DLQ_LAB_INCIDENTS", "20"))
    release = Release(cli, script, rabbitmq_ports, moto_port)
    run_state_machine_as_test(
        seed(int(os.environ.get("DLQ_LAB_SEED", "1")))(lambda: Incident(release)),
        settings=settings(SETTINGS, max_examples=count),
    )
    print(*(f"{times:6} {name}" for name, times in sorted(release.tally.items())), sep="\n")
    for number, log in enumerate(release.failures):
        (tmp_path / f"failure-{number}.log").write_text(log, encoding="utf-8")
    assert not release.failures, f"Logs are in {tmp_path}. The shortest:\n{min(release.failures, key=len)}"
    assert release.tally["incidents"] >= count
