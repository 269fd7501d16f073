# Generated SQS queues on moto, with their producers and consumers.

import json
import uuid
from dataclasses import dataclass

from hypothesis import strategies as st

from brokers import SqsQueues
from generated.judge import Seen


@dataclass(frozen=True)
class Account:
    sources: int
    is_fifo: bool


accounts = st.builds(Account, sources=st.integers(1, 3))


class SqsWorld:
    RECEIVE, SEND, DELETE = SqsQueues.RECEIVE, SqsQueues.SEND, SqsQueues.DELETE
    is_restricted = False

    def __init__(self, account, port):
        base = SqsQueues(port, account.is_fifo)
        self.port, self.client, self.dlq, self.options, self.is_fifo = (
            port,
            base.client,
            base.dlq,
            base.options,
            account.is_fifo,
        )
        self.queues = [base.add_source() for _ in range(account.sources)]

    def send(self, index, body, group, **request):
        if self.is_fifo:
            request |= {"MessageGroupId": group, "MessageDeduplicationId": uuid.uuid4().hex}
        self.client.send_message(QueueUrl=self.queues[index], MessageBody=body.decode(), **request)

    def receive(self, queue):
        return self.client.receive_message(
            QueueUrl=queue, VisibilityTimeout=3600, MessageSystemAttributeNames=["All"], MessageAttributeNames=["All"]
        ).get("Messages", [None])[0]

    @staticmethod
    def seen(queue, raw):
        return Seen(queue, raw["Body"].encode(), raw["Attributes"].get("MessageGroupId"), raw.get("MessageAttributes"))

    def dead_letter(self, number, event, body):
        """Publishes an event and has it fail. Returns its deliveries."""
        attributes = {
            "tenant": {"DataType": "String.name", "StringValue": "a"},
            "amount": {"DataType": "Number", "StringValue": "1.50"},
            "signature": {"DataType": "Binary", "BinaryValue": b"\0\xff"},
        }
        for index in sorted(event.queues) * event.copies:
            self.send(index, body, event.group, MessageAttributes=attributes)
        deliveries = []
        self.consume(deliveries.append)
        return deliveries

    def add_live_messages(self, index):
        self.send(index, b'{"live": true}', "live")
        return 1

    def consume(self, deliver):
        for index, queue in enumerate(self.queues):
            while raw := self.receive(queue):
                handle = {"QueueUrl": queue, "ReceiptHandle": raw["ReceiptHandle"]}
                if deliver(self.seen(index, raw)):
                    self.client.delete_message(**handle)
                else:
                    # The next receive moves it to the DLQ.
                    self.client.tag_queue(QueueUrl=queue, Tags={"visibility": "ended"})

    def in_dlq(self):
        counts = self.client.get_queue_attributes(QueueUrl=self.dlq, AttributeNames=["All"])["Attributes"]
        return int(counts["ApproximateNumberOfMessages"]) + int(counts["ApproximateNumberOfMessagesNotVisible"])

    def hide_all(self):
        return sum(1 for _ in iter(lambda: self.receive(self.dlq), None))

    def recover(self):
        self.client.tag_queue(QueueUrl=self.dlq, Tags={"visibility": "ended"})

    def source_of(self, raw):
        name = raw["Attributes"].get("DeadLetterQueueSourceArn", "").rpartition(":")[2]
        return next((index for index, url in enumerate(self.queues) if url.endswith(f"/{name}")), None)

    def exported(self, record):
        return json.loads(record["Body"]).get("event"), self.source_of(record)

    def drain_dlq(self):
        left = []
        while raw := self.receive(self.dlq):
            self.client.delete_message(QueueUrl=self.dlq, ReceiptHandle=raw["ReceiptHandle"])
            left.append(self.seen(self.source_of(raw), raw))
        return left

    def doubts(self, step, phase, is_anonymous):
        """A send that is resolved by hand has no new message ID, so any equal message may be its return."""
        return is_anonymous and (step, phase) == ("SEND", "response")
