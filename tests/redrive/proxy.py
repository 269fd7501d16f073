# A TCP proxy that pauses one request or its response, so that a test can fail an exact step.

import select
import socket
import socketserver
import threading
from contextlib import suppress
from queue import SimpleQueue
from typing import Any, Literal

Phase = Literal["request", "response"]


class Proxy(socketserver.ThreadingTCPServer):
    """Pauses at the `nth` request that contains `marker`. All other traffic passes through."""

    daemon_threads = True

    def __init__(self, upstream: int, marker: bytes, phase: Phase, nth: int = 1) -> None:
        super().__init__(("127.0.0.1", 0), socketserver.BaseRequestHandler)
        self.upstream, self.marker, self.phase, self.nth = upstream, marker, phase, nth
        self.port = self.server_address[1]
        self.requests = 0
        self.paused = threading.Event()
        self.replies: SimpleQueue[bytes | tuple[bytes, int] | None] = SimpleQueue()
        threading.Thread(target=self.serve_forever, args=[0.005], daemon=True).start()

    def resume(self) -> None:
        self.replies.put(None)

    def interject(self, reply: bytes, dropped: int = 0) -> None:
        """Sends the client a reply, and resumes without the first `dropped` bytes of the paused data."""
        self.replies.put((reply, dropped))

    def disconnect(self, reply: bytes = b"") -> None:
        """Discards the paused data, and closes that connection after an optional reply."""
        self.replies.put(reply)

    def server_close(self) -> None:
        self.disconnect()
        self.shutdown()
        super().server_close()

    def finish_request(self, request: Any, client_address: object) -> None:
        with suppress(ConnectionError), socket.create_connection(("127.0.0.1", self.upstream)) as broker:
            for end in (request, broker):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.relay(request, broker)

    def relay(self, client: socket.socket, broker: socket.socket) -> None:
        pause_at = None
        while True:
            sender = select.select([client, broker], [], [])[0][0]
            if not (data := sender.recv(1 << 16)):
                return
            if sender is client and self.marker in data:
                self.requests += 1
                if self.requests == self.nth:
                    pause_at = client if self.phase == "request" else broker
            if sender is pause_at:
                pause_at = None
                self.paused.set()
                if isinstance(reply := self.replies.get(), tuple):
                    client.sendall(reply[0])
                    data = data[reply[1] :]
                elif reply is not None:
                    client.sendall(reply)
                    # Closing with unread data would reset the connection and lose the reply.
                    while reply and client.recv(1 << 16):
                        pass
                    return
            (broker if sender is client else client).sendall(data)


def http_response(status: int, body: str) -> bytes:
    return f"HTTP/1.1 {status} Status\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode()
