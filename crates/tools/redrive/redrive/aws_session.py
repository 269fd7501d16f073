"""The AWS sign-in, which lasts as long as the process."""

import sys
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from functools import cache, partial
from typing import Any

from .console import Console, RedriveError
from .records import Json

# botocore stops using credentials this long before they expire.
RENEWAL_MARGIN = timedelta(minutes=10)
MAX_SIGN_INS = 3


def signed_in(console: Console, sign_in: Callable[[], Json]) -> Json:
    """A code is easily mistyped, so it is asked for again."""
    from botocore.exceptions import ClientError, ParamValidationError

    for attempt in range(1, MAX_SIGN_INS + 1):
        if console.is_driven:
            # `dlq-lab redrive` answers once its spinner, which would erase the prompt, has stopped.
            console.event("prompt")
            sys.stdin.buffer.readline()
        try:
            return sign_in()
        except (ClientError, ParamValidationError) as error:
            console.say("sign_in_refused", attempt=attempt, limit=MAX_SIGN_INS, detail=error)
    raise RedriveError("sign_in_failed")


def renewing_with_mfa(console: Console, sign_in: Callable[[], Json]) -> Callable[[], Json]:
    """Asks for a new code when a role's credentials expire. By itself, botocore asks once and then fails."""
    credentials: Json = {}

    def current() -> Json:
        if not credentials or datetime.fromisoformat(credentials["expiry_time"]) - datetime.now(UTC) <= RENEWAL_MARGIN:
            credentials.update(signed_in(console, sign_in))
            console.event("signed_in")
        return dict(credentials)

    return current


@cache
def aws_session(region: str | None, language: str, is_driven: bool) -> Any:
    import boto3
    import botocore.credentials

    botocore.credentials.create_mfa_serial_refresher = partial(renewing_with_mfa, Console(language, is_driven))
    return boto3.Session(region_name=region)
