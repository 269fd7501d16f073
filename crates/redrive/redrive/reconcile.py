"""Accounts for every exported message, and writes the final incident note."""

import re
from collections import Counter
from dataclasses import dataclass
from datetime import UTC, datetime

from .archive_file import Archived
from .broker import Message
from .console import Console, printable
from .history import fates
from .identity import Identity
from .plan import Entry, Plan
from .records import rfc3339
from .scan import Queue, Scan

STATES = ("sent", "archived", "held", "unresolved", "failed_again", "not_found")
FINAL_NOTE = "incident-final.md"


@dataclass
class Account:
    state: str
    # Markdown.
    detail: str = ""


def code_span(value: object) -> str:
    """Keeps a user's text from being read as Markdown, also in a table."""
    if value is None:
        return ""
    text = printable(value).replace("|", "\\|")
    fence = "`" * (max(map(len, re.findall("`+", text)), default=0) + 1)
    return f"{fence} {text} {fence}" if "`" in text or not text else f"`{text}`"


def say_retention(messages: list[Message], console: Console) -> list[str]:
    """Prints and returns a line on when the broker deletes the first of these messages, if it does."""
    first = min((it.retention_ends for it in messages if it.retention_ends), default=None)
    if first is None:
        return []
    hours = max(0, int((first - datetime.now(UTC)).total_seconds() // 3600))
    return [console.say("retention", at=rfc3339(first), hours=hours)]


class Reconciliation:
    """The export compared with the ledger, the archive and the messages that a scan found in the DLQ."""

    def __init__(self, plan: Plan, queue: Queue, scan: Scan, reasons: dict[Entry, str]) -> None:
        self.plan, self.queue, self.scan = plan, queue, scan
        identity = Identity(queue.ledger, queue.broker)
        live = {match.entry for match in scan.remaining.values()}
        strangers = [message for message, match in scan.remaining.items() if match.entry is None]
        returned = {identity.parent(message) for message in strangers}
        self.fates = fates(plan, queue, live)
        self.accounts: dict[Entry, Account] = {}
        for entry in plan.entries:
            fate = self.fates.get(entry)
            if isinstance(fate, Archived):
                account = Account("archived", f"{code_span(fate.who)}: {code_span(fate.reason)}")
            elif fate:
                state = "unresolved" if fate.event == "intent" else "failed_again" if fate in returned else "sent"
                account = Account(state, code_span(fate.destination))
            elif entry in live:
                reason = reasons.get(entry, entry.cause or "not_run")
                account = Account("unresolved" if reason == "unknown_effect" else "held", code_span(reason))
            else:
                account = Account("not_found")
            self.accounts[entry] = account
        self.counts = Counter(account.state for account in self.accounts.values())
        explained = set(self.fates.values())
        self.strangers = [message for message in strangers if identity.parent(message) not in explained]

    def report(self) -> None:
        console, scan = self.queue.console, self.scan
        counts = {state: self.counts[state] for state in STATES}
        left = len(scan.remaining) + scan.unseen
        summary = [
            console.say("reconciled", total=len(self.accounts), **counts),
            console.say(
                "queue_left" if left else "queue_empty", count=left, others=len(self.strangers), unseen=scan.unseen
            ),
            *say_retention(list(scan.remaining), console),
        ]
        held = [entry for entry, account in self.accounts.items() if account.state == "held"]
        for advice, applies in (
            ("next_archive", any(entry.cause for entry in held)),
            ("next_run", any(not entry.cause for entry in held)),
            ("next_round", left > len(held) + counts["unresolved"]),
        ):
            if applies:
                console.say(advice)
        path = self.plan.path.with_name(FINAL_NOTE)
        try:
            path.touch(mode=0o600)
            path.write_text(self.note(summary), encoding="utf-8")
        except OSError as error:
            scan.warn("no_note", path=path, detail=error)
        else:
            console.say("note", path=path)

    def note(self, summary: list[str]) -> str:
        text, queue = self.queue.console.text, self.queue
        totals = text(
            "note_totals",
            sent=sum(attempt.event != "intent" for attempt in queue.ledger.attempts()),
            archived=len(queue.archive.having("archived", "removed")),
        )
        facts = [text("note_time", at=rfc3339(datetime.now(UTC))), *summary, totals]
        if queue.archive.records:
            facts.append(text("archive_path", path=code_span(queue.archive.path)))
        lines = [f"# {text('note_title', queue=code_span(queue.broker.identity))}", ""]
        lines += [*(f"- {fact}" for fact in facts), "", text("note_scope")]

        def table(heading: str, rows: list[list[str]]) -> None:
            if rows:
                lines.extend(["", f"## {text(heading)}: {len(rows)}", "", text("note_columns"), "|---" * 5 + "|"])
                lines.extend(f"| {' | '.join(row)} |" for row in rows)

        for state in STATES:
            table(
                f"state {state}",
                [
                    [
                        str(entry.number),
                        *map(code_span, (entry.message_id, entry.operation_id, entry.source)),
                        it.detail,
                    ]
                    for entry, it in self.accounts.items()
                    if it.state == state
                ],
            )
        origins = [(it.message_id, it.origin.label if it.origin else None) for it in self.strangers]
        table("state other", [["", code_span(message_id), "", code_span(origin), ""] for message_id, origin in origins])
        return "\n".join(lines) + "\n"
