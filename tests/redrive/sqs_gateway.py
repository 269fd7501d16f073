# An HTTP proxy in front of moto that records each call, and lets a test act on it or answer it.

import http.server
import json
import threading
import urllib.request
from contextlib import contextmanager


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        gateway = self.server
        headers = {name: value for name, value in self.headers.items() if name.lower() != "host"}
        data = self.rfile.read(int(self.headers["Content-Length"]))
        action = self.headers["X-Amz-Target"].removeprefix("AmazonSQS.")
        gateway.calls.append(action)
        if error := gateway.before(action, json.loads(data)):
            status, reply = error[0], {"__type": error[1]} if isinstance(error[1], str) else error[1]
        else:
            with urllib.request.urlopen(urllib.request.Request(gateway.upstream, data, headers)) as response:
                status, reply = 200, json.loads(response.read() or "{}")
            gateway.after(action, reply)
        gateway.received += len(reply.get("Messages", []))
        gateway.idle_seconds += 0 if reply.get("Messages") else json.loads(data).get("WaitTimeSeconds", 0)
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(reply).encode())

    def log_message(self, *_):
        pass


@contextmanager
def gateway_to(sqs, before=lambda *_: None, after=lambda *_: None):
    """`before` can return a status and an error code or a reply, and `after` can edit the reply."""
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.upstream, server.before, server.after = f"http://127.0.0.1:{sqs.port}", before, after
        server.calls, server.received, server.idle_seconds = [], 0, 0
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        try:
            yield server
        finally:
            server.shutdown()


def lagging_at(count):
    """Never lowers the DLQ's count."""

    def after(_action, reply):
        if reply.get("Attributes", {}).get("QueueArn", "").removesuffix(".fifo").endswith("-dlq"):
            reply["Attributes"] |= {
                "ApproximateNumberOfMessages": str(count),
                "ApproximateNumberOfMessagesNotVisible": "0",
            }

    return after
