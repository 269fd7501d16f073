"""Pairs live messages with a plan's entries where the broker gives no unique ID."""

import json
from collections import defaultdict
from dataclasses import dataclass

from .broker import Message
from .ledger import Ledger
from .plan import LABEL_PREFIX, Entry, Planned


@dataclass
class Match:
    """A live message, and its entry if it has one."""

    message: Message
    entry: Entry | None = None
    # The code of a reason to leave it alone.
    doubt: str | None = None
    # The entries that it could equally be, if the copies of an operation differ outside the body.
    rivals: tuple[Entry, ...] = ()


def operation_of(entry: Entry) -> str | None:
    return None if (entry.operation_id or "").startswith(LABEL_PREFIX) else entry.operation_id


def copy_key(entry: Entry) -> tuple[str | None, ...]:
    """Entries with the same key cannot be told apart."""
    if entry.fingerprint:
        return (entry.fingerprint,)
    return entry.message_id, entry.sha256, operation_of(entry), entry.source


def scalars(value: object) -> set[str]:
    """Returns every scalar in a JSON value, as text."""
    if isinstance(value, dict):
        value = list(value.values())
    if isinstance(value, list):
        return {scalar for item in value for scalar in scalars(item)}
    return {str(value)}


def labels(message: Message) -> set[str]:
    """Returns the values outside the body that could be an operation ID."""
    properties = message.record["properties"]
    headers = [
        value for name, value in properties.get("headers", {}).items() if not name.endswith(("-death", "-count"))
    ]
    return scalars([message.message_id, properties.get("correlation_id"), headers])


class Matcher:
    """Matches by fingerprint. An export that the script did not write has none, so it is matched by content."""

    def __init__(self, messages: list[Message], entries: list[Entry], ledger: Ledger) -> None:
        self.ledger = ledger
        self.keys = {entry.key for entry in entries}
        self.matches = {message: Match(message) for message in messages}
        self.by_fingerprint: dict[str, list[Message]] = defaultdict(list)
        self.by_content: dict[tuple[str | None, str | None], list[Message]] = defaultdict(list)
        self.operations: dict[tuple[str | None, str | None], set[str | None]] = defaultdict(set)
        for message in messages:
            self.by_fingerprint[message.fingerprint].append(message)
            self.by_content[message.message_id, message.sha256].append(message)
        for entry in entries:
            self.operations[entry.message_id, entry.sha256].add(operation_of(entry))

    def match(self, entries: list[Entry]) -> list[Match]:
        """Returns every message in queue order. No message gets two entries, and no entry two messages."""
        groups = defaultdict(list)
        for entry in entries:
            groups[copy_key(entry)].append(entry)
        doubtful = []
        for group in groups.values():
            candidates = self.candidates(group)
            if candidates is None:
                doubtful += group
            else:
                self.assign(group, candidates)
        for entry in doubtful:
            for message in self.unclaimed(self.by_content[entry.message_id, entry.sha256])[:1]:
                self.matches[message] = Match(message, entry, "ambiguous")
        exported = set(self.operations)
        edited = {it.message_id: it for it in self.matches if (it.message_id, it.sha256) not in exported}
        matched = {match.entry for match in self.matches.values()}
        for entry in entries:
            if entry.message_id and not entry.fingerprint and entry not in matched and entry.message_id in edited:
                message = edited.pop(entry.message_id)
                self.matches[message] = Match(message, entry, "body_changed")
        return list(self.matches.values())

    def unclaimed(self, messages: list[Message]) -> list[Message]:
        return [message for message in messages if self.matches[message].entry is None]

    def candidates(self, group: list[Entry]) -> list[Message] | None:
        """Returns the messages that can be these entries, or None if that would be a guess."""
        entry = group[0]
        if entry.fingerprint:
            return self.by_fingerprint[entry.fingerprint]
        key = entry.message_id, entry.sha256
        found = self.unclaimed(self.by_content[key])
        if entry.source:
            # A fanout can dead-letter equal messages from different queues.
            found = [it for it in found if not it.queues or entry.source in it.queues]
        if redrives := [it.redrives for it in group if isinstance(it, Planned)]:
            found = [it for it in found if self.redrives(it) <= redrives[0]]
        operation = operation_of(entry)
        # The producer sets `message_id`, so it can be missing, or shared by different operations.
        others = self.operations[key] - {operation}
        if operation is None or not found:
            is_mixed = len({it.cause for it in group}) > 1 or len(found) > len(group)
            return None if found and (others or (is_mixed and differ(found))) else found
        if labelled := [it for it in found if operation in labels(it)]:
            return [it for it in labelled if not others & labels(it)] or None
        is_in_body = any(it.encode() in found[0].body for it in (operation, json.dumps(operation)[1:-1]))
        return found if not others and (entry.message_id or is_in_body) else None

    def redrives(self, message: Message) -> int:
        parent = self.ledger.source_of(message)
        return parent.redrive if parent else 0

    def assign(self, group: list[Entry], candidates: list[Message]) -> None:
        # A missing copy is a planned one only if another plan sent it.
        sent = min(max(0, len(group) - len(candidates)), self.sent_by_other_plans(group[0]))
        present = sorted(group, key=lambda it: not isinstance(it, Planned))[sent:][: len(candidates)]
        if any(self.redrives(it) for it in candidates):
            candidates = sorted(candidates, key=self.redrives, reverse=True)
        else:
            present.sort(key=lambda it: it.number)
        is_exact = not differ(candidates)
        rivals = () if is_exact else tuple(group)
        for entry, message in zip(present, candidates, strict=False):
            # Any copy will do for a redrive, but a held one may be confused with a later arrival.
            is_guess = not is_exact and len(candidates) > len(group) and not isinstance(entry, Planned)
            doubt = "body_changed" if entry.sha256 not in {None, message.sha256} else "ambiguous" if is_guess else None
            self.matches[message] = Match(message, entry, doubt, rivals)

    def sent_by_other_plans(self, entry: Entry) -> int:
        attempts = (
            self.ledger.by_fingerprint[entry.fingerprint] if entry.fingerprint else self.ledger.by_body[entry.sha256]
        )
        return sum(it.message_id == entry.message_id and it.entry not in self.keys for it in attempts)


def differ(messages: list[Message]) -> bool:
    return len({message.fingerprint for message in messages}) > 1
