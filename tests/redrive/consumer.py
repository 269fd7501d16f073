# A RabbitMQ consumer that records every delivery, and rejects those that it is told to.

import json
import threading
from contextlib import contextmanager

import pika


class Consumer:
    def __init__(self, accepts):
        self.accepts = accepts
        self.delivered, self.processed = [], []

    def handle(self, channel, method, _properties, body):
        fields = json.loads(body)
        self.delivered.append(fields)
        if self.accepts(fields):
            self.processed.append(fields)
            channel.basic_ack(method.delivery_tag)
        else:
            channel.basic_reject(method.delivery_tag, requeue=False)


@contextmanager
def consuming(rabbitmq, accepts=lambda _: True, queue=None):
    """When the block ends, the consumer has handled everything that was sent before."""
    consumer, queue = Consumer(accepts), queue or rabbitmq.source
    connection = pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", rabbitmq.port, heartbeat=0))
    channel = connection.channel()
    channel.basic_consume(queue, consumer.handle)
    thread = threading.Thread(target=channel.start_consuming)
    thread.start()
    try:
        yield consumer
    finally:
        connection.add_callback_threadsafe(channel.stop_consuming)
        thread.join()
        while (delivery := channel.basic_get(queue))[0]:
            consumer.handle(channel, *delivery)
        connection.close()
