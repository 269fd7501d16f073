# Records of a dead-letter topic as kcat prints them; the broker is the mock cluster inside librdkafka; needs kcat and `pip install confluent-kafka`.
import hashlib, json, struct, subprocess, sys, time

import confluent_kafka
from confluent_kafka import Producer

OUT = sys.argv[1]
ENTRIES = []
producer = Producer({"bootstrap.servers": "x", "test.mock.num.brokers": 1, "linger.ms": 0})
[broker] = producer.list_topics(timeout=10).brokers.values()
ADDRESS = f"{broker.host}:{broker.port}"
KCAT = subprocess.run(["kcat", "-V"], capture_output=True, text=True).stdout
VERSION = KCAT.split("Version ")[1].split(" ")[0]
SERVER = f"mock cluster of librdkafka {confluent_kafka.libversion()[0]}"


def digest(body):
    return {"sha256": hashlib.sha256(body).hexdigest(), "length": len(body)}


def send(topic, records):
    for key, value, headers, at in records:
        producer.produce(topic, key=key, value=value, headers=headers, partition=0, timestamp=at)
        producer.flush(10)


def keep(file, topic, flags, bodies, holds):
    command = ["-C", "-t", topic, "-o", "beginning", "-e", "-q", *flags]
    answer = subprocess.run(["kcat", "-b", ADDRESS, *command], check=True, capture_output=True, timeout=30).stdout
    with open(f"{OUT}/{file}", "wb") as out:
        out.write(answer)
    ENTRIES.append(
        {
            "file": file,
            "server": SERVER,
            "tool": f"kcat {VERSION}: kcat {' '.join(repr(it) if ' ' in it or chr(92) in it else it for it in command)}",
            "bodies": bodies,
            "holds": holds,
        }
    )


NOW = int(time.time() * 1000)

# Kafka Connect writes every header as text.
CONNECT = [
    (name, str(value).encode())
    for name, value in [
        ("__connect.errors.topic", "customers"),
        ("__connect.errors.partition", 5),
        ("__connect.errors.offset", 404269),
        ("__connect.errors.connector.name", "customers-jdbc-sink"),
        ("__connect.errors.task.id", 0),
        ("__connect.errors.stage", "VALUE_CONVERTER"),
        ("__connect.errors.class.name", "org.apache.kafka.connect.json.JsonConverter"),
        ("__connect.errors.exception.class.name", "org.apache.kafka.connect.errors.DataException"),
        ("__connect.errors.exception.message", 'bad value, field "since": 2019-02-30'),
        ("__connect.errors.exception.stacktrace", "org.apache.kafka.connect.errors.DataException: bad\n\tat a.B.c(B.java:1)"),
    ]
]
BIG = '{"zeta":9007199254740993,"operation_id":"cust-9","schema":"customer.v4","since":"2019-02-30","name":"Zoë","more":[1.10,1e2]}'.encode()
connect = [
    (b"cust-9", BIG, CONNECT, NOW),
    (b"cust-10", b"not json", CONNECT, NOW + 1),
    (b"cust-11", None, CONNECT, NOW + 2),
    (None, b"", CONNECT, NOW + 3),
]
send("customers.dlq", connect)
holds = {
    "/records/0/format": "kafka",
    "/records/0/variant": "connect",
    "/records/0/operations/0/value": "cust-9",
    "/records/0/ordering_key/value": "cust-9",
    "/records/0/failure/class/value": "org.apache.kafka.connect.errors.DataException",
    "/records/0/failure/message/value": 'bad value, field "since": 2019-02-30',
    # Connect hands the time of the original on.
    "/records/0/clocks/created/micros_since_epoch": NOW * 1000,
    "/records/0/clocks/dead_lettered": None,
    "/records/2/body/absent": "tombstone",
    "/records/3/body/body/length": 0,
    "/records/4": None,
}
parts = {"dead_letter_place": "customers.dlq", "dead_letter_partition": "0", "dead_letter_offset": "0", "topic": "customers", "partition": "5", "offset": "404269"}
for index, (part, value) in enumerate(parts.items()):
    holds |= {f"/records/0/source/{index}/part": part, f"/records/0/source/{index}/value": value}
none = {"sha256": None, "length": None, "why": "the value is null: a deletion"}
keep("kafka-connect-kcat.jsonl", "customers.dlq", ["-J"], [digest(BIG), digest(b"not json"), none, digest(b"")], holds)

# Spring writes numbers as bytes, the first byte the highest.
CREATED = NOW - 3_600_000
SPRING = [
    ("kafka_dlt-exception-fqcn", b"org.springframework.kafka.listener.ListenerExecutionFailedException"),
    ("kafka_dlt-exception-cause-fqcn", b"com.example.RateTableMissing"),
    ("kafka_dlt-exception-message", b"Listener failed; no rate for 2026-03"),
    ("kafka_dlt-original-topic", b"loans"),
    ("kafka_dlt-original-partition", struct.pack(">i", 3)),
    ("kafka_dlt-original-offset", struct.pack(">q", 918273645)),
    ("kafka_dlt-original-timestamp", struct.pack(">q", CREATED)),
    ("kafka_dlt-original-timestamp-type", b"CreateTime"),
    ("kafka_dlt-original-consumer-group", b"loan-pricing"),
    ("retry_topic-attempts", struct.pack(">i", 4)),
]
LOAN = b'{"operation_id":"loan-77","schema":"loan.v2","principal":250000.00}'
send("loans-dlt", [(b"loan-77", LOAN, SPRING, NOW)])
spring = {
    "/records/0/format": "kafka",
    "/records/0/variant": "spring_kafka",
    "/records/0/operations/0/value": "loan-77",
    "/records/0/failure/class/value": "com.example.RateTableMissing",
    "/records/0/clocks/created/micros_since_epoch": CREATED * 1000,
    "/records/0/attempts/0/meaning": "attempts_made",
    # The header has the number of the try that would come next.
    "/records/0/attempts/0/value": 3,
    "/records/1": None,
}
parts = {"dead_letter_place": "loans-dlt", "dead_letter_partition": "0", "dead_letter_offset": "0", "topic": "loans", "partition": "3", "offset": "918273645", "group": "loan-pricing"}
for index, (part, value) in enumerate(parts.items()):
    spring |= {f"/records/0/source/{index}/part": part, f"/records/0/source/{index}/value": value}
# kcat prints the bytes of a header as they are: those that are no UTF-8 cannot be read again.
for place in [
    "/records/0/clocks/created/micros_since_epoch",
    "/records/0/source/5/part",
    "/records/0/source/5/value",
    "/records/0/source/6/part",
    "/records/0/source/6/value",
]:
    spring.pop(place)
spring |= {
    "/records/0/clocks/created": None,
    "/records/0/source/5/part": "group",
    "/records/0/source/5/value": "loan-pricing",
}
keep("kafka-spring-kcat.jsonl", "loans-dlt", ["-J"], [digest(LOAN)], spring)

# A value that is no text, between two that are.
BYTES = b"\x00\x01\xff\xfe\x80"
send("scans.dlq", [(b"a", LOAN, CONNECT, NOW), (b"b", BYTES, CONNECT, NOW), (b"c", LOAN, CONNECT, NOW)])
lost = {"sha256": None, "length": None, "why": "kcat prints bytes that are no UTF-8 as they are, and what it prints is no JSON then"}
keep("kafka-bytes-kcat.jsonl", "scans.dlq", ["-J"], [digest(LOAN), lost, digest(LOAN)], {
    "/records/0/operations/0/value": "loan-77",
    "/records/1/body/body/loss": "shown_as_text",
    "/records/1/source/2/value": "1",
    "/records/2/operations/0/value": "loan-77",
})

# The form of the console consumer, asked of kcat.
line = "CreateTime:%T\\tPartition:%p\\tOffset:%o\\t%h\\t%k\\t%s\\n"
keep(
    "kafka-connect-kcat-line.txt",
    "customers.dlq",
    ["-c", "1", "-f", line],
    [digest(BIG)],
    {
        "/records/0/variant": "connect",
        "/records/0/operations/0/value": "cust-9",
        "/records/0/ordering_key/value": "cust-9",
        "/records/0/failure/message/value": 'bad value, field "since": 2019-02-30',
        "/records/0/failure/stack/value": "org.apache.kafka.connect.errors.DataException: bad\n\tat a.B.c(B.java:1)",
        "/records/0/clocks/created/micros_since_epoch": NOW * 1000,
        "/records/0/source/2/part": "topic",
        "/records/0/source/2/value": "customers",
    },
)

with open(f"{OUT}/kafka.index.json", "w") as out:
    json.dump(ENTRIES, out, indent=2)
