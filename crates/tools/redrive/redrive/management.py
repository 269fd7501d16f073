"""RabbitMQ's management API, which has the policies and bindings that AMQP does not show."""

import base64
import json
import time
import urllib.request
from collections.abc import Callable
from http.client import HTTPException
from typing import Any
from urllib.error import HTTPError
from urllib.parse import quote, unquote, urlsplit

from .broker import TIMEOUT_SECONDS
from .console import RedriveError, check_certificate
from .records import Json

# Two views of a queue, and how far each can lag with the broker's default intervals. Only statistics have sizes, and
# the policy of a classic queue.
TOTALS, STATISTICS = "?disable_stats=true&enable_queue_totals=true", ""
REFRESH_SECONDS = {TOTALS: 6, STATISTICS: 12}


class Management:
    """Reads one virtual host. It changes nothing."""

    def __init__(self, url: str, amqp_url: str, vhost: str, sleep: Callable[[float], None]) -> None:
        self.url, self.vhost, self.sleep = urlsplit(url), vhost, sleep
        login = self.url if self.url.username else urlsplit(amqp_url)
        self.login = unquote(f"{login.username or 'guest'}:{login.password or 'guest'}")
        self.cache: dict[tuple[str, ...], Any] = {}

    def get(self, *path: str, query: str = "") -> Any:
        """Returns None for what does not exist."""
        # An unescaped character in a password would end up in the path, and so in an error message.
        if self.url.scheme not in {"http", "https"} or "@" in self.url.path + self.url.query + self.url.fragment:
            raise RedriveError("management_url")
        root = (
            f"{self.url.scheme}://{self.url.netloc.rpartition('@')[2]}{self.url.path.rstrip('/').removesuffix('/api')}"
        )
        request = urllib.request.Request("/".join([root, "api", *(quote(part, safe="") for part in path)]) + query)
        request.add_unredirected_header("Authorization", f"Basic {base64.b64encode(self.login.encode()).decode()}")
        try:
            with urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS) as response:
                return json.load(response)
        except (OSError, HTTPException, ValueError) as error:
            if isinstance(error, HTTPError) and error.code == 404 and len(path) > 1:
                return None
            if isinstance(error, HTTPError) and error.code == 503 and path[0] == "health":
                return {"status": "failed"}
            check_certificate(error, "SSL_CERT_FILE")
            raise RedriveError("limit_unknown", queue="/".join(path[2:]) or self.vhost, detail=error) from error

    def has_alarm(self) -> bool:
        """Whether a node is low on memory or disk space. The cluster then blocks every publisher."""
        return dict(self.get("health", "checks", "alarms") or {}).get("status") == "failed"

    def connection_names(self) -> set[str | None]:
        """These lag like statistics. Without the monitoring tag, a user sees only their own connections."""
        return {it.get("user_provided_name") for it in self.get("vhosts", self.vhost, "connections") or []}

    def cached(self, kind: str, *path: str) -> Any:
        if (kind, *path) not in self.cache:
            self.cache[kind, *path] = self.get(kind, self.vhost, *path)
        return self.cache[kind, *path]

    def describe(self, name: str, is_current: Callable[[Json], bool], view: str) -> Json:
        """Waits for a refresh until `is_current` holds. Returns the queue's last description in any case."""
        deadline = time.monotonic() + REFRESH_SECONDS[view]
        while True:
            queue = dict(self.get("queues", self.vhost, name, query=view) or {})
            if not queue or is_current(queue) or time.monotonic() > deadline:
                return queue
            self.sleep(0.05)

    def queue(self, name: str) -> Json:
        """Returns a queue's settings, which are empty if it does not exist."""
        if ("queues", name) not in self.cache:
            queue = self.describe(name, lambda _: True, TOTALS)
            policy = queue.get("policy") or None

            def is_current(it: Json) -> bool:
                return "effective_policy_definition" in it and (it.get("policy") or None) == policy

            is_known = (
                not queue or is_current(queue) or is_current(queue := self.describe(name, is_current, STATISTICS))
            )
            self.cache["queues", name] = queue if is_known else None
        if self.cache["queues", name] is None:
            raise RedriveError("limit_unknown", queue=name, detail="effective_policy_definition")
        return dict(self.cache["queues", name])
