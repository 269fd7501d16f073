# Exports an SQS or RabbitMQ dead-letter queue, and executes a DLQ Lab redrive plan.
#
# /// script
# requires-python = ">=3.11"
# dependencies = ["boto3>=1.35,<2", "pika>=1.5.2,<2"]
# ///
"""Run `uv run redrive.py --help`, or install the dependencies above and use `python`.

This file is the same in every plan. `Redrive.redrive` has the order of steps that makes a crash
safe: check, record the intent, send, record the result, delete.
"""

from __future__ import annotations

import argparse
import base64
import copy
import hashlib
import io
import json
import os
import re
import signal
import sys
import time
import urllib.request
import warnings
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime
from decimal import Decimal
from http.client import HTTPException
from pathlib import Path
from typing import Any, BinaryIO, Literal, Protocol, TypeVar
from urllib.parse import quote, unquote, urlsplit

Json = dict[str, Any]
T = TypeVar("T")

PLAN_HEADER = {"format": "dlq-lab-redrive-plan", "version": 1}
LEDGER_HEADER = {"format": "dlq-lab-redrive-ledger", "version": 1}
TIMEOUT_SECONDS = 30


# Output


class RedriveError(Exception):
    """An error whose code is a key of `TEXT`."""

    def __init__(self, code: str, **values: object) -> None:
        super().__init__(code)
        self.code = code
        self.values = values


class NotSentError(Exception):
    """The message certainly was not enqueued. Any other error in a send is an unknown effect."""


@dataclass(frozen=True)
class Console:
    """Writes to standard error in the operator's language."""

    language: str

    def text(self, code: str, **values: object) -> str:
        english, thai = TEXT[code]
        template = thai if self.language == "th" else english
        return template.format_map({name: printable(value) for name, value in values.items()})

    def say(self, code: str, **values: object) -> None:
        print(self.text(code, **values), file=sys.stderr)

    def warn(self, code: str, **values: object) -> None:
        print(f"redrive.py: {code}: {self.text(code, **values)}", file=sys.stderr)


def printable(value: object) -> str:
    """Escapes control characters, so that a message's text cannot drive the terminal."""
    text = (str(value) or repr(value)) if isinstance(value, Exception) else str(value)
    return "".join(char if char.isprintable() else ascii(char)[1:-1] for char in text)


# JSON


def to_json(value: object) -> Any:
    """Converts the clients' values to JSON as the AWS CLI and the management API show them."""
    if isinstance(value, dict):
        return {to_json(key): to_json(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [to_json(item) for item in value]
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    if isinstance(value, datetime):
        return int(value.replace(tzinfo=value.tzinfo or UTC).timestamp())
    return str(value) if isinstance(value, Decimal) else value


def json_line(value: Json) -> bytes:
    return json.dumps(value, separators=(",", ":")).encode() + b"\n"


def digest(*parts: object) -> str:
    return hashlib.sha256(json.dumps(to_json(parts), sort_keys=True).encode()).hexdigest()


def required(record: object, key: str, kind: type[T]) -> T:
    value = record.get(key) if isinstance(record, dict) else None
    if not isinstance(value, kind) or (isinstance(value, int) and value < 0):
        raise ValueError(key)
    return value


def optional(record: Json, key: str) -> str | None:
    return None if record.get(key) is None else required(record, key, str)


def timestamp(record: Json, key: str) -> datetime:
    value = datetime.fromisoformat(required(record, key, str))
    if value.tzinfo is None:
        raise ValueError(key)
    return value


def check_header(record: object, header: Json) -> None:
    for key, value in header.items():
        if required(record, key, type(value)) != value:
            raise ValueError(key)


# The plan


@dataclass(frozen=True)
class Entry:
    """A message that the plan redrives."""

    number: int
    message_id: str | None
    operation_id: str
    sha256: str
    source: str | None
    deadline: datetime
    redrives: int


class Plan:
    """The part of plan.json that applies to one kind of broker."""

    def __init__(self, path: Path, broker: str) -> None:
        self.entries: list[Entry] = []
        self.unsupported = 0
        # Operation IDs by message number, of all exported messages with one ID and body hash.
        self.copies: dict[tuple[str | None, str | None], dict[int, str | None]] = defaultdict(dict)
        path = path / "plan.json" if path.is_dir() else path
        try:
            self.parse(json.loads(path.read_bytes()), broker)
        except (OSError, ValueError) as error:
            raise RedriveError("bad_plan", path=path, detail=error) from error

    def parse(self, plan: Json, broker: str) -> None:
        check_header(plan, PLAN_HEADER)
        for record in required(plan, "messages", list) + required(plan, "held", list):
            number = required(record, "number", int)
            key = optional(record, "message_id"), optional(record, "sha256")
            self.copies[key][number] = optional(record, "operation_id")
        for record in plan["messages"]:
            if record.get("broker") != broker:
                self.unsupported += 1
                continue
            entry = Entry(
                number=record["number"],
                message_id=optional(record, "message_id"),
                operation_id=required(record, "operation_id", str),
                sha256=required(record, "sha256", str),
                source=optional(record, "source"),
                deadline=timestamp(record, "deadline"),
                redrives=required(record, "redrives", int),
            )
            self.entries.append(entry)


# The ledger


@dataclass
class Attempt:
    """One send, from its intent to its latest event."""

    operation_id: str
    redrive: int
    at: datetime
    fingerprint: str
    copies: int
    event: str = "intent"
    sent_id: str | None = None


def lock(file: BinaryIO) -> None:
    """Takes an exclusive lock, which the operating system releases when the process ends."""
    if sys.platform == "win32":
        import msvcrt

        msvcrt.locking(file.fileno(), msvcrt.LK_NBLCK, 1)
    else:
        import fcntl

        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)


def sync_file(file: BinaryIO) -> None:
    file.flush()
    os.fsync(file.fileno())
    if sys.platform == "darwin":
        import fcntl

        # fsync stops at the drive's cache on macOS. Network volumes lack this call.
        with suppress(OSError):
            fcntl.fcntl(file, fcntl.F_FULLFSYNC)


def sync_directory(path: Path) -> None:
    if sys.platform != "win32":
        descriptor = os.open(path, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


class Ledger:
    """A queue's write-ahead log of sends, locked until `stack` closes."""

    def __init__(self, directory: Path, broker: Broker, stack: ExitStack) -> None:
        self.queue = broker.identity
        self.cluster = broker.cluster
        # Failed attempts are removed from both: they had no effect.
        self.by_operation: dict[str, list[Attempt]] = defaultdict(list)
        self.by_fingerprint: dict[str, Attempt] = {}
        name = re.sub(r"[^A-Za-z0-9_-]", "_", self.queue.rpartition(":")[2])[:80]
        self.path = directory / f"{name}-{digest(self.queue)[:16]}.jsonl"
        created = [path for path in (directory, *directory.parents) if not path.exists()]
        directory.mkdir(mode=0o700, parents=True, exist_ok=True)
        lock_file = stack.enter_context(self.path.with_suffix(".lock").open("ab"))
        try:
            lock(lock_file)
        except (BlockingIOError, PermissionError) as error:
            raise RedriveError("locked", queue=self.queue) from error
        self.load()
        self.file = stack.enter_context(self.path.open("ab"))
        if self.file.tell() == 0:
            self.append({**LEDGER_HEADER, "queue": self.queue, "cluster": self.cluster})
        for path in (self.path, *created):
            sync_directory(path.parent)

    def load(self) -> None:
        """Replays the file, then repairs a last line that a crash interrupted.

        Dropping that line is safe. Nothing is sent until its intent is on disk, and an intent
        whose result is dropped becomes an unknown effect.
        """
        data = self.path.read_bytes() if self.path.exists() else b""
        lines = data.splitlines()
        torn = b""
        is_unterminated = bool(data) and not data.endswith((b"\n", b"\r"))
        if is_unterminated:
            try:
                json.loads(lines[-1])
            except ValueError:
                torn = lines.pop()
        for number, line in enumerate(lines, 1):
            try:
                if number == 1:
                    header = json.loads(line)
                    check_header(header, {**LEDGER_HEADER, "queue": self.queue})
                    self.cluster = optional(header, "cluster")
                elif line.strip():
                    self.apply(json.loads(line))
            except ValueError as error:
                raise RedriveError("bad_ledger", path=self.path, line=number, detail=error) from error
        if torn:
            os.truncate(self.path, len(data) - len(torn))
        elif is_unterminated:
            with self.path.open("ab") as file:
                file.write(b"\n")

    def apply(self, record: Json) -> None:
        event = required(record, "event", str)
        operation_id = required(record, "operation_id", str)
        redrive = required(record, "redrive", int)
        last = self.last(operation_id)
        if event == "intent":
            fingerprint = required(record, "fingerprint", str)
            copies = required(record, "copies", int)
            attempt = Attempt(operation_id, redrive, timestamp(record, "at"), fingerprint, copies)
            self.by_operation[operation_id].append(attempt)
            self.by_fingerprint[fingerprint] = attempt
        elif last is None or last.redrive != redrive:
            raise ValueError("redrive")
        elif (last.event, event) == ("intent", "failed"):
            self.by_operation[operation_id].pop()
            self.by_fingerprint.pop(last.fingerprint, None)
        elif (last.event, event) in {("intent", "sent"), ("sent", "deleted")}:
            last.event = event
            last.sent_id = optional(record, "sent_id") or last.sent_id
        else:
            raise ValueError("event")

    def last(self, operation_id: str) -> Attempt | None:
        attempts = self.by_operation.get(operation_id)
        return attempts[-1] if attempts else None

    def unresolved(self) -> list[Attempt]:
        return [attempt for attempt in self.by_fingerprint.values() if attempt.event == "intent"]

    def record(
        self,
        event: Literal["intent", "sent", "failed", "deleted"],
        operation_id: str,
        redrive: int,
        **details: object,
    ) -> None:
        at = datetime.now(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")
        record = {"event": event, "operation_id": operation_id, "redrive": redrive, "at": at, **details}
        self.apply(record)
        self.append(record)

    def append(self, record: Json) -> None:
        self.file.write(json_line(record))
        sync_file(self.file)


# Brokers


@dataclass
class Message:
    """A message that was received from the DLQ."""

    message_id: str | None
    body: bytes
    # Tells this copy from its duplicates, as far as the broker can. Stable across receives.
    fingerprint: str
    # The message as it is exported, and as the client returned it.
    record: Json
    raw: Any
    # How many messages in the DLQ have this fingerprint.
    copies: int = 1
    fifo_group: str | None = None
    sha256: str = field(init=False)

    def __post_init__(self) -> None:
        self.sha256 = hashlib.sha256(self.body).hexdigest()


# A live message, its entry if it has one, and the code of a reason to doubt that match.
Match = tuple[Message, Entry | None, str | None]


class Broker(Protocol):
    """A connection to one DLQ. Closing it returns every message that was not deleted."""

    # The same for every spelling of the queue's address.
    identity: str
    cluster: str | None
    depth: int

    def check_readable(self) -> None:
        """Raises unless receiving leaves messages in the queue."""

    def receive(self) -> Iterable[Message]:
        """Receives each available message once."""

    def match(self, plan: Plan, ledger: Ledger) -> Iterator[Match]:
        """Receives the queue and yields every message. A message may repeat, with its entry."""

    def is_original(self, message: Message, attempt: Attempt) -> bool:
        """Whether a message with the attempt's fingerprint is the undeleted copy that was sent."""

    def came_back(self, message: Message, attempt: Attempt) -> bool:
        """Whether the message was dead-lettered again after this attempt."""

    def destination(self, queue: str) -> str:
        """Returns the address to send to. Raises if the queue is missing or is the DLQ."""

    def send(self, message: Message, destination: str, redrive_id: str) -> str | None:
        """Sends without retries and waits for the confirmation. Returns the new ID, if any."""

    def delete(self, message: Message) -> None: ...

    def sleep(self, seconds: float) -> None: ...


class Sqs:
    """An Amazon SQS queue, standard or FIFO."""

    BATCH = 10

    def __init__(self, options: argparse.Namespace, stack: ExitStack) -> None:
        import boto3
        from botocore.config import Config

        self.options = options
        url = urlsplit(options.queue)
        endpoint = options.endpoint_url or (f"{url.scheme}://{url.netloc}" if url.netloc else None)
        region = re.search(r"(?:sqs(?:-fips)?[.:]|//)([a-z]+(?:-[a-z]+)+-\d+)[.:]", options.queue)
        session = boto3.Session(region_name=options.region or (region[1] if region else None))

        def client(attempts: int) -> Any:
            config = Config(
                retries={"mode": "standard", "total_max_attempts": attempts},
                connect_timeout=TIMEOUT_SECONDS,
                read_timeout=TIMEOUT_SECONDS,
            )
            return session.client("sqs", endpoint_url=endpoint, config=config)

        self.client = client(attempts=3)
        # By default, boto3 repeats a request whose response is lost. That would send twice.
        self.sender = client(attempts=1)
        self.url, self.attributes = self.describe(options.queue)
        self.identity: str = self.attributes["QueueArn"]
        self.cluster: str | None = None
        self.depth = sum(
            int(self.attributes.get(f"ApproximateNumberOfMessages{state}", 0))
            for state in ("", "NotVisible", "Delayed")
        )
        self.handles: dict[str | None, str] = {}
        stack.callback(self.release)

    def describe(self, queue: str) -> tuple[str, Json]:
        """Returns the URL and attributes of a queue, given its URL, ARN or name."""
        arn = re.fullmatch(r"arn:[^:]+:sqs:[^:]+:(\d+):(.+)", queue)
        if arn:
            url = self.client.get_queue_url(QueueName=arn[2], QueueOwnerAWSAccountId=arn[1])["QueueUrl"]
        elif "://" in queue:
            url = queue.rstrip("/")
        else:
            url = self.client.get_queue_url(QueueName=queue)["QueueUrl"]
        attributes = self.client.get_queue_attributes(QueueUrl=url, AttributeNames=["All"])["Attributes"]
        if arn and attributes["QueueArn"] != queue:
            raise RedriveError("wrong_region", queue=queue, found=attributes["QueueArn"])
        return url, attributes

    def check_readable(self) -> None:
        if self.attributes.get("RedrivePolicy"):
            raise RedriveError("redrive_policy", queue=self.identity)

    def receive(self) -> Iterator[Message]:
        seen: set[str] = set()
        repeats = 0
        # Held messages reappear after their visibility timeout, so the queue may never look empty.
        while repeats <= 2 * len(seen):
            batch = self.client.receive_message(
                QueueUrl=self.url,
                MaxNumberOfMessages=self.BATCH,
                MessageSystemAttributeNames=["All"],
                MessageAttributeNames=["All"],
                VisibilityTimeout=self.options.visibility_timeout,
                WaitTimeSeconds=self.options.wait,
            ).get("Messages")
            if not batch:
                return
            # Only a message's latest receipt handle is valid.
            self.handles.update((raw["MessageId"], raw.pop("ReceiptHandle")) for raw in batch)
            for raw in batch:
                message_id = raw["MessageId"]
                if message_id in seen:
                    repeats += 1
                    continue
                seen.add(message_id)
                repeats = 0
                group = raw["Attributes"]["MessageGroupId"] if self.identity.endswith(".fifo") else None
                yield Message(message_id, raw["Body"].encode(), message_id, to_json(raw), raw, fifo_group=group)

    def match(self, plan: Plan, ledger: Ledger) -> Iterator[Match]:
        entries = {entry.message_id: entry for entry in plan.entries}
        return ((message, entries.get(message.message_id), None) for message in self.receive())

    def is_original(self, message: Message, attempt: Attempt) -> bool:
        # Message IDs are unique. Even a recorded delete may have had a stale receipt handle.
        return True

    def came_back(self, message: Message, attempt: Attempt) -> bool:
        sent = int(message.raw["Attributes"]["SentTimestamp"]) / 1000
        return message.message_id == attempt.sent_id or sent >= attempt.at.timestamp()

    def destination(self, queue: str) -> str:
        url, attributes = self.describe(queue)
        if attributes["QueueArn"] == self.identity:
            raise RedriveError("same_queue", queue=queue)
        return url

    def send(self, message: Message, destination: str, redrive_id: str) -> str | None:
        from botocore import exceptions

        system = message.raw["Attributes"]
        request = {"QueueUrl": destination, "MessageBody": message.raw["Body"]}
        if attributes := message.raw.get("MessageAttributes"):
            request["MessageAttributes"] = {
                name: {key: value[key] for key in ("DataType", "StringValue", "BinaryValue") if key in value}
                for name, value in attributes.items()
            }
        if trace := system.get("AWSTraceHeader"):
            request["MessageSystemAttributes"] = {"AWSTraceHeader": {"DataType": "String", "StringValue": trace}}
        if group := system.get("MessageGroupId"):
            request["MessageGroupId"] = group
        if destination.endswith(".fifo"):
            # For five minutes, SQS confirms and discards a message with a known deduplication ID.
            request["MessageDeduplicationId"] = redrive_id
        try:
            return str(self.sender.send_message(**request)["MessageId"])
        except exceptions.ClientError as error:
            if error.response["ResponseMetadata"]["HTTPStatusCode"] in {400, 401, 403, 404, 413, 429}:
                raise NotSentError(error) from error
            raise
        except (
            exceptions.ConnectTimeoutError,
            exceptions.EndpointConnectionError,
            exceptions.ParamValidationError,
        ) as error:
            raise NotSentError(error) from error

    def delete(self, message: Message) -> None:
        self.client.delete_message(QueueUrl=self.url, ReceiptHandle=self.handles[message.message_id])
        del self.handles[message.message_id]

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def release(self) -> None:
        """Makes held messages visible now. If this fails, the visibility timeout does it later."""
        from botocore.exceptions import BotoCoreError, ClientError

        entries = [
            {"Id": str(index), "ReceiptHandle": handle, "VisibilityTimeout": 0}
            for index, handle in enumerate(self.handles.values())
        ]
        with suppress(BotoCoreError, ClientError):
            for start in range(0, len(entries), self.BATCH):
                batch = entries[start : start + self.BATCH]
                self.client.change_message_visibility_batch(QueueUrl=self.url, Entries=batch)


def delivery_limit(queue: Json, version: str) -> int | Literal["unlimited", "unknown"]:
    """Returns the effective delivery limit of a queue that the management API describes."""
    if queue.get("type") == "classic":
        return "unlimited"
    policy = queue.get("effective_policy_definition")
    if queue.get("type") != "quorum" or policy is None:
        return "unknown"
    configured = [dict(queue.get("arguments", {})).get("x-delivery-limit"), dict(policy).get("delivery-limit")]
    reported = queue.get("delivery_limit")
    limits = [limit for limit in (reported, *configured) if isinstance(limit, int)]
    if version.startswith("3."):
        # RabbitMQ 3 has no default limit, and treats a negative one as 0.
        return max(min(limits), 0) if limits else "unlimited"
    # The reported limit is a statistic that lags behind the configuration, so both must agree.
    if finite := [limit for limit in limits if limit >= 0]:
        return min(finite)
    return "unlimited" if reported == "unlimited" or isinstance(reported, int) else "unknown"


def scalars(value: object) -> set[str]:
    """Returns every scalar in a JSON value, as text."""
    if isinstance(value, dict):
        value = list(value.values())
    if isinstance(value, list):
        return {scalar for item in value for scalar in scalars(item)}
    return {str(value)}


class RabbitMq:
    """A RabbitMQ classic or quorum queue."""

    # Headers that change with each receive, and headers that describe the dead-lettering.
    COUNTERS = ("x-delivery-count", "x-acquired-count")
    DEATH = re.compile(r"x-death|x-(first|last)-death-.*|x-exception-.*|rbs2-(error-details|delivery-count)")

    def __init__(self, options: argparse.Namespace, stack: ExitStack) -> None:
        import pika

        amqp_url = options.amqp_url or os.environ.get("DLQ_LAB_AMQP_URL", "")
        url = urlsplit(amqp_url)
        self.management = urlsplit(options.management_url or "")
        if url.scheme not in {"amqp", "amqps"} or not url.hostname:
            raise RedriveError("amqp_url")
        parameters = pika.URLParameters(amqp_url)
        parameters.blocked_connection_timeout = TIMEOUT_SECONDS
        self.user = unquote(url.username or "guest")
        login = self.management if self.management.username else url
        self.login = unquote(f"{login.username or 'guest'}:{login.password or 'guest'}")
        self.queue: str = options.queue
        self.vhost = parameters.virtual_host
        # Its replacement is only needed for pika 2, which the dependency range excludes.
        with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
            self.connection = pika.BlockingConnection(parameters)
        stack.callback(self.close)
        self.channel = self.connection.channel()
        self.publisher: pika.adapters.blocking_connection.BlockingChannel | None = None
        declared = self.channel.queue_declare(self.queue, passive=True).method
        self.depth = int(declared.message_count or 0)
        # No host is part of the identity: a cluster has many addresses, and its name can change.
        self.identity = f"rabbitmq:{quote(self.vhost, safe='')}:{quote(self.queue, safe='')}"
        server = self.connection._impl.server_properties or {}  # pika has no public accessor.
        self.cluster: str | None = server.get("cluster_name")
        self.version = str(server.get("version"))

    def close(self) -> None:
        from pika.exceptions import AMQPError

        # However the connection ends, the broker requeues what was not acknowledged.
        with suppress(AMQPError):
            self.connection.close()

    def api(self, *path: str) -> Json:
        if self.management.scheme not in {"http", "https"}:
            raise RedriveError("management_url")
        host = self.management.netloc.rpartition("@")[2]
        root = f"{self.management.scheme}://{host}{self.management.path.rstrip('/').removesuffix('/api')}"
        request = urllib.request.Request("/".join([root, "api", *(quote(part, safe="") for part in path)]))
        request.add_unredirected_header("Authorization", f"Basic {base64.b64encode(self.login.encode()).decode()}")
        try:
            with urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS) as response:
                return dict(json.load(response))
        except (OSError, HTTPException, TypeError, ValueError) as error:
            raise RedriveError("limit_unknown", queue=self.queue, detail=error) from error

    def check_readable(self) -> None:
        cluster = self.api("overview").get("cluster_name")
        if cluster != self.cluster:
            raise RedriveError("wrong_cluster", amqp=self.cluster, management=cluster)
        queue = self.api("queues", self.vhost, self.queue)
        limit = delivery_limit(queue, self.version)
        if limit == "unknown":
            raise RedriveError("limit_unknown", queue=self.queue, detail=f"type={queue.get('type')}")
        if limit != "unlimited":
            raise RedriveError("delivery_limit", queue=self.queue, limit=limit)

    def receive(self) -> list[Message]:
        messages = []
        while True:
            method, properties, body = self.channel.basic_get(self.queue)
            if method is None or properties is None:
                break
            messages.append(self.message(method, properties, body or b""))
        copies = Counter(message.fingerprint for message in messages)
        for message in messages:
            message.copies = copies[message.fingerprint]
        return messages

    def message(self, method: Any, properties: Any, body: bytes) -> Message:
        shown = to_json({name: value for name, value in vars(properties).items() if value is not None})
        try:
            payload, encoding = body.decode(), "string"
        except UnicodeDecodeError:
            payload, encoding = to_json(body), "base64"
        record = {
            "exchange": to_json(method.exchange),
            "routing_key": to_json(method.routing_key),
            "redelivered": method.redelivered,
            "properties": shown,
            "payload": payload,
            "payload_bytes": len(body),
            "payload_encoding": encoding,
        }
        stable = {name: value for name, value in shown.get("headers", {}).items() if name not in self.COUNTERS}
        fingerprint = digest(body, method.exchange, method.routing_key, {**shown, "headers": stable})
        return Message(shown.get("message_id") or None, body, fingerprint, record, (method, properties))

    @staticmethod
    def headers(message: Message) -> Json:
        return dict(message.record["properties"].get("headers", {}))

    def deaths(self, message: Message) -> list[Json]:
        deaths = self.headers(message).get("x-death")
        return [death for death in deaths if isinstance(death, dict)] if isinstance(deaths, list) else []

    def is_broker_header(self, name: object) -> bool:
        return name in self.COUNTERS or bool(self.DEATH.fullmatch(str(name)))

    def labels(self, message: Message) -> set[str]:
        """Returns the values outside the body that could be an operation ID."""
        headers = [value for name, value in self.headers(message).items() if not self.is_broker_header(name)]
        return scalars([message.message_id, message.record["properties"].get("correlation_id"), headers])

    def match(self, plan: Plan, ledger: Ledger) -> Iterator[Match]:
        messages = self.receive()
        by_content = defaultdict(list)
        for message in messages:
            by_content[message.message_id, message.sha256].append(message)
        by_id = {message.message_id: message for message in messages if message.message_id}
        # Interrupted deletes come first, and do not depend on which copy an entry selects.
        yield from ((message, None, None) for message in messages)
        for entry in plan.entries:
            key = entry.message_id, entry.sha256
            if candidates := by_content[key]:
                selected = self.select(entry, candidates, plan.copies[key], ledger.last(entry.operation_id))
                yield (selected, entry, None) if selected else (candidates[0], entry, "ambiguous")
            elif entry.message_id in by_id:
                yield by_id[entry.message_id], entry, "body_changed"

    def select(
        self, entry: Entry, candidates: list[Message], exported: dict[int, str | None], last: Attempt | None
    ) -> Message | None:
        """Picks the entry's message from those with its ID and body, or none if that is a guess.

        The producer sets `message_id`, so it can be missing, or shared by different operations.
        """
        others = set(exported.values()) - {entry.operation_id}
        spellings = entry.operation_id, json.dumps(entry.operation_id)[1:-1]
        is_in_body = any(spelling.encode() in candidates[0].body for spelling in spellings)
        if labelled := [it for it in candidates if entry.operation_id in self.labels(it)]:
            candidates = [it for it in labelled if not others & self.labels(it)]
        elif others or not (entry.message_id or is_in_body):
            return None
        numbers = sorted(number for number, operation in exported.items() if operation == entry.operation_id)
        if len(candidates) == len(numbers):
            # All are copies of one operation. Prefer the one at the exported position.
            candidates = [candidates[numbers.index(entry.number)], *candidates]
        if entry.source:
            # A fanout can dead-letter equal messages from different queues.
            candidates = [it for it in candidates if not self.deaths(it) or entry.source in scalars(self.headers(it))]
        returned = [it for it in candidates if last and self.came_back(it, last)]
        return next(iter(returned or candidates), None)

    def is_original(self, message: Message, attempt: Attempt) -> bool:
        # Copies with one fingerprint are equal in every property and in their time of death. If
        # none is missing, the acknowledgement was lost. Without a time, one could be a new arrival.
        return attempt.event == "sent" and message.copies == attempt.copies and bool(self.deaths(message))

    def came_back(self, message: Message, attempt: Attempt) -> bool:
        expected = derive_redrive_id(self.identity, attempt.fingerprint, attempt.redrive)
        return self.headers(message).get("x-dlq-lab-redrive-id") == expected

    def destination(self, queue: str) -> str:
        if queue == self.queue:
            raise RedriveError("same_queue", queue=queue)
        with self.connection.channel() as channel:
            channel.queue_declare(queue, passive=True)
        return queue

    def outgoing_properties(self, message: Message, destination: str, redrive_id: str) -> Any:
        method, original = message.raw
        properties = copy.copy(original)
        headers = {name: value for name, value in (original.headers or {}).items() if not self.is_broker_header(name)}
        deaths = self.deaths(message)
        death = next((it for it in deaths if it.get("queue") == destination), deaths[-1] if deaths else {})
        keys = death.get("routing-keys") or [headers.get("x-original-routingKey", method.routing_key)]
        exchange = death.get("exchange", headers.get("x-original-exchange", method.exchange))
        headers.setdefault("x-dlq-lab-routing-key", keys[0])
        headers.setdefault("x-dlq-lab-exchange", exchange)
        headers["x-dlq-lab-redrive-id"] = redrive_id
        # These would route further copies, expire the message, or make the broker refuse it.
        for name in ("CC", "BCC"):
            if name in headers:
                headers[f"x-dlq-lab-{name.lower()}"] = headers.pop(name)
        if properties.expiration is not None:
            headers["x-dlq-lab-expiration"], properties.expiration = properties.expiration, None
        if properties.user_id not in {None, self.user}:
            headers["x-dlq-lab-user-id"], properties.user_id = properties.user_id, None
        properties.headers = headers
        return properties

    def send(self, message: Message, destination: str, redrive_id: str) -> str | None:
        from pika.exceptions import AMQPError, ChannelClosedByBroker, UnroutableError

        try:
            properties = self.outgoing_properties(message, destination, redrive_id)
            properties.encode()
            # A refused publish closes its channel, which must not be the one that holds the DLQ.
            if self.publisher is None or not self.publisher.is_open:
                self.publisher = self.connection.channel()
                self.publisher.confirm_delivery()
        except AMQPError as error:
            raise NotSentError(printable(error)) from error
        try:
            # The broker also confirms a message that reaches no queue; `mandatory` returns it first.
            # A nack is left as an unknown effect, because a failing queue may have stored the message.
            self.publisher.basic_publish("", destination, message.body, properties, mandatory=True)
        except UnroutableError as error:
            raise NotSentError("NO_ROUTE") from error
        except ChannelClosedByBroker as error:
            if error.reply_code in {403, 404, 406}:
                raise NotSentError(error.reply_text) from error
            raise
        return None

    def delete(self, message: Message) -> None:
        method, _ = message.raw
        self.channel.basic_ack(method.delivery_tag)
        # An acknowledgement has no reply. This round trip shows that the broker has read it.
        self.channel.queue_declare(self.queue, passive=True)

    def sleep(self, seconds: float) -> None:
        self.connection.sleep(seconds)  # Keeps heartbeats going.


# Commands


def derive_redrive_id(queue: str, fingerprint: str, redrive: int) -> str:
    """Differs for each redrive of a message, and is the same for each attempt at one redrive."""
    return digest(queue, fingerprint, redrive)


@dataclass
class Redrive:
    """One run of a plan."""

    plan: Plan
    broker: Broker
    ledger: Ledger
    options: argparse.Namespace
    console: Console
    outcomes: dict[Entry, str] = field(default_factory=dict)
    destinations: dict[str | None, str] = field(default_factory=dict)
    sends: int = 0
    next_send: float = 0
    needs_attention: bool = False

    def run(self) -> int:
        if self.plan.unsupported:
            self.warn("unsupported", count=self.plan.unsupported)
        for entry in self.plan.entries:
            if reason := self.check(entry):
                self.report(entry, reason)
            elif entry.source not in self.destinations:
                self.destinations[entry.source] = self.find_destination(entry)
        try:
            if not self.options.execute:
                self.preview()
            elif self.plan.entries:
                self.execute()
        finally:
            self.summarize()
        return int(self.needs_attention)

    def check(self, entry: Entry) -> str | None:
        """Returns the reason not to send, as far as it is known without the live message."""
        last = self.ledger.last(entry.operation_id)
        if last and last.event == "intent":
            return "unknown_effect"
        if last and last.redrive > entry.redrives:
            return "already_sent"
        return "expired" if datetime.now(UTC) >= entry.deadline else None

    def check_live(self, entry: Entry, message: Message) -> str | None:
        if message.sha256 != entry.sha256:
            return "body_changed"
        # Another plan may have sent this copy under a different operation ID.
        if attempt := self.ledger.by_fingerprint.get(message.fingerprint):
            return "unknown_effect" if attempt.event == "intent" else "already_sent"
        last = self.ledger.last(entry.operation_id)
        return "duplicate" if last and not self.broker.came_back(message, last) else None

    def find_destination(self, entry: Entry) -> str:
        queue = entry.source or self.options.to
        if not queue:
            raise RedriveError("no_source", number=entry.number)
        try:
            destination = self.broker.destination(queue)
            if self.options.to and self.broker.destination(self.options.to) != destination:
                raise RedriveError("other_source", number=entry.number, queue=queue)
        except RedriveError:
            raise
        except Exception as error:
            raise RedriveError("bad_source", queue=queue, detail=error) from error
        return destination

    def pending(self) -> list[Entry]:
        return [entry for entry in self.plan.entries if entry not in self.outcomes]

    def preview(self) -> None:
        for entry in self.pending()[: self.options.max]:
            self.report(entry, "would_send", queue=self.destinations[entry.source])

    def execute(self) -> None:
        operations = {entry.operation_id for entry in self.plan.entries}
        earlier = {
            fingerprint: attempt
            for fingerprint, attempt in self.ledger.by_fingerprint.items()
            if attempt.event != "intent" and attempt.operation_id in operations
        }
        blockers: dict[str, str | None] = {}
        received = 0
        for message, entry, doubt in self.broker.match(self.plan, self.ledger):
            group = message.fifo_group
            received += 1
            is_sent = message.fingerprint in earlier
            if is_sent:
                self.finish_delete(message, earlier.pop(message.fingerprint))
            if entry and entry not in self.outcomes:
                if doubt:
                    self.report(entry, doubt)
                elif group in blockers:
                    self.report(entry, "blocked", blocker=blockers[group])
                else:
                    self.redrive(entry, message)
                    is_sent = is_sent or self.outcomes[entry] == "sent"
                if self.sends == self.options.max or self.outcomes[entry] == "unconfirmed":
                    return
            if group and not is_sent and group not in blockers:
                blockers[group] = message.message_id
                self.console.warn("blocks_group", blocker=message.message_id, group=group)
        for entry in self.pending():
            self.report(entry, "not_found")
        for attempt in earlier.values():
            if attempt.event == "sent" and received < self.broker.depth:
                self.warn("delete_pending", operation=attempt.operation_id)

    def redrive(self, entry: Entry, message: Message) -> None:
        # Wait first, so that the deadline cannot pass between the check and the send.
        self.broker.sleep(max(0, self.next_send - time.monotonic()))
        if reason := self.check(entry) or self.check_live(entry, message):
            self.report(entry, reason)
            return
        self.next_send = time.monotonic() + 1 / self.options.rate
        self.sends += 1
        operation, redrive = entry.operation_id, entry.redrives + 1
        destination = self.destinations[entry.source]
        redrive_id = derive_redrive_id(self.broker.identity, message.fingerprint, redrive)
        self.ledger.record(
            "intent",
            operation,
            redrive,
            message_id=message.message_id,
            sha256=message.sha256,
            fingerprint=message.fingerprint,
            copies=message.copies,
            destination=destination,
        )
        try:
            sent_id = self.broker.send(message, destination, redrive_id)
        except NotSentError as error:
            self.ledger.record("failed", operation, redrive, error=str(error))
            self.report(entry, "send_failed", detail=error)
        except Exception as error:
            self.report(entry, "unconfirmed", detail=error)
        else:
            self.ledger.record("sent", operation, redrive, sent_id=sent_id)
            self.report(entry, "sent", queue=destination)
            self.delete(message, self.ledger.by_fingerprint[message.fingerprint])

    def finish_delete(self, message: Message, attempt: Attempt) -> None:
        """Deletes a message that an earlier run sent, unless it could be a held duplicate."""
        if self.broker.is_original(message, attempt):
            self.delete(message, attempt)
            self.console.say("cleaned_up", operation=attempt.operation_id)
        elif message.copies >= attempt.copies:
            self.warn("left_behind", operation=attempt.operation_id)

    def delete(self, message: Message, attempt: Attempt) -> None:
        try:
            self.broker.delete(message)
        except Exception as error:
            raise RedriveError("delete_failed", operation=attempt.operation_id, detail=error) from error
        if attempt.event == "sent" and attempt is self.ledger.last(attempt.operation_id):
            self.ledger.record("deleted", attempt.operation_id, attempt.redrive)

    def report(self, entry: Entry, outcome: str, **values: object) -> None:
        self.outcomes[entry] = outcome
        if outcome != "already_sent":
            self.console.say(
                "progress",
                done=len(self.outcomes),
                total=len(self.plan.entries),
                number=entry.number,
                operation=entry.operation_id,
                outcome=outcome,
                text=self.console.text(outcome, **values),
            )

    def warn(self, code: str, **values: object) -> None:
        self.needs_attention = True
        self.console.warn(code, **values)

    def summarize(self) -> None:
        for attempt in self.ledger.unresolved():
            self.warn("unresolved", operation=attempt.operation_id, at=attempt.at.isoformat(timespec="seconds"))
        counts = Counter(self.outcomes.values())
        sent, earlier = counts["sent"] + counts["would_send"], counts["already_sent"]
        held = counts.total() - sent - earlier
        self.needs_attention |= held > 0
        code = "summary" if self.options.execute else "dry_run"
        self.console.say(code, sent=sent, earlier=earlier, held=held, remaining=len(self.pending()))


def export(broker: Broker, output: Path | None, console: Console) -> int:
    if output and output.exists():
        raise RedriveError("output_exists", path=output)
    lines = []
    for message in broker.receive():
        lines.append(json_line(message.record))
        if len(lines) % 1000 == 0:
            console.say("exporting", count=len(lines), depth=broker.depth)
    if output:
        output.touch(mode=0o600, exist_ok=False)
        with output.open("wb") as file:
            file.writelines(lines)
    else:
        sys.stdout.buffer.writelines(lines)
        sys.stdout.buffer.flush()
    console.say("exported", count=len(lines))
    if len(lines) < broker.depth:
        console.warn("incomplete", count=len(lines), depth=broker.depth)
        return 1
    return 0


def resolve(ledger: Ledger, options: argparse.Namespace, console: Console) -> int:
    attempt = ledger.last(options.operation)
    if attempt is None or attempt.event != "intent":
        raise RedriveError("nothing_to_resolve", operation=options.operation)
    ledger.record(
        "sent" if options.sent else "failed",
        attempt.operation_id,
        attempt.redrive,
        resolved_by=options.who,
        source=options.source,
    )
    console.say("resolved_sent" if options.sent else "resolved_not_sent", operation=options.operation)
    return 0


# The command line


def argument_parser(console: Console) -> argparse.ArgumentParser:
    def between(kind: Callable[[str], float], low: float, high: float) -> Callable[[str], float]:
        def number(text: str) -> float:
            with suppress(ValueError):
                if low <= (value := kind(text)) <= high:
                    return value
            raise argparse.ArgumentTypeError(console.text("range", low=low, high=high))

        return number

    def add(target: argparse._ActionsContainer, name: str, **settings: Any) -> None:
        target.add_argument(name, help=console.text(f"help {name}"), **settings)

    parser = argparse.ArgumentParser(prog="redrive.py", description=console.text("help"), allow_abbrev=False)
    add(parser, "--lang", choices=["en", "th"])
    commands = parser.add_subparsers(dest="command", required=True)

    def command(name: str) -> argparse.ArgumentParser:
        text = console.text(f"help {name}")
        subparser = commands.add_parser(name, help=text, description=text, allow_abbrev=False)
        add(subparser, "--queue", required=True)
        add(subparser, "--state-dir", type=Path, metavar="DIR", default=os.environ.get("DLQ_LAB_STATE_DIR") or None)
        add(subparser, "--lang", choices=["en", "th"])
        sqs = subparser.add_argument_group("SQS")
        add(sqs, "--endpoint-url", metavar="URL")
        add(sqs, "--region")
        add(sqs, "--visibility-timeout", type=between(int, 1, 43200), default=300, metavar="SECONDS")
        add(sqs, "--wait", type=between(int, 0, 20), default=5, metavar="SECONDS")
        rabbitmq = subparser.add_argument_group("RabbitMQ")
        add(rabbitmq, "--amqp-url", metavar="URL")
        add(rabbitmq, "--management-url", metavar="URL")
        return subparser

    add(command("export"), "--output", type=Path, metavar="FILE")
    run = command("run")
    add(run, "plan", type=Path, nargs="?", default=Path(__file__).parent)
    add(run, "--execute", action="store_true")
    add(run, "--rate", type=between(float, 0.01, 10_000), default=10)
    add(run, "--max", type=between(int, 1, 1_000_000_000), metavar="COUNT")
    add(run, "--to", metavar="QUEUE")
    resolver = command("resolve")
    add(resolver, "operation")
    result = resolver.add_mutually_exclusive_group(required=True)
    add(result, "--sent", action="store_true")
    add(result, "--not-sent", action="store_true")
    add(resolver, "--who", required=True, metavar="NAME")
    add(resolver, "--source", metavar="TEXT")
    return parser


def dispatch(options: argparse.Namespace, console: Console) -> int:
    is_rabbitmq = options.amqp_url is not None or options.management_url is not None
    plan = Plan(options.plan, "rabbitmq" if is_rabbitmq else "sqs") if options.command == "run" else None
    if plan and plan.unsupported and not plan.entries:
        raise RedriveError("unsupported", count=plan.unsupported)
    directory = options.state_dir or Path.home() / ".dlq-lab" / "ledgers"
    # The connection closes first, so held messages are back in the queue when the lock is released.
    with ExitStack() as files, ExitStack() as connection:
        broker: Broker = RabbitMq(options, connection) if is_rabbitmq else Sqs(options, connection)
        ledger = Ledger(directory.expanduser().absolute(), broker, files)
        console.say("ledger", path=ledger.path)
        if ledger.cluster != broker.cluster:
            console.warn("shared_ledger", recorded=ledger.cluster, cluster=broker.cluster)
        if options.command == "resolve":
            return resolve(ledger, options, console)
        broker.check_readable()
        if plan:
            return Redrive(plan, broker, ledger, options, console).run()
        return export(broker, options.output, console)


def main() -> int:
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(encoding="utf-8", errors="backslashreplace")
    language = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    language.add_argument("--lang", default="en")
    console = Console(language.parse_known_args()[0].lang)
    options = argument_parser(console).parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        return dispatch(options, console)
    except KeyboardInterrupt:
        console.warn("interrupted")
        return 130
    except RedriveError as error:
        console.warn(error.code, **error.values)
    except ModuleNotFoundError as error:
        console.warn("dependency", name=error.name)
    except Exception as error:
        console.warn("stopped", kind=type(error).__name__, detail=error)
    return 2


# Text, in English and Thai

TEXT: dict[str, tuple[str, str]] = {
    "ledger": ("Ledger: {path}", "ไฟล์ ledger: {path}"),
    "progress": (
        "[{done}/{total}] message {number} ({operation}) {outcome}: {text}",
        "[{done}/{total}] ข้อความที่ {number} ({operation}) {outcome}: {text}",
    ),
    "sent": ("to {queue}", "ส่งไปยัง {queue} แล้ว"),
    "would_send": ("to {queue}", "จะส่งไปยัง {queue}"),
    "summary": (
        "Sent: {sent}. Sent earlier: {earlier}. Held: {held}. Remaining: {remaining}.",
        "ส่งแล้ว: {sent} ส่งไปก่อนหน้านี้: {earlier} พักไว้: {held} คงเหลือ: {remaining}",
    ),
    "dry_run": (
        "Would send: {sent}. Sent earlier: {earlier}. Held: {held}. Remaining: {remaining}. This dry run received "
        "and sent nothing. Add --execute to redrive.",
        "จะส่ง: {sent} ส่งไปก่อนหน้านี้: {earlier} พักไว้: {held} คงเหลือ: {remaining} นี่คือ dry run "
        "จึงไม่ได้รับหรือส่งข้อความใด เพิ่ม --execute เพื่อ redrive จริง",
    ),
    "expired": (
        "The plan's deadline has passed. Export and triage the queue again.",
        "เลยกำหนดเวลาของแผนแล้ว ให้ export และคัดแยกข้อความใหม่",
    ),
    "body_changed": (
        "The live body differs from the plan. Export and triage the queue again.",
        "body ในคิวไม่ตรงกับแผน ให้ export และคัดแยกข้อความใหม่",
    ),
    "ambiguous": (
        "No message with this body can be tied to this operation and source queue. Export and triage again, or "
        "redrive it manually.",
        "ระบุไม่ได้ว่าข้อความใดที่มี body นี้เป็นของ operation และคิวต้นทางนี้ ให้ export และคัดแยกใหม่ หรือ redrive ด้วยตนเอง",
    ),
    "duplicate": (
        "Another copy of this operation was redriven. This copy stays in the DLQ.",
        "สำเนาอื่นของ operation นี้ถูก redrive ไปแล้ว สำเนานี้จะอยู่ใน DLQ ต่อไป",
    ),
    "not_found": (
        "Not received: it is gone, in flight, or behind a held FIFO message. Check --queue. After a crash on SQS, "
        "wait for the visibility timeout and run again.",
        "ไม่พบข้อความ อาจถูกลบแล้ว อยู่ในสถานะ in flight หรือติดอยู่หลังข้อความ FIFO ที่พักไว้ ให้ตรวจ --queue "
        "หากเพิ่ง crash บน SQS ให้รอจนพ้น visibility timeout แล้วรันอีกครั้ง",
    ),
    "blocked": (
        "It is behind held message {blocker} in its FIFO group.",
        "ติดอยู่หลังข้อความ {blocker} ที่พักไว้ใน FIFO group เดียวกัน",
    ),
    "blocks_group": (
        "Held message {blocker} blocks FIFO group {group}. Redrive or remove it to reach any later messages in "
        "that group.",
        "ข้อความ {blocker} ที่พักไว้ขวาง FIFO group {group} ต้อง redrive หรือนำออกก่อน จึงจะส่งข้อความถัดไปใน group ได้",
    ),
    "send_failed": (
        "Not sent ({detail}). It stays in the DLQ. Fix the cause and run again.",
        "ส่งไม่สำเร็จ ({detail}) ข้อความยังอยู่ใน DLQ ให้แก้สาเหตุแล้วรันอีกครั้ง",
    ),
    "unconfirmed": (
        "The send was not confirmed ({detail}), so the run stops here.",
        "การส่งไม่ได้รับการยืนยัน ({detail}) จึงหยุดการทำงาน",
    ),
    "unknown_effect": ("An earlier send has no recorded result.", "การส่งครั้งก่อนไม่มีผลบันทึกไว้"),
    "unresolved": (
        "Operation {operation} may have been sent at {at}. Check the source queue and the consumer's log, then "
        "run: redrive.py resolve OPERATION --sent (or --not-sent) --who NAME, with the same queue options.",
        "operation {operation} อาจถูกส่งไปแล้วเมื่อ {at} ให้ตรวจคิวต้นทางและ log ของ consumer แล้วรัน redrive.py "
        "resolve OPERATION --sent (หรือ --not-sent) --who NAME พร้อมตัวเลือกคิวชุดเดิม",
    ),
    "resolved_sent": (
        "Recorded {operation} as sent. Run the plan again to delete it from the DLQ.",
        "บันทึกว่า {operation} ส่งแล้ว รันแผนอีกครั้งเพื่อลบออกจาก DLQ",
    ),
    "resolved_not_sent": (
        "Recorded {operation} as not sent. Run the plan again to send it.",
        "บันทึกว่า {operation} ยังไม่ได้ส่ง รันแผนอีกครั้งเพื่อส่ง",
    ),
    "nothing_to_resolve": (
        "Operation {operation} has no unresolved send. A dry run lists those that do.",
        "operation {operation} ไม่มีการส่งที่รอยืนยันผล ใช้ dry run เพื่อดูรายการที่รออยู่",
    ),
    "cleaned_up": (
        "Deleted {operation} from the DLQ. An earlier run sent it.",
        "ลบ {operation} ออกจาก DLQ แล้ว ข้อความนี้ถูกส่งในการรันครั้งก่อน",
    ),
    "left_behind": (
        "Operation {operation} was sent, but its copy in the DLQ could be a duplicate, so it was not deleted. "
        "Review it and remove it manually.",
        "operation {operation} ส่งแล้ว แต่สำเนาใน DLQ อาจเป็นข้อความซ้ำอีกฉบับ จึงไม่ได้ลบ ให้ตรวจสอบแล้วลบด้วยตนเอง",
    ),
    "delete_pending": (
        "Operation {operation} was sent but may still be in the DLQ, in flight. Run again after the visibility "
        "timeout to delete it.",
        "operation {operation} ส่งแล้ว แต่อาจยัง in flight อยู่ใน DLQ ให้รันอีกครั้งหลังพ้น visibility timeout เพื่อลบ",
    ),
    "delete_failed": (
        "Operation {operation} was sent but not deleted from the DLQ ({detail}). Run again to delete it; it will "
        "not be resent.",
        "operation {operation} ส่งแล้ว แต่ลบออกจาก DLQ ไม่สำเร็จ ({detail}) รันอีกครั้งเพื่อลบ โดยจะไม่ส่งซ้ำ",
    ),
    "exporting": ("Received {count} of about {depth} messages.", "รับแล้ว {count} จากประมาณ {depth} ข้อความ"),
    "exported": ("Messages exported: {count}. They stay in the queue.", "export แล้ว {count} ข้อความ ทุกข้อความยังอยู่ในคิว"),
    "incomplete": (
        "Only {count} of about {depth} messages were available. Stop other consumers and wait for in-flight "
        "messages. A FIFO queue returns at most 10 per group: redrive those, then export again.",
        "รับได้เพียง {count} จากประมาณ {depth} ข้อความ ให้หยุด consumer อื่นและรอข้อความที่ยัง in flight ส่วนคิว "
        "FIFO อ่านได้ไม่เกิน 10 ข้อความต่อ group ให้ redrive ชุดนี้ก่อนแล้ว export อีกครั้ง",
    ),
    "output_exists": ("{path} already exists. Choose another --output.", "มีไฟล์ {path} อยู่แล้ว ให้ระบุ --output เป็นชื่ออื่น"),
    "bad_plan": (
        "Cannot read {path} as a version 1 plan ({detail}). Create it with dlq-lab triage --plan, and use the "
        "redrive.py in that folder.",
        "อ่าน {path} เป็นแผนเวอร์ชัน 1 ไม่ได้ ({detail}) ให้สร้างด้วย dlq-lab triage --plan แล้วใช้ redrive.py ในโฟลเดอร์นั้น",
    ),
    "bad_ledger": (
        "Cannot read line {line} of {path} as this queue's version 1 ledger ({detail}). Restore the line, or use "
        "the redrive.py that wrote it. Deleting the ledger would allow second sends.",
        "อ่านบรรทัด {line} ของ {path} เป็น ledger เวอร์ชัน 1 ของคิวนี้ไม่ได้ ({detail}) ให้กู้คืนบรรทัดนั้น "
        "หรือใช้ redrive.py รุ่นที่เขียนไฟล์นี้ การลบ ledger อาจทำให้ส่งซ้ำ",
    ),
    "locked": (
        "Another redrive.py is using {queue}. Wait for it to finish.",
        "มี redrive.py อีก process กำลังใช้ {queue} ให้รอจนเสร็จก่อน",
    ),
    "shared_ledger": (
        "This ledger was created for {recorded}, and this broker is {cluster}. Its entries still apply. If these "
        "are separate clusters, give each its own --state-dir.",
        "ledger นี้สร้างไว้สำหรับ {recorded} แต่ broker นี้คือ {cluster} รายการเดิมยังมีผล หากเป็นคนละ cluster ให้แยก --state-dir",
    ),
    "unsupported": (
        "Planned messages that cannot be sent through this broker: {count}. For RabbitMQ, pass --amqp-url and "
        "--management-url. For other systems, use the commands in the plan.",
        "มี {count} ข้อความในแผนที่ส่งผ่าน broker นี้ไม่ได้ สำหรับ RabbitMQ ให้ระบุ --amqp-url และ "
        "--management-url ส่วนระบบอื่นให้ใช้คำสั่งในแผน",
    ),
    "no_source": (
        "The export does not name the source queue of message {number}. Pass it with --to.",
        "ไฟล์ export ไม่ได้ระบุคิวต้นทางของข้อความที่ {number} ให้ระบุด้วย --to",
    ),
    "other_source": (
        "Message {number} came from {queue}, but --to names another queue. Remove --to, or make one plan per "
        "source queue.",
        "ข้อความที่ {number} มาจาก {queue} แต่ --to ระบุคิวอื่น ให้เอา --to ออก หรือแยกแผนตามคิวต้นทาง",
    ),
    "bad_source": (
        "Cannot access source queue {queue} ({detail}). Check its name, --to and your permissions.",
        "เข้าถึงคิวต้นทาง {queue} ไม่ได้ ({detail}) ให้ตรวจชื่อคิว ค่า --to และสิทธิ์",
    ),
    "same_queue": (
        "{queue} is both the DLQ and the destination. --queue must name the DLQ.",
        "{queue} เป็นทั้ง DLQ และปลายทาง ค่า --queue ต้องเป็น DLQ",
    ),
    "wrong_region": (
        "Expected {queue} but found {found}. Check --queue and --region.",
        "ต้องการ {queue} แต่พบ {found} ให้ตรวจ --queue และ --region",
    ),
    "redrive_policy": (
        "{queue} has its own redrive policy, so reading could move its messages to another queue. Check that "
        "--queue names the DLQ; if so, remove that policy first.",
        "{queue} มี redrive policy ของตัวเอง การอ่านจึงอาจย้ายข้อความไปคิวอื่น ให้ตรวจว่า --queue เป็น DLQ หากใช่ "
        "ให้เอา policy นั้นออกก่อน",
    ),
    "amqp_url": (
        "Set --amqp-url or DLQ_LAB_AMQP_URL to amqps://USER:PASSWORD@HOST/VHOST. Write the virtual host / as %2F.",
        "ตั้ง --amqp-url หรือ DLQ_LAB_AMQP_URL เป็น amqps://USER:PASSWORD@HOST/VHOST โดยเขียน virtual host / เป็น %2F",
    ),
    "management_url": (
        "The delivery limit must be checked before reading. Pass --management-url, such as https://HOST:15671.",
        "ต้องตรวจ delivery limit ก่อนอ่านคิว ให้ระบุ --management-url เช่น https://HOST:15671",
    ),
    "wrong_cluster": (
        "The AMQP URL reaches {amqp}, but --management-url reaches {management}. Point both at the same node.",
        "AMQP URL ชี้ไปที่ {amqp} แต่ --management-url ชี้ไปที่ {management} ให้ชี้ทั้งสองไปที่ node เดียวกัน",
    ),
    "delivery_limit": (
        "{queue} has a delivery limit of {limit}, so reading could delete messages. Nothing was read. On RabbitMQ "
        "4, set delivery-limit to -1 in the queue's policy and any operator policy; on RabbitMQ 3, remove it. If "
        "the limit is a queue argument, shovel the messages to a classic queue and use that.",
        "{queue} มี delivery limit เท่ากับ {limit} การอ่านอาจทำให้ข้อความถูกลบ จึงยังไม่ได้อ่าน บน RabbitMQ 4 "
        "ให้ตั้ง delivery-limit เป็น -1 ทั้งใน policy และ operator policy ของคิว บน RabbitMQ 3 ให้เอาค่านี้ออก "
        "หากค่านี้เป็น argument ของคิว ให้ใช้ shovel ย้ายข้อความไป classic queue แล้วใช้คิวนั้นแทน",
    ),
    "limit_unknown": (
        "The delivery limit of {queue} is unknown ({detail}), so nothing was read. Check --management-url and the "
        "user's management tag. The queue must be classic, or quorum with management statistics enabled; those "
        "take a few seconds to appear.",
        "ไม่ทราบ delivery limit ของ {queue} ({detail}) จึงยังไม่ได้อ่าน ให้ตรวจ --management-url และ tag "
        "management ของผู้ใช้ คิวต้องเป็น classic หรือ quorum ที่เปิด management statistics "
        "ซึ่งอาจต้องรอสักครู่จึงจะมีข้อมูล",
    ),
    "dependency": (
        "{name} is not installed. Use uv run redrive.py, or pip install boto3 'pika>=1.5.2,<2'.",
        "ยังไม่ได้ติดตั้ง {name} ให้ใช้ uv run redrive.py หรือ pip install boto3 'pika>=1.5.2,<2'",
    ),
    "interrupted": ("Run the same command again to resume.", "รันคำสั่งเดิมอีกครั้งเพื่อทำต่อ"),
    "stopped": (
        "{kind}: {detail}. Check the queue options, credentials and file paths. It is safe to run again.",
        "{kind}: {detail} ให้ตรวจตัวเลือกคิว credentials และ path ของไฟล์ แล้วรันซ้ำได้อย่างปลอดภัย",
    ),
    "range": ("expected a number from {low} to {high}", "ต้องเป็นตัวเลขตั้งแต่ {low} ถึง {high}"),
    "help": (
        "Export an SQS or RabbitMQ dead-letter queue, and execute a redrive plan.",
        "export dead-letter queue ของ SQS หรือ RabbitMQ และ redrive ตามแผน",
    ),
    "help export": (
        "Save the messages with all attributes; they stay in the queue",
        "บันทึกข้อความพร้อม attribute ทั้งหมด โดยข้อความยังอยู่ในคิว",
    ),
    "help run": ("Preview a plan, or redrive it with --execute", "ดูผลของแผนล่วงหน้า หรือ redrive จริงด้วย --execute"),
    "help resolve": ("Record the result of a send whose effect is unknown", "บันทึกผลของการส่งที่ยังไม่ทราบผล"),
    "help plan": ("The plan's folder (default: this script's folder)", "โฟลเดอร์ของแผน (ค่าเริ่มต้น: โฟลเดอร์ของสคริปต์นี้)"),
    "help operation": ("The operation ID", "operation ID ที่จะบันทึกผล"),
    "help --lang": ("Output language", "ภาษาที่แสดง"),
    "help --queue": (
        "The DLQ: an SQS URL, ARN or name, or a RabbitMQ queue name",
        "DLQ ระบุเป็น URL, ARN หรือชื่อคิว SQS หรือชื่อคิว RabbitMQ",
    ),
    "help --state-dir": (
        "Folder for ledgers and locks (default: DLQ_LAB_STATE_DIR or ~/.dlq-lab/ledgers)",
        "โฟลเดอร์เก็บ ledger และ lock (ค่าเริ่มต้น: DLQ_LAB_STATE_DIR หรือ ~/.dlq-lab/ledgers)",
    ),
    "help --endpoint-url": ("The endpoint (default: the queue URL's host)", "endpoint (ค่าเริ่มต้น: host ใน URL ของคิว)"),
    "help --region": (
        "The region (default: from --queue or the AWS profile)",
        "region (ค่าเริ่มต้น: จาก --queue หรือ AWS profile)",
    ),
    "help --visibility-timeout": (
        "Visibility timeout of received messages (default: 300)",
        "visibility timeout ของข้อความที่รับมา (ค่าเริ่มต้น: 300)",
    ),
    "help --wait": (
        "Long polling time; 0 can miss messages (default: 5)",
        "เวลา long polling ค่า 0 อาจทำให้ได้ข้อความไม่ครบ (ค่าเริ่มต้น: 5)",
    ),
    "help --amqp-url": (
        "amqps://USER:PASSWORD@HOST/VHOST (default: DLQ_LAB_AMQP_URL)",
        "amqps://USER:PASSWORD@HOST/VHOST (ค่าเริ่มต้น: DLQ_LAB_AMQP_URL)",
    ),
    "help --management-url": (
        "The management API, for checking the delivery limit",
        "management API สำหรับตรวจ delivery limit",
    ),
    "help --output": ("A new file to write (default: standard output)", "ไฟล์ใหม่ที่จะเขียน (ค่าเริ่มต้น: standard output)"),
    "help --execute": (
        "Send and delete messages; without it, nothing is received",
        "ส่งและลบข้อความจริง หากไม่ระบุจะไม่รับข้อความใด",
    ),
    "help --rate": ("Maximum sends per second (default: 10)", "จำนวนการส่งสูงสุดต่อวินาที (ค่าเริ่มต้น: 10)"),
    "help --max": ("Stop after this many sends", "หยุดเมื่อส่งครบจำนวนนี้"),
    "help --to": ("The source queue, if the export does not name it", "คิวต้นทาง กรณีที่ไฟล์ export ไม่ได้ระบุ"),
    "help --sent": ("The message reached the source queue", "ข้อความไปถึงคิวต้นทางแล้ว"),
    "help --not-sent": ("The message did not reach the source queue", "ข้อความไปไม่ถึงคิวต้นทาง"),
    "help --who": ("Who checked", "ผู้ตรวจสอบ"),
    "help --source": ("The evidence: a ticket or log query", "หลักฐาน เช่น ticket หรือ query ของ log"),
}

if __name__ == "__main__":
    sys.exit(main())
