"""Recognizes a job that its worker republishes for a retry, without the headers of the redrive."""

import json
from contextlib import suppress
from typing import NamedTuple

from .records import Json


class Job(NamedTuple):
    """A job keeps its ID through its retries, and counts them."""

    id: str
    retries: int


def job_of(body: bytes, headers: Json) -> Job | None:
    """Celery has both in the headers, and Dramatiq in the body."""
    with suppress(ValueError, LookupError, TypeError, AttributeError, RecursionError):
        if "task" in headers and "id" in headers:
            return Job(str(headers["id"]), int(headers.get("retries") or 0))
        if b'"actor_name"' in body:
            fields = json.loads(body)
            return Job(str(fields["message_id"]), int(fields["options"].get("retries") or 0))
    return None
