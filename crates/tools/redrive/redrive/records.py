"""Reading and writing JSON records."""

import base64
import hashlib
import json
import math
from datetime import UTC, datetime
from decimal import Decimal
from typing import Any, TypeVar

Json = dict[str, Any]
T = TypeVar("T")


def to_json(value: object) -> Any:
    """Converts the clients' values to JSON as the AWS CLI and the management API show them."""
    if isinstance(value, dict):
        return {to_json(key): to_json(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [to_json(item) for item in value]
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    if isinstance(value, datetime):
        return int(value.replace(tzinfo=value.tzinfo or UTC).timestamp())
    is_text = isinstance(value, Decimal) or (isinstance(value, float) and not math.isfinite(value))
    return str(value) if is_text else value


def json_line(value: Json) -> bytes:
    return json.dumps(value, separators=(",", ":")).encode() + b"\n"


def digest(*parts: object) -> str:
    return hashlib.sha256(json.dumps(to_json(parts), sort_keys=True).encode()).hexdigest()


def rfc3339(at: datetime, timespec: str = "seconds") -> str:
    return at.astimezone(UTC).isoformat(timespec=timespec).replace("+00:00", "Z")


def required(record: object, key: str, kind: type[T]) -> T:
    value = record.get(key) if isinstance(record, dict) else None
    if not isinstance(value, kind) or (isinstance(value, int) and value < 0):
        raise ValueError(key)
    return value


def optional(record: Json, key: str) -> str | None:
    return None if record.get(key) is None else required(record, key, str)


def timestamp(record: Json, key: str) -> datetime:
    value = datetime.fromisoformat(required(record, key, str))
    if value.tzinfo is None:
        raise ValueError(key)
    return value


def check_header(record: object, header: Json) -> None:
    for key, value in header.items():
        if required(record, key, type(value)) != value:
            raise ValueError(key)
