# Runs moto's server with what SQS documents for a move to the DLQ, and a way to end visibility timeouts.

import time
from unittest.mock import patch

from moto.server import main
from moto.sqs.models import SQSBackend
from moto.sqs.responses import SQSResponse

receive, respond = SQSBackend.receive_message, SQSResponse.receive_message
sources = {}


def receive_and_mark_moved(backend, name, *arguments):
    queue = backend.get_queue(name)
    before = list(queue._messages) if queue.dead_letter_queue else []
    received = receive(backend, name, *arguments)
    for message in (it for it in before if it not in queue._messages):
        sources[message.id] = queue.queue_arn
        if queue.fifo_queue:
            message.deduplication_id, message.sent_timestamp = message.id, int(time.time() * 1000)
    return received


def respond_with_source(response):
    answer = respond(response)
    for message in answer.result.get("Messages", []):
        if message["MessageId"] in sources and "Attributes" in message:
            message["Attributes"]["DeadLetterQueueSourceArn"] = sources[message["MessageId"]]
    return answer


def end_visibility_timeouts(backend, name, _tags):
    queue = backend.get_queue(name)
    for message in queue._messages:
        message.visible_at = 0
    queue.pending_messages.clear()


with (
    patch.object(SQSBackend, "receive_message", receive_and_mark_moved),
    patch.object(SQSResponse, "receive_message", respond_with_source),
    patch.object(SQSBackend, "tag_queue", end_visibility_timeouts),
    # This check scans the queue for every received message, and no test message lives long enough to expire.
    patch.object(SQSBackend, "is_message_valid_based_on_retention_period", return_value=True),
):
    main()
