"""The identity rule that the script shares with triage: which earlier sends count for a message."""

from collections import Counter

from .broker import Broker, Message
from .console import RefusalError
from .ledger import CLOCK_SKEW, Attempt, Ledger
from .plan import LABEL_PREFIX, Entry, Planned
from .sqs_origin import request_id


class Identity:
    """An operation is redriven once per budget and source queue, and to several queues only if they are independent."""

    def __init__(self, ledger: Ledger, broker: Broker) -> None:
        self.ledger, self.broker = ledger, broker
        self.labels: Counter[str] = Counter()
        # A send that was resolved by hand has no `sent_id` to follow.
        self.untraceable: dict[str | None, list[Attempt]] = {}
        for attempt in ledger.attempts():
            if broker.has_unique_ids and attempt.sent_id is None:
                self.untraceable.setdefault(attempt.sha256, []).append(attempt)

    def parent(self, message: Message) -> Attempt | None:
        """Returns the send that a message came back from."""
        if attempt := self.ledger.source_of(message):
            return attempt
        for attempt in reversed(self.untraceable.get(message.sha256, [])):
            is_later = message.sent_at is not None and message.sent_at >= attempt.at - CLOCK_SKEW
            if is_later and attempt.fingerprint != message.fingerprint:
                return attempt
        return None

    def operation(self, entry: Planned, message: Message | None) -> str | None:
        """Returns the operation's name in the ledger, or None if the message is an operation that is not in it."""
        if not entry.idempotent_consumer:
            return entry.operation_id
        parent = self.parent(message) if message else None
        return parent.operation_id if parent else None

    def new_operation(self, message: Message) -> str:
        """Names a message that has no operation ID. Identical copies get different names."""
        label = name = LABEL_PREFIX + message.fingerprint[:36]
        while self.ledger.last(name):
            self.labels[label] += 1
            name = f"{label}:{self.labels[label] + 1}"
        return name

    def counts_for(self, attempt: Attempt, *queues: str | None) -> bool:
        """Whether a send concerns one of these queues. A queue that cannot be resolved may be any."""
        sent_to = self.broker.queue_name(attempt.destination)
        names = {self.broker.queue_name(queue) for queue in queues} - {None}
        return sent_to is None or not names or bool(names & {sent_to, self.broker.queue_name(attempt.origin)})

    def check(self, entry: Planned, destination: str | None, message: Message | None) -> None:
        """Raises `RefusalError` if an earlier send forbids this one. A dry run has no message."""
        operation = self.operation(entry, message)
        attempts = self.ledger.by_operation[operation] if operation else []
        # Another plan may have sent this copy, or its parent, under a different operation ID.
        twins = self.ledger.by_fingerprint[message.fingerprint] if message else []
        parent = self.ledger.source_of(message) if message else None
        related = [it for it in (*attempts[-1:], *twins[-1:], parent) if it]
        if any(it.event == "intent" for it in related):
            raise RefusalError("unknown_effect")
        own = [it for it in attempts if self.counts_for(it, entry.source, destination)]
        # A job's retries can rewrite its body. A dry run cannot tell, and leaves that to the run.
        is_rewritten = self.ledger.retried(message) if message else any(it.job for it in own)
        if not is_rewritten and any(it.sha256 not in {None, entry.sha256} for it in own):
            raise RefusalError("conflict")
        if len(own) < len(attempts) and not (entry.independent_queues or entry.idempotent_consumer):
            raise RefusalError("other_queue", queue=next(it.destination for it in attempts if it not in own))
        if twins and not (entry.idempotent_consumer and twins[-1].event == "deleted"):
            raise RefusalError("duplicate")
        if message and own and not self.came_back(message, own[-1]):
            # The ledger has no attributes, which can be all that tells a refund from its capture.
            raise RefusalError("duplicate", wording="duplicate" if self.parent(message) else "possible_copy")
        if (entry.one_per_payload or entry.hold_copies) and not (own or parent):
            self.check_payload(entry, destination)
        redrives = max((it.redrive for it in (*own, parent) if it), default=0)
        if redrives > entry.redrives:
            if message:
                raise RefusalError("stale_plan", redrives=redrives)
            raise RefusalError("duplicate", wording="possible_copy")

    def was_sent_with_other_body(self, entry: Entry) -> bool:
        attempts = self.ledger.by_operation[entry.operation_id] if entry.operation_id else []
        return any(self.counts_for(it, entry.source) and it.sha256 not in {None, entry.sha256} for it in attempts)

    def has_failure_id(self, entry: Planned, message: Message) -> bool:
        return self.broker.has_unique_ids and request_id(message.record) == entry.operation_id

    def check_payload(self, entry: Planned, destination: str | None) -> None:
        """For a message whose ID cannot show duplicates: raises if it may be a copy of an earlier send."""
        equal = [self.ledger.by_body[name] for name in (entry.sha256, entry.payload_sha256) if name]
        equal += [self.ledger.by_content[name] for name in entry.likeness.hashes()] if entry.hold_copies else []
        alike = (it for attempts in equal for it in attempts if entry.likeness.agrees_with(it.likeness))
        if any(self.counts_for(it, entry.source, destination) for it in alike):
            raise RefusalError("duplicate", wording="possible_copy")

    def came_back(self, message: Message, attempt: Attempt) -> bool:
        if parent := self.parent(message):
            return parent is attempt
        # A recurring job has the same ID and body each time. It is no leftover copy if it failed after that send.
        if attempt.event == "deleted" and message.died_at and message.died_at >= attempt.at:
            return True
        # A consumer that sends its failures to the DLQ itself gives them a new ID.
        return message.sent_at is not None and message.sent_at >= attempt.at
