"""Accounts for every exported message, and writes the final incident note."""

import re
from collections import Counter
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from .advice import may_be_copy, say_conflicts, say_possible_copies
from .archive_file import Archived
from .broker import Message
from .console import printable
from .history import fates
from .identity import Identity
from .ledger import Attempt
from .plan import NOT_HELD, Entry, Plan, Planned
from .records import Json, rfc3339
from .scan import Queue, Scan
from .stocktake import Stocktake

STATES = ("sent", "archived", "held", "unresolved", "failed_again", "not_found", "pending", "unread")
# How far back the note lists what other plans did, since an incident can take several rounds.
RECENT_DAYS = 7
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


def origin_label(message: Message) -> str | None:
    return message.queues[0] if message.queues else None


def archive_reason(archived: Archived) -> str:
    return f"{code_span(archived.who)}: {code_span(archived.reason)}"


def say_retention(messages: list[Message], queue: Queue) -> list[str]:
    """Prints and returns the lines on when the broker deletes the first of these messages, if it does."""
    console, lines = queue.console, []
    if first := min((it.retention for it in messages if isinstance(it.retention, datetime)), default=None):
        hours = max(0, int((first - datetime.now(UTC)).total_seconds() // 3600))
        lines.append(console.say("retention", at=rfc3339(first), hours=hours))
    if ttls := [it.retention for it in messages if isinstance(it.retention, timedelta)]:
        lines.append(console.say("retention_unknown", count=len(ttls), seconds=round(min(ttls).total_seconds())))
    if messages and (limit := queue.broker.length_limit()):
        lines.append(
            console.say("retention_reject" if limit.is_rejecting else "retention_length", setting=limit.setting)
        )
    return lines


class Reconciliation:
    """The export compared with the ledger, the archive and the messages that a scan found in the DLQ."""

    def __init__(self, plan: Plan, queue: Queue, scan: Scan, reasons: dict[Entry, str]) -> None:
        self.plan, self.queue, self.scan, self.reasons = plan, queue, scan, reasons
        self.identity = identity = Identity(queue.ledger, queue.broker)
        live = {match.entry for match in scan.remaining.values()}
        strangers = [message for message, match in scan.remaining.items() if match.entry is None]
        returned = {identity.parent(message) for message in strangers}
        self.fates = fates(plan, queue, live)
        plans = [*(it for it in queue.rounds.values() if it.id != plan.id), plan]
        self.stock = Stocktake(queue, plans, list(scan.remaining), scan.unseen)
        self.accounts: dict[Entry, Account] = {}
        for entry in plan.entries:
            fate = self.fates.get(entry)
            if isinstance(fate, Archived):
                account = Account("archived", archive_reason(fate))
            elif fate:
                state = "unresolved" if fate.event == "intent" else "failed_again" if fate in returned else "sent"
                account = Account(state, code_span(fate.destination))
            elif entry in live:
                reason = reasons.get(entry, entry.cause)
                state = "unresolved" if reason == "unknown_effect" else "held" if reason else "pending"
                account = Account(state, code_span(reason))
                if may_be_copy(entry, reason):
                    account.detail = queue.console.text("note_possible_copy", reason=account.detail)
            elif self.stock.is_cut_short or entry.message_id in self.stock.hidden:
                account = Account("unread")
            else:
                account = Account("not_found")
            self.accounts[entry] = account
        self.counts = Counter(account.state for account in self.accounts.values())
        explained = set(self.fates.values())
        self.strangers = [message for message in strangers if identity.parent(message) not in explained]

    def report(self) -> None:
        console, scan = self.queue.console, self.scan
        counts = {state: self.counts[state] for state in STATES}
        unseen = self.stock.unseen
        left, others = len(scan.remaining) + unseen, len(self.strangers) + unseen
        counts["pending"] += counts["unread"]
        summary = [
            console.say("reconciled", total=len(self.accounts), **counts),
            *filter(None, [self.say_left(others)]),
            *([console.say("queue_unseen", count=unseen)] if unseen and not self.queue.hidden else []),
            *self.stock.say_missing(self.plan.entries),
            *([console.say("bodies_exported")] if counts["not_found"] else []),
            *self.stock.say_return_time(),
            *(
                console.text("unkept_failures", queues=code_span(it["queues"]), path=code_span(it["path"]))
                for it in self.stock.say_unkept_failures()
            ),
            *say_retention(list(scan.remaining), self.queue),
        ]
        held = [entry for entry, account in self.accounts.items() if account.state == "held"]
        states = {entry.number: account.state for entry, account in self.accounts.items()}
        console.event("states", states=states, left=left, others=others, unseen=unseen, **self.facts())
        self.stock.report_returns()
        say_conflicts(held, self.identity, console)
        say_possible_copies(held, self.reasons, console)
        for advice, count in (
            ("next_run", self.counts["pending"] + self.count_unread_planned()),
            ("next_archive", sum(entry.cause not in NOT_HELD and not entry.is_unanswered for entry in held)),
            ("next_round", max(0, others - max(len(self.stock.hidden), counts["unread"])) + counts["failed_again"]),
        ):
            if count:
                console.say(advice, count=count)
        path = self.plan.path.with_name(FINAL_NOTE)
        try:
            # An existing file would keep its permissions.
            path.unlink(missing_ok=True)
            path.touch(mode=0o600, exist_ok=False)
            path.write_text(self.note(summary), encoding="utf-8")
        except OSError as error:
            scan.warn("no_note", path=path, detail=error)
        else:
            console.say("note", path=path)

    def count_unread_planned(self) -> int:
        return sum(it.state == "unread" and isinstance(entry, Planned) for entry, it in self.accounts.items())

    def say_left(self, others: int) -> str | None:
        """Prints and returns the one line on what is in the DLQ, unless the line on hidden messages says it."""
        say, stock, count = self.queue.console.say, self.stock, len(self.scan.remaining)
        if stock.is_cut_short:
            return say("queue_cut_short", count=count)
        if line := stock.say_counted():
            return line
        if stock.hidden:
            return say("queue_at_least", count=count) if count else None
        if count or stock.unseen:
            return say("queue_left", count=count + stock.unseen, others=others)
        return say("queue_empty")

    def facts(self) -> Json:
        """What else `dlq-lab redrive` needs: whether the read was whole, and how to recognize each canary."""
        sends, text = {}, self.queue.console.text
        for entry, fate in self.fates.items():
            if entry.number in self.queue.canaries and isinstance(entry, Planned) and isinstance(fate, Attempt):
                sends[entry.number] = text("send_facts", at=rfc3339(fate.at), size=entry.size, sha256=fate.sha256)
                if message_id := fate.sent_id or fate.message_id:
                    sends[entry.number] += " " + text("send_id", id=message_id)
        limit = self.queue.broker.length_limit()
        return {
            "is_cut_short": self.stock.is_cut_short,
            "is_whole": self.stock.is_whole,
            "lagging": self.stock.lagging,
            "possible_lag": self.stock.possible_lag(),
            "blocked_groups": list({message.fifo_group for message in self.scan.remaining} - {None}),
            "is_full": bool(limit and limit.is_rejecting and limit.is_reached),
            "unread_planned": self.count_unread_planned(),
            "sends": sends,
        }

    def note(self, summary: list[str]) -> str:
        text, queue = self.queue.console.text, self.queue
        facts = [text("note_time", at=rfc3339(datetime.now(UTC))), *summary]
        if queue.archive.records:
            facts.append(text("archive_path", path=code_span(queue.archive.path)))
        lines = [f"# {text('note_title', queue=code_span(queue.broker.identity))}", ""]
        lines += [*(f"- {fact}" for fact in facts), "", text("note_scope")]

        def table(heading: str, rows: list[list[str]]) -> None:
            if rows:
                lines.extend(
                    [
                        "",
                        f"## {text(heading, days=RECENT_DAYS)}: {len(rows)}",
                        "",
                        text("note_columns"),
                        "|---" * 5 + "|",
                    ]
                )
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
        table(
            "state other",
            [["", code_span(it.message_id), "", code_span(origin_label(it)), ""] for it in self.strangers],
        )
        since, own = datetime.now(UTC) - timedelta(days=RECENT_DAYS), set(self.fates.values())
        table(
            "state other_sent",
            [
                ["", *map(code_span, (it.message_id, it.operation_id, it.origin)), code_span(it.destination)]
                for it in queue.ledger.attempts()
                if it.at >= since and it not in own and it.event != "intent"
            ],
        )
        table(
            "state other_archived",
            [
                [
                    "",
                    *map(code_span, (it.message.message_id, it.operation_id, origin_label(it.message))),
                    archive_reason(it),
                ]
                for it in queue.archive.having("archived", "removed")
                if it.at >= since and it not in own
            ],
        )
        return "\n".join(lines) + "\n"
