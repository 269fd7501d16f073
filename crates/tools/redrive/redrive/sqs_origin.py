"""Finds an SQS message's source queue, or the SNS topic or EventBridge rule that could not deliver it."""

import json
from contextlib import suppress

from .origin import Origin
from .records import Json

# What SNS and EventBridge add when they put a message in the DLQ.
SNS_FAILURE = ("RequestID", "ErrorCode", "ErrorMessage")
FAILURE_ATTRIBUTES = {
    "topic": SNS_FAILURE,
    "subscription": SNS_FAILURE,
    "rule": ("RULE_ARN", "TARGET_ARN", "ERROR_CODE", "ERROR_MESSAGE", "EXHAUSTED_RETRY_CONDITION", "RETRY_ATTEMPTS"),
}


def sqs_origin(record: Json) -> Origin:
    if source := record["Attributes"].get("DeadLetterQueueSourceArn"):
        return Origin("dead_lettered", source)
    attributes = {name: it.get("StringValue") for name, it in record.get("MessageAttributes", {}).items()}
    if (rule := attributes.get("RULE_ARN")) and (target := attributes.get("TARGET_ARN")):
        return Origin("rule", f"{rule}/{target.rpartition(':')[2]}", (target,), target)
    if topic := envelope_topic(record["Body"]):
        return Origin("topic", topic)
    # With raw delivery, nothing names the topic.
    return Origin("subscription", "sns") if {"RequestID", "ErrorCode"} <= set(attributes) else Origin("unknown")


def request_id(record: Json) -> str | None:
    """Returns the ID that SNS gave to a failed delivery. Each copy of an operation has another."""
    attributes = record.get("MessageAttributes", {})
    is_failure = "RequestID" in attributes and ("ErrorCode" in attributes or envelope_topic(record["Body"]))
    return attributes["RequestID"].get("StringValue") if is_failure else None


def envelope_topic(body: str) -> str | None:
    if '"TopicArn"' in body:
        with suppress(ValueError, RecursionError):
            envelope = json.loads(body)
            if isinstance(envelope, dict) and envelope.get("Type") == "Notification" and "TopicArn" in envelope:
                return str(envelope["TopicArn"])
    return None
