# `dlq-lab redrive` resumes every folder in tests/stored/answers, keeps its answers, and sends each message once.

import json
import os
import shutil
from dataclasses import dataclass, field
from datetime import UTC, datetime
from unittest.mock import ANY

import pytest
from disturbance import hide
from envelopes import unwrap
from publishes import ONE_OPERATION, PUBLISHED_TWICE, SETS, consume, questions, stamped
from sqs_gateway import gateway_to, lagging_at
from stored import ANSWERS, RABBITMQ_ANSWERS, restore_queues
from test_copy_traces import ID, invocation
from test_guided import APPROVE, AUTHOR, FIXED, NO_EFFECT, PROCESSED, REST, RESUME, fail, folder_of
from test_guided_accounts import run
from test_guided_incidents import FACTS, NEW_INCIDENT, fail_invoices
from test_guided_pass import NEXT_ROUND

from terminal import INTERRUPT, Terminal

# The questions that remain, with their answers, by where the command was interrupted.
FROM_CANARY = [PROCESSED, REST]
FROM_AUTHOR = [*AUTHOR, APPROVE, PROCESSED]
FROM_GROUP = [NO_EFFECT, FIXED, *FROM_AUTHOR]
# Before version 8, nobody was asked this. A folder with a plan is not asked now.
STABLE_ID = (PUBLISHED_TWICE, "n")
FROM_ID = [STABLE_ID, *FROM_GROUP]

BOTH_PAIRS = ["fare", "top-up", "fare", "top-up"]
SENDS_COPIES: dict[str, object] = {"hold-copies": False}


@dataclass(kw_only=True)
class Sample:
    """A stored folder, and what resuming it must do. tests/stored/answers/README.md describes each incident."""

    version: int
    # moto's seed is this number plus the message's.
    seed: int
    # How many of the export's first messages were sent before the interruption.
    already_sent: int
    # Every question after the one that offers to resume, with the answer to type.
    prompts: list[tuple[str, str]]
    # What the source queues and the DLQ have in the end, in order.
    sent: list[str]
    held: list[str] = field(default_factory=list)
    round: int = 1
    arguments: tuple[str, ...] = ()
    # Part of the round's terms file, and of the incident note, in the end.
    terms: dict[str, object] = field(default_factory=dict)
    note: tuple[str, ...] = ()
    # Whether .ci/run includes it.
    is_in_gate: bool = False


# Each sample has the name of its source queue.
SAMPLES = {
    "orders": Sample(
        version=1,
        seed=0,
        already_sent=2,
        prompts=[("op-2 was processed?", "y"), REST],
        sent=["op-1", "op-2", "op-3", "op-4"],
        note=("Sent: 4.", "`INC-1`", "message 1 was processed", "message 2 was processed"),
    ),
    "billing-events": Sample(
        version=2,
        seed=100,
        already_sent=3,
        round=2,
        arguments=("--by", "body.provider"),
        prompts=[("op-3 was processed?", "y"), REST],
        sent=["op-1", "op-2", "op-3", "op-4", "op-6"],
        held=["op-5"],
    ),
    "jobs": Sample(
        version=3,
        seed=200,
        already_sent=1,
        prompts=[("op-1 was processed?", "y"), REST],
        sent=["op-1", "op-2", "op-4", "op-5"],
        held=["op-3", "op-6"],
    ),
    "mail": Sample(version=4, seed=300, already_sent=3, prompts=[REST], sent=["op-1", "op-2", "op-3", "op-4", "op-5"]),
    # Its plan was approved before there was a question about copies, and sends what it lists.
    "shop": Sample(version=4, seed=400, already_sent=1, prompts=FROM_CANARY, sent=["o-1", "o-2", "o-2"]),
    "stock": Sample(
        version=4,
        seed=500,
        already_sent=0,
        prompts=[STABLE_ID, (ONE_OPERATION, "y"), *FROM_GROUP],
        sent=["o-1", "o-2"],
        held=["o-2"],
    ),
    "store": Sample(
        version=5,
        seed=600,
        already_sent=1,
        prompts=FROM_CANARY,
        sent=["o-1", "o-2"],
        held=["o-2", "o-1"],
        terms={"ttl": "36500d", "one-per-payload": True},
        is_in_gate=True,
    ),
    "depot": Sample(
        version=5,
        seed=700,
        already_sent=0,
        prompts=FROM_ID,
        sent=["o-1", "o-2"],
        held=["o-2", "o-1"],
        terms={"ttl": "36500d", "one-per-payload": True},
        is_in_gate=True,
    ),
    "kiosk": Sample(
        version=5,
        seed=800,
        already_sent=0,
        prompts=[STABLE_ID, (ONE_OPERATION, "n"), *FROM_GROUP],
        sent=["o-1", "o-2", "o-2"],
        held=["o-1"],
    ),
    "market": Sample(
        version=6,
        seed=900,
        already_sent=1,
        prompts=FROM_CANARY,
        sent=["o-1", "top-up", "top-up"],
        held=["o-1"],
        terms={"version": 4, "hold-copies": True, "not-copies": ANY},
    ),
    "stall": Sample(
        version=6,
        seed=1000,
        already_sent=0,
        prompts=FROM_ID,
        sent=["o-1", "top-up", "top-up"],
        held=["o-1"],
        terms={"version": 4, "hold-copies": True, "not-copies": ANY},
    ),
    "bakery": Sample(version=6, seed=1100, already_sent=1, prompts=FROM_CANARY, sent=["o-1", "o-2"], held=["o-1"]),
    "cafe": Sample(version=7, seed=1200, already_sent=1, prompts=FROM_CANARY, sent=["o-1", "o-2"], held=["o-1"]),
    "deli": Sample(version=7, seed=1300, already_sent=1, prompts=FROM_CANARY, sent=["op-1", "op-2", "op-3"]),
    # In these four, No meant that the messages are separate operations.
    "bus": Sample(version=7, seed=1400, already_sent=1, prompts=FROM_CANARY, sent=BOTH_PAIRS),
    "tram": Sample(version=7, seed=1500, already_sent=0, prompts=FROM_ID, sent=BOTH_PAIRS, terms=SENDS_COPIES),
    "ferry": Sample(version=7, seed=1600, already_sent=0, prompts=FROM_ID, sent=BOTH_PAIRS, terms=SENDS_COPIES),
    "toll": Sample(version=7, seed=1700, already_sent=0, prompts=FROM_ID, sent=["fare", "top-up"], terms=SENDS_COPIES),
    # In these three, No meant that a message may repeat a side effect.
    "tasks": Sample(version=7, seed=1800, already_sent=0, prompts=FROM_ID, sent=["o-2"], held=["o-1"]),
    "pings": Sample(version=7, seed=1900, already_sent=0, prompts=FROM_AUTHOR, sent=["op-1", "op-2"], held=["ping"]),
    "fanout": Sample(version=7, seed=2000, already_sent=0, prompts=FROM_AUTHOR, sent=["op-1"], held=["op-2", "op-2"]),
    "grocer": Sample(
        version=8,
        seed=2100,
        already_sent=0,
        arguments=("--join", "provider.csv"),
        prompts=[("verdict=taken", "y"), *[("verdict=refused", "n"), FIXED] * 2, *FROM_AUTHOR, PROCESSED],
        sent=["o-2", "o-3"],
        held=["o-1"],
        terms={"version": 5, "operation": "body.order", "outcome-column": "provider.verdict"},
    ),
    "florist": Sample(
        version=8,
        seed=2200,
        already_sent=0,
        round=2,
        arguments=("--join", "provider.csv"),
        prompts=[("lists some of them by body.event_id", ""), AUTHOR[1]],
        sent=[],
        held=["o-1", "o-2", "o-3"],
    ),
}


@pytest.fixture
def sqs(sqs):
    """Deletes the sample's queues afterwards, because another test may need their names."""
    before = set(sqs.client.list_queues()["QueueUrls"])
    yield sqs
    for queue in set(sqs.client.list_queues()["QueueUrls"]) - before:
        sqs.client.delete_queue(QueueUrl=queue)


def restore(shell, sqs, name):
    """Copies the sample's folder and state files, and recreates its queues. Returns the source queues."""
    sample, dlq_name = SAMPLES[name], f"{name}-dlq"
    stored = ANSWERS / str(sample.version)
    folder = shutil.copytree(stored / f"redrive-{dlq_name}", shell.folder / f"redrive-{dlq_name}")
    (shell.folder / "state").mkdir()
    for path in stored.glob(f"state/{dlq_name}-*"):
        shutil.copy(path, shell.folder / "state")
    if "--join" in sample.arguments:
        shutil.copy(stored / f"{name}-provider.csv", shell.folder / "provider.csv")
    export = folder / f"round-{sample.round}/export.json"
    return restore_queues(sqs, dlq_name, export, sample.already_sent, sample.seed)


def saved_answers(shell):
    return json.loads((folder_of(shell) / "answers.json").read_bytes())


def business_id(message):
    records = json.loads(message.body).get("Records")
    payload, _ = unwrap(json.dumps(records[0]["Sns"]) if records else message.body)
    return next(payload[name] for name in ("operation_id", "order_id", "order", "service") if name in payload)


def consume_ids(sqs, *queues):
    return [business_id(message) for queue in queues for message in consume(sqs, queue)]


def test_the_table_has_every_stored_folder():
    stored = {str(path.relative_to(ANSWERS)) for path in ANSWERS.glob("*/redrive-*") if path != RABBITMQ_ANSWERS}
    assert stored == {f"{sample.version}/redrive-{name}-dlq" for name, sample in SAMPLES.items()}


@pytest.mark.parametrize(
    "name",
    [
        pytest.param(name, id=f"{sample.version}-{name}", marks=[pytest.mark.gate] if sample.is_in_gate else [])
        for name, sample in SAMPLES.items()
    ],
)
def test_a_stored_folder_resumes_with_its_answers_and_sends_each_message_once(shell, sqs, name):
    sample = SAMPLES[name]
    sources = restore(shell, sqs, name)
    before = saved_answers(shell)

    terminal = Terminal(shell, sqs, *sample.arguments)
    terminal.answer(RESUME, *sample.prompts)
    output = terminal.finish(1 if sample.held else 0)
    assert sqs.depth(sqs.dlq) == len(sample.held), output
    assert (consume_ids(sqs, *sources), consume_ids(sqs, sqs.dlq)) == (sample.sent, sample.held), output

    after = saved_answers(shell)
    assert (before["version"], after["version"]) == (sample.version, 9)
    assert before["current"]["answers"].items() <= after["current"]["answers"].items()
    terms = json.loads((folder_of(shell) / f"round-{sample.round}/terms.json").read_bytes())
    assert sample.terms.items() <= terms.items()
    note = (folder_of(shell) / "incident.md").read_text()
    assert all(text in note for text in sample.note), note


def answer_about_the_canary(shell, sqs, name):
    """Returns `answers.json` before and after. The answer rewrites it, so a field that was not read would be reset."""
    sample = SAMPLES[name]
    restore(shell, sqs, name)
    before = saved_answers(shell)
    terminal = Terminal(shell, sqs, *sample.arguments)
    terminal.answer(RESUME, sample.prompts[0])
    terminal.expect("Send the rest")
    after = saved_answers(shell)
    terminal.interrupt()
    return before, after


def test_every_field_of_version_2_is_kept(shell, sqs):
    expected, saved = answer_about_the_canary(shell, sqs, "billing-events")
    del expected["version"]
    expected["verified"].append(expected["unverified"].popitem()[0])
    assert "message 3 was processed" in saved["log"].pop()
    assert expected.pop("current").items() <= saved["current"].items()
    assert expected.items() <= saved.items()


def test_a_split_by_kind_is_kept(shell, sqs):
    expected, saved = answer_about_the_canary(shell, sqs, "jobs")
    assert expected["current"].items() <= saved["current"].items()


def test_the_hidden_file_keeps_the_end_of_the_visibility_timeout(shell, sqs):
    restore(shell, sqs, "mail")
    # Git does not keep the time at which the plan was written, which the script compares with that of the last receive.
    planned_at = datetime(2026, 12, 30, 10, 18, 57, tzinfo=UTC).timestamp()
    os.utime(folder_of(shell) / "round-1/plan.json", (planned_at, planned_at))
    hide(sqs, 1)
    _, output = run(shell, sqs, {NEXT_ROUND: "n"})
    assert "was processed?" not in output
    assert consume_ids(sqs, sqs.source) == ["op-1", "op-2", "op-3", "op-5"]
    # That timeout is over. Without the file, op-4 would be expected back for another whole timeout.
    assert ("Not found: 1" in output, "hidden until" in output) == (True, False), output


def test_an_incident_of_version_4_can_be_closed_while_the_dlq_count_lags(shell, sqs):
    restore(shell, sqs, "shop")
    with gateway_to(sqs, after=lagging_at(2)) as gateway:
        status, output = run(shell, sqs, port=gateway.server_port)
    assert (status, ONE_OPERATION in output, consume_ids(sqs, sqs.source)) == (0, False, ["o-1", "o-2", "o-2"]), output
    fail_invoices(sqs)
    assert "redrive-shop-dlq-2" in run(shell, sqs, {NEW_INCIDENT: "y", FACTS: INTERRUPT})[1]


def test_the_confirmed_operation_id_is_kept(shell, sqs):
    restore(shell, sqs, "stock")
    run(shell, sqs, {ONE_OPERATION: "y"})
    assert saved_answers(shell)["operation"] == "Body.MessageId"


def test_a_saved_yes_does_not_cover_a_set_that_the_operator_was_not_shown(shell, sqs):
    restore(shell, sqs, "kiosk")
    _, output = run(shell, sqs, {ONE_OPERATION: "n"})
    assert len(questions(output)) == 1, output
    question = questions(output)[0].partition(SETS)[2]
    assert (question.startswith(" 1."), "o-2" in question, "o-1" in question) == (True, True, False), output


def test_copies_with_another_trace_context_stay_held_as_possible_copies(shell, sqs):
    restore(shell, sqs, "bakery")
    _, output = run(shell, sqs)
    assert consume_ids(sqs, sqs.source) == ["o-1", "o-2"], output

    # Only the plan's `may_be_copy` distinguishes the held message from a known duplicate.
    assert "Each may be a copy, or a separate operation: #3" in output, output
    assert "`duplicate`: it may be a copy" in (folder_of(shell) / "incident.md").read_text()

    # In a later incident, only `untraced_sha256` matches a new publish with its earlier send.
    # That of o-1 is in the stored ledger, and the resumed run copied that of o-2 from the stored plan.
    shutil.rmtree(folder_of(shell))
    sqs.client.purge_queue(QueueUrl=sqs.dlq)
    fail(sqs, [invocation(payload=stamped(name)) for name in ("o-1", "o-2", "o-3")])
    status, output = run(shell, sqs, {FACTS: ["1", "y"], "Which field has": ID, ONE_OPERATION: "y"})
    assert (status, consume_ids(sqs, sqs.source), sqs.depth(sqs.dlq)) == (1, ["o-3"], 2), output


@pytest.mark.parametrize(("name", "status", "is_lag"), [("deli", 1, False), ("bus", 0, True)])
def test_only_an_export_that_was_whole_lets_a_remaining_count_pass_as_lag(shell, sqs, name, status, is_lag):
    restore(shell, sqs, name)
    with gateway_to(sqs, after=lagging_at(1)) as gateway:
        actual, output = run(shell, sqs, {NEXT_ROUND: "n"}, port=gateway.server_port)
    assert (actual, "That is normal" in output) == (status, is_lag), output
