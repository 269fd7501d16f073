# The envelopes that producers put around a payload. Each has the kind, such as `paid`, in a place of its own.

import json
import re
import secrets
import uuid
from datetime import UTC, datetime
from typing import Any

Fields = dict[str, Any]


def new_id() -> str:
    return str(uuid.uuid4())


def now() -> str:
    return datetime.now(UTC).isoformat()


def sns(message: str, kind: str, attributes: dict[str, str]) -> Fields:
    fields: Fields = {"Type": "Notification", "MessageId": new_id(), "Timestamp": now()}
    fields |= {"TopicArn": f"arn:aws:sns:eu-west-1:123456789012:order-{kind}", "Message": message}
    typed = {name: {"Type": "String", "Value": value} for name, value in attributes.items()}
    return fields | ({"MessageAttributes": typed} if typed else {})


def eventbridge(payload: Fields, kind: str) -> Fields:
    fields = {"version": "0", "id": new_id(), "detail-type": f"order-{kind}", "source": "shop", "time": now()}
    return fields | {"detail": payload}


def cloudevents(payload: Fields, kind: str) -> Fields:
    fields = {"specversion": "1.0", "id": new_id(), "source": "/shop", "type": f"com.example.order-{kind}"}
    return fields | {"time": now(), "datacontenttype": "application/json", "data": payload}


def dapr(payload: Fields, kind: str) -> Fields:
    """Every event has one `type`, so only the topic shows the kind."""
    trace = f"00-{secrets.token_hex(16)}-{secrets.token_hex(8)}-01"
    fields = {"type": "com.dapr.event.sent", "pubsubname": "pubsub", "topic": f"order-{kind}"}
    return cloudevents(payload, kind) | fields | {"traceid": trace, "traceparent": trace, "tracestate": ""}


def masstransit(payload: Fields, kind: str) -> Fields:
    """Another instance of the producer may repeat the publish, so the host differs too."""
    machine = f"shop-{secrets.token_hex(3)}"
    return {
        "messageId": new_id(),
        "requestId": None,
        "correlationId": None,
        "conversationId": new_id(),
        "sourceAddress": f"rabbitmq://localhost/{machine}_bus?temporary=true",
        "destinationAddress": f"rabbitmq://localhost/Shop:order-{kind}",
        "messageType": [f"urn:message:Shop:order-{kind}"],
        "message": payload,
        "sentTime": now(),
        "headers": {},
        "host": {"machineName": machine, "processName": "Shop", "massTransitVersion": "8.2.5.0"},
    }


def laravel(payload: Fields, kind: str) -> Fields:
    """The job is a serialized PHP object, which here has the payload as its one property."""
    name, text = f"App\\Jobs\\order_{kind}", json.dumps(payload, sort_keys=True)
    command = f'O:{len(name)}:"{name}":1:{{s:5:"order";s:{len(text)}:"{text}";}}'
    fields = {"uuid": new_id(), "displayName": name, "job": "Illuminate\\Queue\\CallQueuedHandler@call"}
    fields |= dict.fromkeys(["maxTries", "maxExceptions", "backoff", "timeout", "retryUntil"])
    return fields | {"data": {"commandName": name, "command": command}, "createdAt": int(datetime.now(UTC).timestamp())}


WRAPPERS = {it.__name__: it for it in (eventbridge, cloudevents, dapr, masstransit, laravel)}


def unwrap(body: bytes | str) -> tuple[Fields, str | None]:
    """Returns the payload, and the innermost name that has the kind."""
    match fields := json.loads(body):
        case {"TopicArn": topic, "Message": message}:
            payload, name = unwrap(message)
            return payload, name or fields.get("MessageAttributes", {}).get("event_type", {}).get("Value", topic)
        case {"displayName": name, "data": {"command": command}}:
            return json.loads(re.findall(r':"(\{.*\})";\}$', command)[0]), name
        case (
            {"detail": payload, "detail-type": name}
            | {"data": payload, "topic": name}
            | {"data": payload, "type": name}
            | {"message": payload, "messageType": [name]}
        ):
            return payload, name
    return fields, None
