# What can happen to an SQS DLQ during a redrive. Requests trigger it, not the clock.

import json
import time
from contextlib import contextmanager
from dataclasses import dataclass

from sqs_gateway import gateway_to

from brokers import SqsQueues, order

# A run that never ends fails its test here. A pass reads up to ten arrivals for each send.
MAX_RECEIVES = 1000


@dataclass
class Disturbance:
    sqs: SqsQueues
    # A dead letter arrives before every nth receive.
    arrival_period: int | None = None
    # Whether it was first sent long ago, so that its timestamp does not show that it is new.
    is_arrival_old: bool = True
    # The credentials expire after this many sends.
    sends_until_expiry: int | None = None
    # Whether the DLQ's count never falls.
    is_lagging: bool = False
    receives: int = 0
    arrivals: int = 0
    highest_count: int = 0

    def before(self, action, _request):
        if action == "SendMessage" and self.sends_until_expiry is not None:
            self.sends_until_expiry -= 1
        if (self.sends_until_expiry or 0) < 0 or self.receives > MAX_RECEIVES:
            return 400, "ExpiredToken"
        if action == "ReceiveMessage":
            self.receives += 1
            if self.arrival_period and self.receives % self.arrival_period == 0:
                self.arrive()
        return None

    def arrive(self):
        self.arrivals += 1
        name = f"new-{self.arrivals}"
        fifo = {"MessageGroupId": name, "MessageDeduplicationId": name} if self.sqs.dlq.endswith(".fifo") else {}
        self.sqs.seed([order(name, **fifo)])

    def after(self, _action, reply):
        # An arrival is sent straight to the DLQ, which is quicker, and then given the attributes of a dead letter.
        for message in (it for it in reply.get("Messages", []) if "new-" in it["Body"]):
            account = self.sqs.source_id.rpartition(":")[0]
            message["Attributes"]["DeadLetterQueueSourceArn"] = f"{account}:{self.sqs.source.rpartition('/')[2]}"
            if self.is_arrival_old and not self.sqs.dlq.endswith(".fifo"):
                message["Attributes"]["SentTimestamp"] = str(int(time.time() // 3600 - 1) * 3_600_000)
        attributes = reply.get("Attributes", {})
        if self.is_lagging and "-dlq" in attributes.get("QueueArn", ""):
            self.highest_count = max(self.highest_count, in_dlq(self.sqs))
            attributes["ApproximateNumberOfMessages"] = str(self.highest_count)
            attributes["ApproximateNumberOfMessagesNotVisible"] = "0"

    @contextmanager
    def port(self):
        self.receives = 0
        with gateway_to(self.sqs, self.before, self.after) as gateway:
            yield gateway.server_port
        assert self.receives <= MAX_RECEIVES, "A read did not end"


def in_dlq(sqs):
    """With the hidden messages."""
    return sqs.depth(sqs.dlq) + int(sqs.attribute(sqs.dlq, "ApproximateNumberOfMessagesNotVisible"))


def consume(sqs, queue):
    operations = []
    while batch := sqs.client.receive_message(QueueUrl=queue, MaxNumberOfMessages=10).get("Messages"):
        for message in batch:
            sqs.client.delete_message(QueueUrl=queue, ReceiptHandle=message["ReceiptHandle"])
            operations.append(json.loads(message["Body"])["operation_id"])
    return operations


def hide(sqs, count):
    """As another reader does."""
    sqs.client.receive_message(QueueUrl=sqs.dlq, MaxNumberOfMessages=count, VisibilityTimeout=3600)


def end_visibility_timeouts(sqs):
    sqs.client.tag_queue(QueueUrl=sqs.dlq, Tags={"visibility": "ended"})
