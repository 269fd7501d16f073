"""The `restore` command: puts archived messages back into the DLQ."""

import argparse
from collections import defaultdict

from .archive_file import Archive, Archived
from .broker import Message, NotSentError
from .console import RedriveError, RefusalError
from .records import digest
from .scan import Queue, Scan


def select_archived(archive: Archive, options: argparse.Namespace) -> list[Archived]:
    """Returns the selected messages that are still archived. An interrupted restore is always finished."""
    numbers, ids = set(options.record), set(options.id)
    unknown = (numbers - {it.number for it in archive.records}) | (
        ids - {it.message.message_id for it in archive.records}
    )
    if unknown:
        raise RedriveError("no_such_record", selection=min(map(str, unknown)))
    chosen = archive.having("archived", "removed")
    chosen = [it for it in chosen if options.all or it.number in numbers or it.message.message_id in ids]
    return archive.having("restoring") + chosen


def restore(queue: Queue, options: argparse.Namespace) -> int:
    broker, archive, console = queue.broker, queue.archive, queue.console
    console.say("archive_path", path=archive.path)
    selected = select_archived(archive, options)

    def report(archived: Archived, outcome: str, **values: object) -> None:
        console.say(
            "record",
            number=archived.number,
            operation=archived.name,
            outcome=outcome,
            text=console.text(outcome, **values),
        )

    # Clusters that have a DLQ of the same name share an archive.
    clusters = {None, broker.cluster, options.from_cluster}
    foreign = [it for it in selected if it.cluster not in clusters]
    selected = [it for it in selected if it.cluster in clusters]
    for archived in foreign:
        report(archived, "other_cluster", recorded=archived.cluster, cluster=broker.cluster)
    if not options.execute:
        for archived in selected:
            report(archived, "would_restore", who=archived.who, reason=archived.reason)
        console.say("restore_dry_run", count=len(selected))
        return int(bool(foreign))
    scan = Scan(queue)
    equal: dict[str, list[Message]] = defaultdict(list)
    for match in scan.match([], []):
        equal[broker.content(match.message)].append(match.message)
    counts = {content: len(messages) for content, messages in equal.items()}
    groups = {message.fifo_group for message in scan.remaining} - {None}
    restored = 0
    for archived in selected:
        content = broker.content(archived.message)
        try:
            if archived.event == "restoring" and counts.get(content, 0) > archived.copies:
                newest = max(equal[content], key=lambda it: it.sent_at.timestamp() if it.sent_at else 0)
                sent_id = newest.receipt if broker.has_unique_ids else restore_token(archive, archived)
                archive.record("restored", archived, sent_id=sent_id)
            else:
                send_back(queue, archived, counts.get(content, 0), scan, options)
                counts[content] = counts.get(content, 0) + 1
        except RefusalError as refusal:
            report(archived, refusal.code, **refusal.values)
        else:
            restored += 1
            report(archived, "restored")
            if archived.message.fifo_group in groups:
                console.warn("restored_behind", group=archived.message.fifo_group)
    refused = len(selected) + len(foreign) - restored
    console.say("restore_summary", count=restored, refused=refused)
    return int(refused > 0 or scan.needs_attention)


def restore_token(archive: Archive, archived: Archived) -> str:
    return digest(archive.path.name, archived.number, archived.entry)


def send_back(queue: Queue, archived: Archived, copies: int, scan: Scan, options: argparse.Namespace) -> None:
    """`copies` counts the equal messages in the DLQ, so that a later run can tell whether this one arrived."""
    archive = queue.archive
    # A FIFO queue hides messages behind others, and discards a repeated send by itself.
    may_be_in_flight = archived.event == "restoring" and scan.is_partial and not archived.message.fifo_group
    if archived.event == "archived" or may_be_in_flight:
        raise RefusalError("in_flight")
    if archived.event == "restoring":
        archive.record("removed", archived)
    archive.record("restoring", archived, who=options.who, copies=copies)
    try:
        sent_id = queue.broker.restore(archived.message, restore_token(archive, archived))
    except (NotSentError, RefusalError) as error:
        archive.record("removed", archived)
        raise error if isinstance(error, RefusalError) else RefusalError("restore_failed", detail=error) from None
    archive.record("restored", archived, sent_id=sent_id)
