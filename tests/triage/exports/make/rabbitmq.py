# Dead letters of RabbitMQ: by reject, by time to live, by delivery limit; needs a broker with the management plugin, and `pip install pika`.
import base64, hashlib, json, os, subprocess, sys, time, urllib.request

import pika

OUT = sys.argv[1]
API = os.environ["RABBITMQ_API"]  # http://guest:guest@127.0.0.1:15672
AMQP = int(os.environ["RABBITMQ_PORT"])
ENTRIES = []


def call(method, path, body=None):
    """The answer's bytes, untouched."""
    request = urllib.request.Request(
        f"{API}/api/{path}", method=method, data=None if body is None else json.dumps(body).encode()
    )
    request.add_header("content-type", "application/json")
    request.add_header("authorization", "Basic " + base64.b64encode(b"guest:guest").decode())
    with urllib.request.urlopen(request) as answer:
        return answer.read()


VERSION = json.loads(call("GET", "overview"))["rabbitmq_version"]
connection = pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", AMQP))
channel = connection.channel()
channel.confirm_delivery()


def policy(name, pattern, **definition):
    call("PUT", f"policies/%2F/{name}", {"pattern": pattern, "definition": definition, "apply-to": "queues"})


def deaths(queue):
    """How many messages a queue holds once the broker has moved them."""
    return channel.queue_declare(queue, passive=True).method.message_count


def wait(queue, count):
    while deaths(queue) != count:
        time.sleep(0.1)


def take(queue):
    while True:
        method, _, body = channel.basic_get(queue)
        if method:
            return method, body
        time.sleep(0.1)


def digest(body):
    return {"sha256": hashlib.sha256(body).hexdigest(), "length": len(body)}


def get(file, queue, encoding, bodies, holds, **more):
    """Asks the management interface, which puts the messages back."""
    asked = {"count": 10, "ackmode": "ack_requeue_true", "encoding": encoding, **more}
    answer = call("POST", f"queues/%2F/{queue}/get", asked)
    keep(file, answer, f"POST /api/queues/%2F/{queue}/get {json.dumps(asked)}", bodies, holds)


def keep(file, answer, command, bodies, holds):
    with open(f"{OUT}/{file}", "wb") as out:
        out.write(answer)
    ENTRIES.append(
        {"file": file, "server": f"RabbitMQ {VERSION}", "tool": command, "bodies": bodies, "holds": holds}
    )


for name in ["payments", "orders", "orders.wait", "quotes", "shipments", "parcels"]:
    channel.queue_delete(name)
    channel.queue_delete(f"{name}.dlq")

# A consumer rejects.
BIG = '{"zeta":9007199254740993,"alpha":[1.10,1e2,-0],"operation_id":"pay-1001","schema":"payment.v2","payer":"Zoë","2":"b","1":"a","more":12345678901234567890}'.encode()
channel.exchange_declare("payments", "topic")
channel.queue_declare("payments", arguments={"x-dead-letter-exchange": "", "x-dead-letter-routing-key": "payments.dlq"})
channel.queue_bind("payments", "payments", "payment.*")
channel.queue_declare("payments.dlq")
sent_at = int(time.time()) - 3600
channel.basic_publish(
    "payments",
    "payment.created",
    BIG,
    pika.BasicProperties(
        content_type="application/json",
        message_id="m-1001",
        correlation_id="cart-17",
        timestamp=sent_at,
        type="PaymentCreated",
        delivery_mode=2,
        headers={
            "traceparent": "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
            "idempotency-key": "pay-1001-a",
            "tenant": 9007199254740993,
        },
    ),
)
method, _ = take("payments")
channel.basic_reject(method.delivery_tag, requeue=False)
wait("payments.dlq", 1)
rejected = {
    "/records/0/format": "rabbitmq",
    "/records/0/broker_id/value": "m-1001",
    "/records/0/operations/0/value": "pay-1001",
    "/records/0/operations/0/path": "body.operation_id",
    "/records/0/schemas/0/value": "payment.v2",
    "/records/0/clocks/created/micros_since_epoch": sent_at * 1_000_000,
    "/records/0/clocks/created/trap": "set_by_the_producer",
    "/records/0/failure/condition/value": "rejected",
    "/records/0/trace_id/value": "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
    "/records/0/attempts/0/meaning": "deaths_at_least",
    "/records/0/attempts/0/value": 1,
    "/records/0/attempts/0/of": "payments/rejected",
    "/records/0/source/1/part": "queue",
    "/records/0/source/1/value": "payments",
    "/records/0/source/2/part": "exchange",
    "/records/0/source/2/value": "payments",
    "/records/0/source/3/part": "routing_key",
    "/records/0/source/3/value": "payment.created",
    "/records/0/redrives/known": None,
    "/records/1": None,
}
get("rabbitmq-rejected-auto.json", "payments.dlq", "auto", [digest(BIG)], rejected)
base64_only = {**rejected, "/records/0/body/body/layers": ["json_string", "base64"]}
get("rabbitmq-rejected-base64.json", "payments.dlq", "base64", [digest(BIG)], base64_only)
lost = [{"sha256": None, "length": None, "why": "the request's truncate cut the payload"}]
cut = {
    "/records/0/body/body/is_complete": False,
    "/records/0/body/body/loss": "truncated",
    "/records/0/body/body/length": 100,
    "/records/0/failure/condition/value": "rejected",
}
get("rabbitmq-rejected-cut.json", "payments.dlq", "auto", lost, cut, truncate=100)
# The ë lies at the bytes 105 and 106: a cut between them leaves bytes that are no text.
middle = BIG.index("ë".encode()) + 1
get("rabbitmq-rejected-cut-in-a-letter.json", "payments.dlq", "auto", lost,
    {**cut, "/records/0/body/body/length": middle, "/records/0/body/body/layers": ["json_string", "base64"]}, truncate=middle)

# A consumer rejects, the message waits, comes back, and is rejected again: two entries of two deaths each.
ORDER = b'{"operation_id": "ord-2002", "lines": [{"sku": "A-1", "price": 10.50}], "note": "line one\\nline two"}\r\n'
channel.queue_declare("orders")
channel.queue_declare("orders.wait", arguments={"x-message-ttl": 300})
channel.queue_declare("orders.dlq")
policy("orders", "^orders$", **{"dead-letter-exchange": "", "dead-letter-routing-key": "orders.wait"})
policy("orders.wait", r"^orders\.wait$", **{"dead-letter-exchange": "", "dead-letter-routing-key": "orders"})
time.sleep(1)
channel.basic_publish("", "orders", ORDER, pika.BasicProperties(message_id="m-2002", content_type="application/json"))
for to in ["orders", "orders.dlq"]:
    method, _ = take("orders")
    policy("orders.wait", r"^orders\.wait$", **{"dead-letter-exchange": "", "dead-letter-routing-key": to})
    time.sleep(1)
    channel.basic_reject(method.delivery_tag, requeue=False)
    wait(to, 1)
twice = {
    "/records/0/format": "rabbitmq",
    "/records/0/operations/0/value": "ord-2002",
    "/records/0/clocks/created": None,
    "/records/0/failure/condition/value": "rejected",
    "/records/0/attempts/0/of": "orders.wait/expired",
    "/records/0/attempts/0/value": 2,
    "/records/0/attempts/1/of": "orders/rejected",
    "/records/0/attempts/1/value": 2,
    "/records/0/redrives/known": None,
    "/records/0/redrives/evidence/0/sign": "rejected_more_than_once",
    "/records/0/source/1/value": "orders",
    "/records/0/source/2/value": "",
    "/records/0/source/3/value": "orders",
    "/records/0/clocks/dead_lettered/trap": "first_of_its_kind",
}
get("rabbitmq-two-deaths.json", "orders.dlq", "auto", [digest(ORDER)], twice)

# Nobody fetches in time; the message's own time to live is kept as original-expiration.
channel.queue_declare("quotes", arguments={"x-dead-letter-exchange": "", "x-dead-letter-routing-key": "quotes.dlq"})
channel.queue_declare("quotes.dlq")
QUOTES = [b'{"operation_id":"quo-1","text":"\xe0\xb8\x97\xe0\xb8\x94\xe0\xb8\xaa\xe0\xb8\xad\xe0\xb8\x9a \\u00e9 \\/"}', b""]
for body in QUOTES:
    channel.basic_publish("", "quotes", body, pika.BasicProperties(expiration="200"))
wait("quotes.dlq", 2)
expired = {
    "/records/0/operations/0/value": "quo-1",
    "/records/0/failure/condition/value": "expired",
    "/records/0/attempts/0/of": "quotes/expired",
    "/records/0/clocks/created": None,
    "/records/0/clocks/dead_lettered/trap": None,
    "/records/1/body/body/length": 0,
    "/records/1/failure/condition/value": "expired",
    "/records/2": None,
}
get("rabbitmq-expired.json", "quotes.dlq", "auto", [digest(body) for body in QUOTES], expired)

# A quorum queue gives up after its delivery limit; the body is no text. A queue of each type takes such messages.
BYTES = b"\n\x07shp-412\x15\x00\x00\x20\x40\xff\xfe\x00"
for source, kind in [("shipments", "quorum"), ("parcels", "classic")]:
    channel.queue_declare(f"{source}.dlq", durable=True, arguments={"x-queue-type": kind})
    arguments = {
        "x-queue-type": "quorum",
        "x-delivery-limit": 2,
        "x-dead-letter-exchange": "",
        "x-dead-letter-routing-key": f"{source}.dlq",
    }
    channel.queue_declare(source, durable=True, arguments=arguments)
    properties = pika.BasicProperties(content_type="application/x-protobuf", delivery_mode=2)
    channel.basic_publish("", source, BYTES, properties)
    for _ in range(3):
        method, _ = take(source)
        channel.basic_nack(method.delivery_tag, requeue=True)
    wait(f"{source}.dlq", 1)
    limit = {
        "/records/0/format": "rabbitmq",
        "/records/0/body/body/layers": ["json_string", "base64"],
        "/records/0/failure/condition/value": "delivery_limit",
        # How often the source delivered it is not told: the queue that is asked counts its own.
        "/records/0/attempts/0/meaning": "deliveries_by_the_dead_letter_queue" if kind == "quorum" else "deaths_at_least",
        "/records/0/source/0/part": "dead_letter_place",
        "/records/0/source/0/value": f"{source}.dlq",
        "/records/0/source/1/part": "queue",
        "/records/0/source/1/value": source,
    }
    get(f"rabbitmq-delivery-limit-into-{kind}.json", f"{source}.dlq", "auto", [digest(BYTES)], limit)

# The command line tool that the plugin hands out.
tool = f"{OUT}/rabbitmqadmin"
urllib.request.urlretrieve(f"{API}/cli/rabbitmqadmin", tool)
command = ["-f", "pretty_json", "get", "queue=payments.dlq", "ackmode=ack_requeue_true"]
port = API.rsplit(":", 1)[1]
answer = subprocess.run([sys.executable, tool, "-P", port, *command], check=True, capture_output=True).stdout
os.remove(tool)
keep("rabbitmqadmin-pretty-json.json", answer, f"rabbitmqadmin {' '.join(command)}", [digest(BIG)], rejected)

connection.close()
with open(f"{OUT}/rabbitmq.index.json", "w") as out:
    json.dump(ENTRIES, out, indent=2)
