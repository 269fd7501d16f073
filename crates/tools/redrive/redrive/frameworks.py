"""Recognizes the frameworks whose messages a redrive could lose."""

import base64
import json
from contextlib import suppress

from .records import Json

# Celery publishes a retry to the exchange that delivered the task.
CELERY = "celery"
# Symfony Messenger discards a message that fails after it has been in the failure transport.
SYMFONY_FAILURE = "symfony_failure"
SYMFONY_STAMP = "SentToFailureTransportStamp"


def framework_of(body: bytes, headers: Json) -> str | None:
    if has_symfony_stamp(body, headers):
        return SYMFONY_FAILURE
    return CELERY if is_celery_task(body, headers) else None


def has_symfony_stamp(body: bytes, headers: Json) -> bool:
    """A stamp is a header, which SQS has inside an attribute. PHP's serializer puts it in the body, maybe as base64."""
    with suppress(ValueError):
        body += base64.b64decode(body, validate=True)
    return SYMFONY_STAMP in str(headers) or SYMFONY_STAMP.encode() in body


def is_celery_task(body: bytes, headers: Json) -> bool:
    """Protocol 2 names the task in the headers, and protocol 1 in the body."""
    if {"task", "id"} <= headers.keys():
        return True
    with suppress(ValueError, AttributeError, RecursionError):
        return b'"task"' in body and {"task", "id"} <= json.loads(body).keys()
    return False
