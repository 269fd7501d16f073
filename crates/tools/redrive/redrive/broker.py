"""What the commands need from a broker."""

import hashlib
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Protocol

from .jobs import Job
from .origin import Origin
from .records import Json

TIMEOUT_SECONDS = 30


class NotSentError(Exception):
    """The message certainly was not enqueued. Any other error in a send is an unknown effect."""


@dataclass(eq=False)
class Message:
    """A message that was received from the DLQ, or read from the archive."""

    message_id: str | None
    body: bytes
    # Tells this copy from its duplicates, as far as the broker can. Stable across receives and a restore.
    fingerprint: str
    # The message as it is exported, and in the broker's own form.
    record: Json
    raw: Any
    # What the broker deletes it by.
    receipt: Any = None
    # Every queue that it names, the likeliest source first.
    queues: tuple[str, ...] = ()
    # The new SQS message ID or the AMQP header that an earlier redrive would have given it.
    lineage: str | None = None
    sent_at: datetime | None = None
    # When the broker dead-lettered it, if the broker records that.
    died_at: datetime | None = None
    job: Job | None = None
    # When the broker deletes it; or, if its arrival was not recorded, how long after that.
    retention: datetime | timedelta | None = None
    fifo_group: str | None = None
    # Whether a later arrival cannot have the same fingerprint.
    is_dated: bool = True
    sha256: str = field(init=False)

    def __post_init__(self) -> None:
        self.sha256 = hashlib.sha256(self.body).hexdigest()


@dataclass(frozen=True)
class LengthLimit:
    """A limit on the DLQ's length."""

    setting: str
    # Whether a full DLQ rejects new messages. Otherwise it drops its oldest.
    is_rejecting: bool
    # Whether what this connection has received fills it.
    is_reached: bool


class Broker(Protocol):
    """A connection to one DLQ. Closing it returns every message that was not deleted."""

    # The same for every spelling of the queue's address.
    identity: str
    cluster: str | None
    # The broker for people, without a password.
    description: str
    # Whether the broker gives each message its own ID.
    has_unique_ids: bool
    # Whether the last `receive` ended while messages kept arriving, so that it may have missed any.
    is_cut_short: bool
    # Identifies this connection, if a send can still arrive while it is open.
    connection_name: str | None

    def check_readable(self) -> None:
        """Raises unless receiving leaves messages in the queue."""

    def activity(self) -> Json:
        """Returns the signs of a work queue: its `consumers`, and the exchange of its dead-letter `route`."""

    def return_time(self, destination: str) -> timedelta | None:
        """Returns how long a failing message stays in a queue with a prompt consumer, if the broker decides that."""

    def lacks_failure_route(self, destination: str, origin: Origin | None) -> bool:
        """Whether the broker is known to move a message that fails there to no queue."""

    def depth(self) -> int:
        """Counts the messages in the DLQ, including those that other clients hold. Call it before `receive`."""

    def receive(self) -> Iterable[Message]:
        """Receives each available message that this connection has not received yet. It ends whatever arrives."""

    def unread(self, depth: int, received: int) -> int:
        """Returns how many messages a read has missed. An arrival makes up for none."""

    def length_limit(self) -> LengthLimit | None: ...

    def await_returns(self) -> bool:
        """Call it after the last send. Returns false if a message that fails from now on may find the DLQ full."""

    def delete(self, message: Message) -> None: ...

    def origin(self, message: Message) -> Origin: ...

    def queue_name(self, address: str | None) -> str | None:
        """Returns the same name for every spelling of a source queue, or None if it cannot be resolved."""

    def destination(self, queue: str) -> str:
        """Returns the address to send to. Raises if the queue is missing or is the DLQ."""

    def source_queues(self) -> list[str]:
        """Lists the queues that dead-letter into the DLQ, if the broker tells."""

    def summarize(self, destination: str, origin: Origin | None) -> Json:
        """Returns a queue's `consumers` and the `route` of a message that fails there, for people."""

    def check_send(self, destination: str, origin: Origin | None, size: int, message: Message | None) -> None:
        """Raises `RefusalError` if a send could lose this message or another. A dry run has no message."""

    def send(self, message: Message, destination: str, redrive_id: str) -> str | None:
        """Sends without retries and waits for the confirmation. Returns the new ID, if any."""

    def check_settled(self, connection_name: str | None) -> None:
        """Raises if an unconfirmed send of that connection can still arrive."""

    def serialize(self, message: Message) -> Json:
        """Returns everything about a message, without loss."""

    def deserialize(self, saved: Json) -> Message: ...

    def content(self, message: Message) -> str:
        """Returns a digest of what `restore` preserves."""

    def restore(self, message: Message, token: str) -> str | None:
        """Puts a message back into the DLQ, and returns the ID that `remember_restored` needs."""

    def remember_restored(self, original: Message, new_id: str | None) -> None:
        """Makes `receive` show a restored message with its original ID, origin and age."""

    def ping(self) -> None:
        """Makes one request that changes nothing."""

    def sleep(self, seconds: float) -> None: ...
