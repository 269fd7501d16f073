"""The AWS sign-in, which lasts as long as the process."""

import sys
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from functools import cache, partial
from typing import Any

from .console import Console
from .records import Json

# botocore stops using credentials this long before they expire.
RENEWAL_MARGIN = timedelta(minutes=10)


def renewing_with_mfa(is_driven: bool, sign_in: Callable[[], Json]) -> Callable[[], Json]:
    """Asks for a new code when a role's credentials expire. By itself, botocore asks once and then fails."""
    credentials: Json = {}

    def current() -> Json:
        if not credentials or datetime.fromisoformat(credentials["expiry_time"]) - datetime.now(UTC) <= RENEWAL_MARGIN:
            console = Console("en", is_driven)
            if is_driven:
                # `dlq-lab redrive` answers once its spinner, which would erase the prompt, has stopped.
                console.event("prompt")
                sys.stdin.buffer.readline()
            credentials.update(sign_in())
            console.event("signed_in")
        return dict(credentials)

    return current


@cache
def aws_session(region: str | None, is_driven: bool) -> Any:
    import boto3
    import botocore.credentials

    botocore.credentials.create_mfa_serial_refresher = partial(renewing_with_mfa, is_driven)
    return boto3.Session(region_name=region)
