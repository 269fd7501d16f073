# A DLQ that can delay messages, as in RabbitMQ 4.3, is not read. A stand-in for the management API adds the setting.

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from brokers import RabbitQueues, order
from operator_shell import ARCHIVE, EXECUTE, Shell


@contextmanager
def management_with(rabbitmq: RabbitQueues, argument: str | None, policy: str | None) -> Iterator[str]:
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            reply = rabbitmq.api(self.path.removeprefix("/api/"))
            if reply.get("name") == rabbitmq.dlq:
                reply["arguments"] |= {"x-delayed-retry-type": argument} if argument else {}
                reply["effective_policy_definition"] = {"delayed-retry-type": policy} if policy else {}
            self.send_response(200)
            self.end_headers()
            self.wfile.write(json.dumps(reply).encode())

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.005], daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


@pytest.mark.parametrize(("argument", "policy"), [("all", None), (None, "returned"), ("disabled", "failed")])
def test_the_dlq_is_refused(shell: Shell, rabbitmq: RabbitQueues, argument: str | None, policy: str | None) -> None:
    rabbitmq.use_quorum_dlq(-1)
    shell.plan(rabbitmq, [order("a")], [order("b")])
    with management_with(rabbitmq, argument, policy) as url:
        for command in (("export",), EXECUTE, (*ARCHIVE, "--held")):
            assert "delayed_retry: " in shell.run(rabbitmq, *command, "--management-url", url, status=2)


def test_a_policy_can_disable_the_argument(shell: Shell, rabbitmq: RabbitQueues) -> None:
    rabbitmq.use_quorum_dlq(-1)
    with management_with(rabbitmq, "all", "disabled") as url:
        shell.run(rabbitmq, "export", "--management-url", url)
