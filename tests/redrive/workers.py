# Real Celery and Dramatiq applications, whose task retries once and then publishes a follow-up with its headers.
#
# As a script, this runs the worker of a `Service` that is given as JSON.

import json
import sys
import threading
from contextlib import contextmanager
from dataclasses import asdict, dataclass
from pathlib import Path

from forked import Forked


@dataclass
class Service:
    framework: str
    url: str
    queue: str
    # Celery's exchange. Without one, Celery publishes through the default exchange.
    topic: str | None
    retries: bool
    follow_up_queue: str | None
    log: str
    # A file without which Dramatiq's task fails, after one retry.
    needs: str | None = None

    def record(self, operation):
        with Path(self.log).open("a") as log:
            print(operation, file=log)

    def processed(self):
        return Path(self.log).read_text().split() if Path(self.log).exists() else []

    def celery(self):
        from celery import Celery
        from kombu import Exchange, Queue

        app = Celery(self.queue, broker=self.url.removesuffix("%2F") + "/", set_as_current=False)
        route = {"exchange": Exchange(self.topic, "topic"), "routing_key": "invoice.created"} if self.topic else {}
        app.conf.update(
            # The test declares the queues, with their dead-letter routes.
            task_queues=[Queue(self.queue, no_declare=True, **route)],
            task_default_queue=self.queue,
            task_acks_late=True,
            worker_enable_remote_control=False,
        )

        @app.task(name="invoice", bind=True, shared=False)
        def invoice(task, operation):
            if self.retries and task.request.retries == 0:
                raise task.retry(countdown=0)
            if self.follow_up_queue:
                with app.producer_pool.acquire(block=True) as producer:
                    body = {"operation_id": f"after-{operation}"}
                    producer.publish(body, exchange="", routing_key=self.follow_up_queue, headers=task.request.headers)
            self.record(operation)

        return app, invoice

    def dramatiq(self):
        import dramatiq
        from dramatiq.brokers.rabbitmq import RabbitmqBroker
        from dramatiq.middleware import CurrentMessage, Retries

        broker = RabbitmqBroker(url=self.url, middleware=[Retries(), CurrentMessage()], confirm_delivery=True)

        retries = {"min_backoff": 1, "max_backoff": 1} | ({"max_retries": 1} if self.needs else {})

        @dramatiq.actor(broker=broker, actor_name="invoice", queue_name=self.queue, **retries)
        def invoice(operation):
            if self.needs and not Path(self.needs).exists():
                raise ConnectionError(self.needs)
            message = CurrentMessage.get_current_message()
            if self.retries and not message.options.get("retries"):
                raise dramatiq.Retry(delay=1)
            if self.follow_up_queue:
                # Dramatiq shows an actor no AMQP headers; its own are the message's options.
                body = {"operation_id": f"after-{operation}", "options": message.options}
                broker.channel.basic_publish("", self.follow_up_queue, json.dumps(body))
            self.record(operation)

        return broker, invoice

    def publish(self, operations):
        client, task = getattr(self, self.framework)()
        if self.framework == "celery":
            with client.connection_for_write() as connection:
                for operation in operations:
                    task.apply_async([operation], connection=connection)
        else:
            for operation in operations:
                task.send(operation)
            client.close()

    @contextmanager
    def running(self, folder):
        process = Forked([__file__, json.dumps(asdict(self))], folder, {"C_FORCE_ROOT": "1"})
        try:
            yield process
        finally:
            process.kill()

    def work(self):
        client, _ = getattr(self, self.framework)()
        if self.framework == "celery":
            quiet = {f"without_{it}": True for it in ("gossip", "mingle", "heartbeat")}
            client.Worker(pool="solo", concurrency=1, quiet=True, redirect_stdouts=False, **quiet).start()
        else:
            import dramatiq

            dramatiq.Worker(client, worker_threads=1, worker_timeout=20).start()
            threading.Event().wait()


if __name__ == "__main__":
    Service(**json.loads(sys.argv[1])).work()
