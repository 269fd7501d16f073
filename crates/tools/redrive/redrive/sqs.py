"""Amazon SQS, standard or FIFO."""

import argparse
import base64
import json
import re
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from typing import Any
from urllib.parse import urlsplit

from .aws_session import aws_session
from .broker import TIMEOUT_SECONDS, LengthLimit, Message, NotSentError
from .console import Console, RedriveError, RefusalError, listed
from .frameworks import framework_of
from .hidden import HiddenLog
from .ledger import CLOCK_SKEW
from .origin import UNNAMED_KINDS, Origin, only
from .records import Json, digest, rfc3339, to_json
from .sqs_origin import FAILURE_ATTRIBUTES, sqs_origin
from .sqs_read import Batch, SqsRead
from .unkept import no_dlq

RELEASE_ATTEMPTS = 3


def sent_at(record: Json) -> datetime:
    return datetime.fromtimestamp(int(record["Attributes"]["SentTimestamp"]) / 1000, UTC)


def message_count(attributes: Json) -> int:
    return sum(int(attributes.get(f"ApproximateNumberOfMessages{state}", 0)) for state in ("", "NotVisible", "Delayed"))


def broker_time(response: Json) -> datetime:
    """The broker's clock, which its response gives to the second. This machine's supplies the fraction."""
    now = datetime.now(UTC)
    try:
        date = parsedate_to_datetime(response["ResponseMetadata"]["HTTPHeaders"]["date"][:29]).astimezone(UTC)
    except (KeyError, ValueError):
        return now + CLOCK_SKEW
    return now if date <= now < date + timedelta(seconds=1) else date + timedelta(seconds=1)


class Sqs:
    """A connection to one SQS queue."""

    BATCH = 10
    has_unique_ids = True
    connection_name: str | None = None
    is_cut_short = False
    is_receiving = False
    has_unreleased = False

    def __init__(self, options: argparse.Namespace, console: Console, stack: ExitStack) -> None:
        from botocore.config import Config

        self.options, self.console = options, console
        url = urlsplit(options.queue)
        endpoint = options.endpoint_url or (f"{url.scheme}://{url.netloc}" if url.netloc else None)
        region = re.search(r"(?:sqs(?:-fips)?[.:]|//)([a-z]+(?:-[a-z]+)+-\d+)[.:]", options.queue)
        self.session = aws_session(
            options.region or (region[1] if region else None), console.language, console.is_driven
        )

        def client(attempts: int) -> Any:
            config = Config(
                retries={"mode": "standard", "total_max_attempts": attempts},
                connect_timeout=TIMEOUT_SECONDS,
                read_timeout=TIMEOUT_SECONDS,
            )
            return stack.enter_context(closing(self.session.client("sqs", endpoint_url=endpoint, config=config)))

        self.client = client(attempts=3)
        # By default, boto3 repeats a request whose response is lost. That would send twice.
        self.sender = client(attempts=1)
        self.queues: dict[str, Json] = {}
        self.url = self.describe(options.queue)
        # A message that was sent after the first count is no part of it.
        self.counted_at = self.described_at
        self.arrivals = self.latest_count = 0
        self.hidden: HiddenLog | None = None
        self.attributes = self.queues[self.url]
        self.retention_period = timedelta(seconds=int(self.attributes["MessageRetentionPeriod"]))
        self.identity: str = self.attributes["QueueArn"]
        self.cluster: str | None = None
        self.description = f"SQS {self.identity} ({urlsplit(self.client.meta.endpoint_url).hostname})"
        # The latest receipt handle of each message that this connection holds; only that one is valid.
        self.handles: dict[str, str] = {}
        self.seen: set[str] = set()
        self.ids_by_group: dict[str | None, list[str]] = {}
        self.originals: dict[str | None, Json] = {}
        self.sources: list[str] | None = None
        # If Ctrl+C interrupts one release, the other finishes it.
        stack.callback(self.release)
        stack.callback(self.release)

    def describe(self, queue: str) -> str:
        """Returns the URL of a queue, given its URL, ARN or name, and keeps its attributes."""
        arn = re.fullmatch(r"arn:[^:]+:sqs:[^:]+:(\d+):(.+)", queue)
        if arn:
            url = self.client.get_queue_url(QueueName=arn[2], QueueOwnerAWSAccountId=arn[1])["QueueUrl"]
        elif "://" in queue:
            url = queue.rstrip("/")
        else:
            url = self.client.get_queue_url(QueueName=queue)["QueueUrl"]
        response = self.client.get_queue_attributes(QueueUrl=url, AttributeNames=["All"])
        attributes, self.described_at = response["Attributes"], broker_time(response)
        if arn and attributes["QueueArn"] != queue:
            raise RedriveError("wrong_region", queue=queue, found=attributes["QueueArn"])
        self.queues[url] = attributes
        return str(url)

    def check_readable(self) -> None:
        if self.attributes.get("RedrivePolicy"):
            raise RedriveError("redrive_policy", queue=self.identity)

    def activity(self) -> Json:
        # SQS reports no consumers, and `check_readable` refuses a queue with a dead-letter route.
        return {"consumers": 0, "route": None}

    def settings_of(self, destination: str) -> Json | None:
        """Returns None if the queue is gone, or cannot be accessed."""
        from botocore.exceptions import BotoCoreError, ClientError

        try:
            return self.queues.get(destination) or self.queues[self.describe(destination)]
        except (BotoCoreError, ClientError):
            return None

    def lacks_failure_route(self, destination: str, origin: Origin | None) -> bool:
        queue = self.settings_of(destination)
        return queue is not None and not queue.get("RedrivePolicy")

    def return_time(self, destination: str) -> timedelta | None:
        if (queue := self.settings_of(destination)) is None:
            return None
        receives = int(json.loads(queue.get("RedrivePolicy") or "{}").get("maxReceiveCount", 0))
        seconds = receives * int(queue["VisibilityTimeout"]) + int(queue.get("DelaySeconds", 0))
        return timedelta(seconds=seconds) if receives else None

    def depth(self) -> int:
        return message_count(self.attributes)

    def current_depth(self) -> int:
        return message_count(self.client.get_queue_attributes(QueueUrl=self.url, AttributeNames=["All"])["Attributes"])

    def unread(self, depth: int, received: int) -> int:
        return max(0, depth + self.arrivals - received, self.latest_count - received)

    def recount(self) -> int:
        self.latest_count = self.current_depth()
        return self.latest_count

    def receive(self) -> Iterator[Message]:
        read = SqsRead(self.depth(), self.recount)
        yield from self.poll(self.options.wait, read)
        self.is_cut_short = read.is_cut_short

    def poll(self, wait: int, read: SqsRead | None = None) -> Iterator[Message]:
        """Without a whole `read`, it ends at the first empty poll, and may miss messages."""
        is_whole, is_over = read is not None, False
        read = read or SqsRead(self.depth(), self.current_depth)
        while not is_over:
            started, arrivals = time.monotonic(), self.arrivals
            size, new = self.receive_batch(read.wait(wait))
            batch = Batch(size, len(new), self.arrivals - arrivals, time.monotonic() - started)
            is_over = not (size or is_whole) or read.is_over(batch, len(self.seen), self.arrivals)
            yield from new

    def receive_batch(self, wait: int) -> tuple[int, list[Message]]:
        """Returns the size of one batch, and those of its messages that this connection had not seen."""
        if self.hidden:
            self.hidden.note_receive(wait)
        self.is_receiving = True
        batch = self.client.receive_message(
            QueueUrl=self.url,
            MaxNumberOfMessages=self.BATCH,
            MessageSystemAttributeNames=["All"],
            MessageAttributeNames=["All"],
            VisibilityTimeout=self.options.visibility_timeout,
            WaitTimeSeconds=wait,
        ).get("Messages", [])
        self.is_receiving = False
        self.handles.update((raw["MessageId"], raw.pop("ReceiptHandle")) for raw in batch)
        new = []
        for raw in batch:
            if raw["MessageId"] not in self.seen:
                self.seen.add(raw["MessageId"])
                new.append(self.received(to_json(raw)))
                self.arrivals += sent_at(raw) > self.counted_at
                self.ids_by_group.setdefault(new[-1].fifo_group, []).append(raw["MessageId"])
        return len(batch), new

    def received(self, record: Json) -> Message:
        live_id = record["MessageId"]
        ends = sent_at(record) + self.retention_period
        if original := self.originals.get(live_id):
            record |= {"MessageId": original["MessageId"], "Attributes": original["Attributes"]}
        message = self.deserialize(record | {"dlq_lab": {"retention_ends": rfc3339(ends)}})
        message.receipt, message.retention = live_id, ends
        return message

    def serialize(self, message: Message) -> Json:
        return message.record

    def deserialize(self, saved: Json) -> Message:
        message_id, system = saved["MessageId"], saved["Attributes"]
        source = system.get("DeadLetterQueueSourceArn")
        return Message(
            message_id=message_id,
            body=saved["Body"].encode(),
            fingerprint=message_id,
            record=saved,
            raw=None,
            queues=(source,) if source else (),
            lineage=message_id,
            sent_at=sent_at(saved),
            fifo_group=system["MessageGroupId"] if self.identity.endswith(".fifo") else None,
        )

    def length_limit(self) -> LengthLimit | None:
        return None

    def await_returns(self) -> bool:
        return True

    def delete(self, message: Message) -> None:
        self.client.delete_message(QueueUrl=self.url, ReceiptHandle=self.handles[message.receipt])
        del self.handles[message.receipt]

    def origin(self, message: Message) -> Origin:
        framework = framework_of(message.body, message.record.get("MessageAttributes", {}))
        origin = replace(sqs_origin(message.record), framework=framework)
        if origin.kind in ("topic", *UNNAMED_KINDS):
            return replace(origin, suggestion=only(self.source_queues()))
        return origin

    def queue_name(self, address: str | None) -> str | None:
        # A source queue is in the account and region of its DLQ.
        found = re.fullmatch(r"(?:arn:[^:]+:sqs:[^:]+:\d+:|https?://[^?#]+/)([\w.-]+)/?", address or "")
        return found[1] if found else None

    def destination(self, queue: str) -> str:
        url = self.describe(queue)
        if self.queues[url]["QueueArn"] == self.identity:
            raise RedriveError("same_queue", queue=queue)
        return url

    def source_queues(self) -> list[str]:
        from botocore.exceptions import ClientError

        if self.sources is None:
            self.sources = []
            # The permission is optional: SQS names the source of each message that it moved itself.
            with suppress(ClientError):
                self.sources = self.client.list_dead_letter_source_queues(QueueUrl=self.url).get("queueUrls", [])
        return self.sources

    def dlq_of(self, destination: str) -> str | None:
        policy = json.loads(self.queues[destination].get("RedrivePolicy") or "{}")
        return str(policy["deadLetterTargetArn"]) if "deadLetterTargetArn" in policy else None

    def summarize(self, destination: str, origin: Origin | None) -> Json:
        in_flight = self.queues[destination].get("ApproximateNumberOfMessagesNotVisible", "?")
        return {
            "consumers": self.console.text("sqs_consumers", count=in_flight),
            "route": self.queue_name(self.dlq_of(destination)) or self.console.text("no_route"),
        }

    def check_send(self, destination: str, origin: Origin | None, size: int, message: Message | None) -> None:
        is_automatic = origin is not None and origin.kind == "dead_lettered"
        if self.identity.endswith(".fifo") != destination.endswith(".fifo") and is_automatic:
            raise RefusalError("queue_type", queue=destination)
        dlq = self.dlq_of(destination)
        if dlq == self.identity or self.queue_name(dlq) in self.options.returns_to:
            return
        if is_automatic:
            raise RefusalError("no_redrive_policy", queue=destination)
        name = self.queue_name(destination) or destination
        if dlq is None and name not in (self.queue_name(it) or it for it in self.options.accept_no_dlq):
            raise no_dlq(name)
        self.console.warn("check_redrive_policy", queue=destination)

    def check_settled(self, connection_name: str | None) -> None:
        pass

    def request(self, message: Message) -> Json:
        system = message.record["Attributes"]
        request: Json = {"MessageBody": message.record["Body"]}
        for name, attribute in message.record.get("MessageAttributes", {}).items():
            value = {key: attribute[key] for key in ("DataType", "StringValue") if key in attribute}
            if "BinaryValue" in attribute:
                value["BinaryValue"] = base64.b64decode(attribute["BinaryValue"])
            request.setdefault("MessageAttributes", {})[name] = value
        if trace := system.get("AWSTraceHeader"):
            request["MessageSystemAttributes"] = {"AWSTraceHeader": {"DataType": "String", "StringValue": trace}}
        if group := system.get("MessageGroupId"):
            request["MessageGroupId"] = group
        return request

    def send(self, message: Message, destination: str, redrive_id: str) -> str | None:
        request = self.request(message)
        # The consumer does not expect these, and with them a message can exceed the limit of ten attributes.
        for name in FAILURE_ATTRIBUTES.get(sqs_origin(message.record).kind, ()):
            request.get("MessageAttributes", {}).pop(name, None)
        return self.send_request(request, destination, redrive_id)

    def send_request(self, request: Json, destination: str, deduplication_id: str) -> str:
        from botocore import exceptions

        if destination.endswith(".fifo"):
            # For five minutes, SQS confirms and discards a message with a known deduplication ID.
            request["MessageDeduplicationId"] = deduplication_id
        try:
            return str(self.sender.send_message(QueueUrl=destination, **request)["MessageId"])
        except exceptions.ClientError as error:
            if error.response["ResponseMetadata"]["HTTPStatusCode"] in {400, 401, 403, 404, 413, 429}:
                raise NotSentError(error) from error
            raise
        except (
            exceptions.ConnectTimeoutError,
            exceptions.EndpointConnectionError,
            exceptions.ParamValidationError,
            RedriveError,
        ) as error:
            raise NotSentError(error) from error

    def content(self, message: Message) -> str:
        return digest(self.request(message))

    def restore(self, message: Message, token: str) -> str | None:
        return self.send_request(self.request(message), self.url, token)

    def remember_restored(self, original: Message, new_id: str | None) -> None:
        self.originals[new_id] = original.record

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds)
        # A renewal can wait for an MFA code, so it must come before a message's checks, not between them and the send.
        self.session.get_credentials().get_frozen_credentials()

    def ping(self) -> None:
        self.current_depth()

    def release(self, fifo_group: str | None = None) -> None:
        """Makes held messages visible now. If this fails, the visibility timeout does it later."""
        from botocore.exceptions import BotoCoreError, ClientError

        ids = [it for it in (self.ids_by_group[fifo_group] if fifo_group else self.handles) if it in self.handles]
        try:
            for start in range(0, len(ids), self.BATCH):
                self.release_batch(ids[start : start + self.BATCH])
        except (BotoCoreError, ClientError, RedriveError) as error:
            is_denied = "AccessDenied" in str(error) and "ChangeMessageVisibility" in str(error)
            self.note_unreleased("release_denied" if is_denied else "release_failed", error)
            for message_id in ids:
                self.handles.pop(message_id, None)
        # An interrupted receive may have hidden a batch that never arrived here.
        if self.hidden and not (fifo_group or self.is_receiving or self.has_unreleased):
            self.hidden.note_release()

    def release_batch(self, ids: list[str]) -> None:
        """SQS answers 200 although single entries have failed."""
        entries = [
            {"Id": str(at), "ReceiptHandle": self.handles[it], "VisibilityTimeout": 0} for at, it in enumerate(ids)
        ]
        for _ in range(RELEASE_ATTEMPTS):
            reply = self.client.change_message_visibility_batch(QueueUrl=self.url, Entries=entries)
            failed = {it["Id"]: it["Code"] for it in reply.get("Failed", []) if not it["Code"].endswith("NotInflight")}
            if not (entries := [it for it in entries if it["Id"] in failed]):
                break
        else:
            self.note_unreleased("release_failed", listed(failed.values()))
        for message_id in ids:
            del self.handles[message_id]

    def note_unreleased(self, code: str, detail: object) -> None:
        self.has_unreleased = True
        self.console.warn(code, seconds=self.options.visibility_timeout, detail=detail)
