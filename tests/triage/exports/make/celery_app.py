# Tasks of Celery as they lie in a Redis list and, rejected, in a dead-letter queue of RabbitMQ; needs both servers and `pip install celery[redis]`.
import base64, hashlib, json, os, subprocess, sys, threading, time, urllib.request

import celery
import kombu
from celery import signals
from celery.exceptions import Reject
from kombu.serialization import dumps

BROKER = os.environ["CELERY_BROKER"]  # redis://127.0.0.1:6379/3 or amqp://guest:guest@127.0.0.1:5672//
OUT = sys.argv[1]
app = celery.Celery("shop", broker=BROKER)
app.conf.broker_connection_retry_on_startup = True
IS_REDIS = BROKER.startswith("redis")
ENTRIES = []
SENT = []


@app.task(name="reports.build", acks_late=True)
def build(*arguments, **named):
    raise Reject("no such account", requeue=False)


@signals.before_task_publish.connect
def sending(body=None, **_):
    content_type, encoding, text = dumps(body, "json")
    bytes_sent = text.encode(encoding) if isinstance(text, str) else text
    SENT.append({"sha256": hashlib.sha256(bytes_sent).hexdigest(), "length": len(bytes_sent)})


def keep(file, answer, server, tool, bodies, holds):
    with open(f"{OUT}/{file}", "wb") as out:
        out.write(answer)
    ENTRIES.append({"file": file, "server": server, "tool": tool, "bodies": bodies, "holds": holds})


def consume(seconds):
    """Runs one worker inside this process for a while."""
    worker = app.Worker(pool="solo", loglevel="ERROR", quiet=True, without_gossip=True, without_mingle=True)
    threading.Timer(seconds, worker.stop).start()
    try:
        worker.start()
    except SystemExit:
        pass


ARGUMENTS = [
    (("acct_12", 9007199254740993), {"operation_id": "rep-3", "zeta": 10.5, "alpha": "Zoë"}),
    (("acct_13",), {"operation_id": "rep-4"}),
]

if IS_REDIS:
    port, db = BROKER.rsplit(":", 1)[1].split("/")
    subprocess.run(["redis-cli", "-p", port, "-n", db, "FLUSHDB"], check=True, capture_output=True)
    tasks = [
        build.apply_async(ARGUMENTS[0][0], ARGUMENTS[0][1], queue="reports"),
        build.apply_async(ARGUMENTS[1][0], ARGUMENTS[1][1], queue="reports", expires=3600),
    ]
    # LPUSH puts the newest first.
    bodies = SENT[::-1]
    version = subprocess.run(["redis-cli", "-p", port, "info", "server"], check=True, capture_output=True, text=True)
    redis = version.stdout.split("redis_version:")[1].split()[0]
    holds = {"/records/2": None, "/records/0/expires_at/unit": "rfc3339", "/records/1/expires_at": None}
    for index, task in enumerate(tasks[::-1]):
        at = f"/records/{index}"
        holds |= {
            f"{at}/format": "celery",
            f"{at}/variant": "in_redis",
            f"{at}/clocks/created": None,
            f"{at}/operations/1/value": task.id,
            f"{at}/operations/0/value": ["rep-4", "rep-3"][index],
            f"{at}/operations/0/path": "body[1].operation_id",
            f"{at}/attempts/0/meaning": "retries",
            f"{at}/attempts/0/value": 0,
            f"{at}/body/body/layers": ["json_string", "base64"],
            f"{at}/body/body/content_type": "application/json",
            f"{at}/source/1/value": "reports",
            f"{at}/source/2/part": "worker",
            f"{at}/source/2/value": "reports.build",
        }
    for file, flags in [
        ("celery-lrange.txt", []),
        ("celery-lrange-numbered.txt", ["--no-raw"]),
        ("celery-lrange-json.json", ["--json"]),
    ]:
        command = [*flags, "LRANGE", "reports", "0", "-1"]
        answer = subprocess.run(["redis-cli", "-p", port, "-n", db, *command], check=True, capture_output=True).stdout
        server = f"Celery {celery.__version__}, kombu {kombu.__version__} on Redis {redis}"
        keep(file, answer, server, f"redis-cli {redis}: redis-cli {' '.join(command)}", bodies, holds)
else:
    api = os.environ["RABBITMQ_API"]
    dead = kombu.Queue("reports.dlq", durable=True)
    work = kombu.Queue(
        "reports",
        kombu.Exchange("reports", type="direct"),
        routing_key="reports.build",
        queue_arguments={"x-dead-letter-exchange": "", "x-dead-letter-routing-key": "reports.dlq"},
    )
    app.conf.task_queues = [work]
    app.conf.task_default_queue = "reports"
    app.conf.worker_prefetch_multiplier = 1
    with app.connection() as connection:
        channel = connection.channel()
        for queue in [dead, work]:
            queue(channel).delete()
            queue(channel).declare()
    build.apply_async(ARGUMENTS[0][0], ARGUMENTS[0][1], queue=work, expires=3600)
    build.apply_async(ARGUMENTS[1][0], ARGUMENTS[1][1], queue=work)
    consume(4)
    request = urllib.request.Request(
        f"{api}/api/queues/%2F/reports.dlq/get",
        data=b'{"count":10,"ackmode":"ack_requeue_true","encoding":"auto"}',
        headers={"authorization": "Basic " + base64.b64encode(b"guest:guest").decode()},
    )
    answer = urllib.request.urlopen(request).read()
    overview = urllib.request.Request(f"{api}/api/overview", headers=request.headers)
    version = json.load(urllib.request.urlopen(overview))["rabbitmq_version"]
    holds = {
        "/records/0/format": "celery",
        "/records/0/variant": "in_rabbitmq",
        "/records/0/clocks/created": None,
        "/records/0/operations/0/value": "rep-3",
        "/records/0/operations/0/path": "body[1].operation_id",
        "/records/0/failure/condition/value": "rejected",
        "/records/0/failure/message": None,
        "/records/0/attempts/0/of": "reports/rejected",
        "/records/0/attempts/0/value": 1,
        "/records/0/attempts/1/meaning": "retries",
        "/records/0/attempts/1/value": 0,
        "/records/0/expires_at/unit": "rfc3339",
        "/records/0/source/1/value": "reports",
        "/records/0/body/body/content_type": "application/json",
        # What was none in the headers, the interface prints as the word undefined.
        "/records/1/operations/0/value": "rep-4",
        "/records/1/expires_at": None,
        "/records/1/attempts/0/of": "reports/rejected",
        "/records/2": None,
    }
    server = f"Celery {celery.__version__}, kombu {kombu.__version__} on RabbitMQ {version}"
    tool = 'POST /api/queues/%2F/reports.dlq/get {"count":10,"ackmode":"ack_requeue_true","encoding":"auto"}'
    keep("celery-rabbitmq-get.json", answer, server, tool, SENT, holds)

name = "celery-redis" if IS_REDIS else "celery-rabbitmq"
with open(f"{OUT}/{name}.index.json", "w") as out:
    json.dump(ENTRIES, out, indent=2)
