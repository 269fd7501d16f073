# Messages of an SQS dead-letter queue as the AWS command line prints them; the server is the emulator moto; needs `pip install moto[server,sqs] boto3 awscli`.
import hashlib, json, os, subprocess, sys, time, urllib.request
from importlib.metadata import version

import boto3

OUT = sys.argv[1]
URL = os.environ["SQS_URL"]  # of `moto_server -H 127.0.0.1 -p 5000`
os.environ |= {"AWS_ACCESS_KEY_ID": "key", "AWS_SECRET_ACCESS_KEY": "key", "AWS_DEFAULT_REGION": "eu-west-1"}
sqs = boto3.client("sqs", endpoint_url=URL)
ENTRIES = []
urllib.request.urlopen(urllib.request.Request(f"{URL}/moto-api/reset", method="POST"))


def queues(name, fifo, receives):
    more = {"FifoQueue": "true"} if fifo else {}
    end = ".fifo" if fifo else ""
    dead = sqs.create_queue(QueueName=f"{name}-dlq{end}", Attributes=more)["QueueUrl"]
    arn = sqs.get_queue_attributes(QueueUrl=dead, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]
    policy = json.dumps({"deadLetterTargetArn": arn, "maxReceiveCount": str(receives)})
    work = sqs.create_queue(QueueName=f"{name}{end}", Attributes={**more, "RedrivePolicy": policy, "VisibilityTimeout": "0"})
    return work["QueueUrl"], dead


def die(work, dead):
    """Receives without a delete, until the queue has moved it."""
    asked = {"QueueUrl": dead, "AttributeNames": ["ApproximateNumberOfMessages"]}
    while sqs.get_queue_attributes(**asked)["Attributes"]["ApproximateNumberOfMessages"] == "0":
        sqs.receive_message(QueueUrl=work)
        time.sleep(0.1)


def keep(file, dead, flags, bodies, holds):
    command = ["sqs", "receive-message", *flags, "--max-number-of-messages", "10", "--visibility-timeout", "0"]
    program = os.path.join(os.path.dirname(sys.executable), "aws")
    full = [program, "--endpoint-url", URL, *command, "--queue-url", dead, "--output", "json"]
    answer = subprocess.run(full, check=True, capture_output=True).stdout
    with open(f"{OUT}/{file}", "wb") as out:
        out.write(answer)
    server = f"moto {version('moto')} (an emulator)"
    tool = f"awscli {version('awscli')}: aws {' '.join(command)}"
    ENTRIES.append({"file": file, "server": server, "tool": tool, "bodies": bodies, "holds": holds})


BODY = '{"operation_id":"pay-7f31","schema":"payment.v2","account":9007199254740993,"amount":1.10,"payer":"Zoë \\u00e9"}\t'
SENT = {"sha256": hashlib.sha256(BODY.encode()).hexdigest(), "length": len(BODY.encode())}
TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"
ATTRIBUTES = {"traceparent": {"DataType": "String", "StringValue": TRACE}}
ALL = ["--attribute-names", "All", "--message-attribute-names", "All"]

work, dead = queues("payments", False, 2)
before = int(time.time() * 1000)
sent = sqs.send_message(QueueUrl=work, MessageBody=BODY, MessageAttributes=ATTRIBUTES)
after = int(time.time() * 1000)
die(work, dead)
[seen] = sqs.receive_message(QueueUrl=dead, AttributeNames=["All"], VisibilityTimeout=0)["Messages"]
created = int(seen["Attributes"]["SentTimestamp"])
assert before <= created <= after
receives = int(seen["Attributes"]["ApproximateReceiveCount"])
holds = {
    "/records/0/format": "sqs",
    "/records/0/variant": "standard",
    "/records/0/broker_id/value": sent["MessageId"],
    "/records/0/declared_digest/verdict": "matches",
    "/records/0/operations/0/value": "pay-7f31",
    "/records/0/schemas/0/value": "payment.v2",
    "/records/0/trace_id/value": TRACE,
    "/records/0/clocks/created/micros_since_epoch": created * 1000,
    "/records/0/clocks/dead_lettered": None,
    "/records/0/attempts/0/meaning": "receives_across_queues",
    "/records/0/attempts/0/value": receives + 1,
    "/records/0/redrives/known": None,
    "/records/1": None,
}
keep("sqs-moto-standard.json", dead, ALL, [SENT], holds)
without = {
    "/records/0/format": "sqs",
    "/records/0/clocks/created": None,
    "/records/0/attempts/0": None,
    "/records/0/declared_digest/verdict": "matches",
}
keep("sqs-moto-no-attributes.json", dead, [], [SENT], without)

work, dead = queues("orders", True, 1)
sqs.send_message(QueueUrl=work, MessageBody=BODY, MessageGroupId="acct-9", MessageDeduplicationId="pay-7f31-a")
die(work, dead)
fifo = {
    "/records/0/format": "sqs",
    "/records/0/variant": "fifo",
    "/records/0/ordering_key/value": "acct-9",
    "/records/0/clocks/created": None,
    "/records/0/clocks/dead_lettered/trap": "reset_on_the_move",
    "/records/0/declared_digest/verdict": "matches",
}
keep("sqs-moto-fifo.json", dead, ALL, [SENT], fifo)

with open(f"{OUT}/sqs.index.json", "w") as out:
    json.dump(ENTRIES, out, indent=2)
