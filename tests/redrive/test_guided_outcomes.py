# `dlq-lab redrive --join` shows each evidence file's outcome, and no answer about side effects covers two outcomes.

import json
import re
from collections.abc import Sequence

import pytest
from test_guided import fail, folder_of, names
from test_guided_groups import APPROVE, EFFECT, FACTS

from brokers import SqsQueues, operations, order
from operator_shell import Shell
from terminal import INTERRUPT, Terminal

JOIN = ("--join", "provider.csv")
LINE = "9 Which column has the outcome"


def fail_with_report(shell: Shell, sqs: SqsQueues, header: str, rows: Sequence[str]) -> list[str]:
    """One message for each row. Returns their operation IDs."""
    ids = names(len(rows))
    fail(sqs, [order(name) for name in ids])
    lines = [f"operation_id,{header}", *(f"{name},{row}" for name, row in zip(ids, rows, strict=True))]
    (shell.folder / "provider.csv").write_text("\n".join(lines))
    return ids


def had_effect(screen: str) -> str:
    """An operator who knows only what the group's heading shows."""
    return "y" if "=captured" in screen else "n"


@pytest.mark.parametrize(
    ("header", "rows"),
    [
        ("status", ["captured", "declined", "expired", "voided"]),
        ("status", ["captured", *(f"decline_{letter}" for letter in "abcdefghijkl")]),
        ("".join(f"c{it}," for it in range(16)) + "status", [f"{'1,' * 16}{it}" for it in ("captured", "declined")]),
    ],
    ids=["four statuses", "twelve decline codes", "18th column"],
)
def test_each_outcome_gets_its_own_question(shell: Shell, sqs: SqsQueues, header: str, rows: list[str]) -> None:
    ids = fail_with_report(shell, sqs, header, rows)
    terminal = Terminal(shell, sqs, *JOIN)
    terminal.converse({EFFECT: had_effect, APPROVE: "n"})
    assert f"Messages to send: {len(ids) - 1}." in terminal.output
    assert (f"{LINE} provider.status" in terminal.output, terminal.output.count(EFFECT)) == (True, len(ids))
    terms = json.loads((folder_of(shell) / "round-1/terms.json").read_bytes())
    assert terms["outcome-column"] == "provider.status"


@pytest.mark.parametrize("choice", ["2", "provider.verdict"])
def test_another_column_can_be_chosen_and_is_kept(shell: Shell, sqs: SqsQueues, choice: str) -> None:
    ids = fail_with_report(shell, sqs, "status,verdict", [f"completed,{it}" for it in ("taken", "a", "b", "c")])
    terminal = Terminal(shell, sqs, *JOIN)
    terminal.answer((f"{LINE} provider.status", "9"), ("2 provider.verdict 3 has_row.provider", "4"))
    terminal.answer(("not one of the answers", choice), (f"{LINE} provider.verdict", "y"))
    terminal.converse({EFFECT: INTERRUPT})

    terminal = Terminal(shell, sqs, *JOIN)
    terminal.converse({"Continue with the export": "n", EFFECT: lambda screen: "y" if "=taken" in screen else "n"})
    assert operations(sqs.drain(sqs.source)) == ids[1:], terminal.output


def test_having_a_row_can_be_the_outcome(shell: Shell, sqs: SqsQueues) -> None:
    fail_with_report(shell, sqs, "amount", ["10", "20", "30", "40"])
    fail(sqs, [order("unlisted")])
    terminal = Terminal(shell, sqs, *JOIN)
    answers = {FACTS: ["9", "y"], "Which column of": "has_row.provider"}
    terminal.converse(answers | {EFFECT: lambda screen: "y" if "has_row.provider=yes" in screen else "n"})
    assert (terminal.output.count(EFFECT), operations(sqs.drain(sqs.source))) == (2, ["unlisted"]), terminal.output


@pytest.mark.parametrize("flags", [[], ["--by", "queue"]], ids=["default", "by"])
def test_the_rarest_of_too_many_outcomes_stay_held(shell: Shell, sqs: SqsQueues, flags: list[str]) -> None:
    fail_with_report(shell, sqs, "status", [f"code-{number}" for number in range(53)])
    terminal = Terminal(shell, sqs, *JOIN, *flags)
    terminal.converse({EFFECT: "y"})
    assert terminal.output.count(EFFECT) == 50
    assert re.search(r"\(3\) .* These stay held: there are too many", terminal.output), terminal.output
    assert "Hold 3. The side effects of earlier attempts are unknown" in terminal.output


def test_a_folder_without_an_outcome_column_is_asked_about_side_effects_again(shell: Shell, sqs: SqsQueues) -> None:
    fail_with_report(shell, sqs, "status", ["captured"])
    Terminal(shell, sqs, *JOIN).converse({EFFECT: "n", APPROVE: INTERRUPT})
    path = folder_of(shell) / "answers.json"
    saved = json.loads(path.read_bytes())
    del saved["outcome_columns"]
    path.write_text(json.dumps(saved | {"version": 7}))
    assert (Terminal(shell, sqs, *JOIN).converse({EFFECT: had_effect}), sqs.depth(sqs.source)) == (1, 0)


def test_an_answer_is_not_replayed_for_an_outcome_that_has_changed(shell: Shell, sqs: SqsQueues) -> None:
    ids = fail_with_report(shell, sqs, "status", ["voided", "declined"])
    Terminal(shell, sqs, *JOIN).converse({EFFECT: "n", APPROVE: INTERRUPT})
    report = shell.folder / "provider.csv"
    report.write_text(report.read_text().replace("voided", "captured"))
    terminal = Terminal(shell, sqs, *JOIN)
    terminal.converse({EFFECT: "y"})
    assert operations(sqs.drain(sqs.source)) == ids[1:], terminal.output


@pytest.mark.parametrize(
    ("report", "answer", "sent"),
    [
        ("reference,status\nshop/a,captured", "?", []),
        ("charge,reference,description,status\nch-1,a,a,captured", "n", []),
        ("operation_id,status\nb,captured", "y", ["a"]),
    ],
    ids=["another ID", "two ID columns", "other payments"],
)
def test_a_report_that_matches_nothing_holds_everything_unless_that_is_expected(
    shell: Shell, sqs: SqsQueues, report: str, answer: str, sent: list[str]
) -> None:
    fail(sqs, [order("a")])
    (shell.folder / "provider.csv").write_text(report)
    terminal = Terminal(shell, sqs, *JOIN)
    terminal.converse({"lists none of these": answer})
    assert operations(sqs.drain(sqs.source)) == sent, terminal.output
    assert "change line 1 to" not in terminal.output
