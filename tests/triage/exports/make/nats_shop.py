# A message of JetStream that its consumer gives up, its advisory and the stored message; needs nats-server -js and `pip install nats-py`.
import asyncio, hashlib, json, os, sys

import nats

OUT = sys.argv[1]
BODY = '{"operation_id":"ord-5001","schema":"order.v2","amount":12345678901234567890,"payer":"Zoë"}'.encode()
BYTES = b"\x00\x01\xff\xfe"
ENTRIES = []


def keep(file, answer, server, tool, bodies, holds):
    with open(f"{OUT}/{file}", "wb") as out:
        out.write(answer)
    ENTRIES.append({"file": file, "server": server, "tool": tool, "bodies": bodies, "holds": holds})


def digest(body):
    return {"sha256": hashlib.sha256(body).hexdigest(), "length": len(body)}


async def main():
    broker = await nats.connect(os.environ["NATS_URL"])
    version = broker.connected_server_version
    server = f"nats-server {version.major}.{version.minor}.{version.patch}"
    tool = f"nats-py {nats.aio.client.__version__}"
    stream = broker.jetstream()
    try:
        await stream.delete_stream("ORDERS")
    except nats.js.errors.NotFoundError:
        pass
    await stream.add_stream(name="ORDERS", subjects=["orders.>"])
    advisories = await broker.subscribe("$JS.EVENT.ADVISORY.CONSUMER.>")
    config = nats.js.api.ConsumerConfig(durable_name="billing", max_deliver=2, ack_wait=1, filter_subject="orders.new")
    await stream.add_consumer("ORDERS", config)
    headers = {"Nats-Msg-Id": "ord-5001-a", "traceparent": "00-99999999999999999999999999999999-aaaaaaaaaaaaaaaa-01"}
    await stream.publish("orders.other", BYTES)
    ack = await stream.publish("orders.new", BODY, headers=headers)
    empty = await stream.publish("orders.other", b"")
    consumer = await stream.pull_subscribe("orders.new", "billing", stream="ORDERS")
    for _ in range(2):
        [message] = await consumer.fetch(1, timeout=5)
        await message.nak()
    advised = await asyncio.wait_for(give_up(consumer, advisories), 10)
    subject, payload = advised
    given_up = {
        "/records/0/format": "nats",
        "/records/0/variant": "advisory",
        "/records/0/nature": "pointer",
        "/records/0/body/absent": "pointer_only",
        "/records/0/attempts/0/meaning": "deliveries",
        "/records/0/attempts/0/value": 2,
        "/records/0/source/0/value": "ORDERS",
        "/records/0/source/1/value": "billing",
        "/records/0/source/2/value": str(ack.seq),
        "/records/0/clocks/created": None,
    }
    why = [{"sha256": None, "length": None, "why": "the advisory only points to the message"}]
    keep("nats-max-deliver.json", payload, server, f"{tool}: subscribe {subject}", why, given_up)
    for file, seq, body, holds in [
        (
            "nats-stream-msg-get.json",
            ack.seq,
            BODY,
            {
                "/records/0/operations/0/value": "ord-5001",
                "/records/0/operations/1/value": "ord-5001-a",
                "/records/0/schemas/0/value": "order.v2",
                "/records/0/trace_id/value": headers["traceparent"],
                "/records/0/source/0/value": "orders.new",
            },
        ),
        ("nats-stream-msg-get-bytes.json", 1, BYTES, {"/records/0/source/0/value": "orders.other"}),
        ("nats-stream-msg-get-empty.json", empty.seq, b"", {"/records/0/source/0/value": "orders.other"}),
    ]:
        asked = json.dumps({"seq": seq}).encode()
        answer = await broker.request("$JS.API.STREAM.MSG.GET.ORDERS", asked, timeout=5)
        holds |= {
            "/records/0/format": "nats",
            "/records/0/variant": "stored_message",
            "/records/0/source/1/part": "offset",
            "/records/0/source/1/value": str(seq),
            "/records/0/clocks/created/trap": "accepted_by_the_broker",
        }
        keep(file, answer.data, server, f"{tool}: request $JS.API.STREAM.MSG.GET.ORDERS {asked.decode()}", [digest(body)], holds)
    await broker.close()
    with open(f"{OUT}/nats.index.json", "w") as out:
        json.dump(ENTRIES, out, indent=2)


async def give_up(consumer, advisories):
    """The server tells it when the consumer asks once more."""
    while True:
        try:
            await consumer.fetch(1, timeout=1)
        except (TimeoutError, nats.errors.TimeoutError):
            pass
        while advisories.pending_msgs:
            message = await advisories.next_msg()
            if "MAX_DELIVERIES" in message.subject:
                return message.subject, message.data


asyncio.run(main())
