"""A proxy between a real driver and PostgreSQL, which can delay or fail any statement."""

import asyncio
import struct
from contextlib import suppress
from enum import Enum

SOCKET = ".s.PGSQL.5432"
# The server raises the error itself, so that it aborts the transaction as a real timeout does.
TIME_OUT = "DO $$ BEGIN RAISE query_canceled USING MESSAGE = 'canceling statement due to statement timeout'; END $$"


class Fault(Enum):
    FAILS = "fails"
    FAILS_LATE = "takes effect and then fails"
    CRASH = "meets a crash"


async def read_message(reader):
    header = await reader.readexactly(5)
    return header + await reader.readexactly(struct.unpack("!I", header[1:])[0] - 4)


async def read_until(reader, last_types):
    messages = [await read_message(reader)]
    while messages[-1][:1] not in last_types:
        messages.append(await read_message(reader))
    return messages


def first_word(request):
    """Of a simple query or a parse. A statement that was prepared earlier has none."""
    kind, fields = request[0][:1], request[0][5:].split(b"\0")
    text = {b"Q": fields[0], b"P": fields[1] if len(fields) > 1 else b""}.get(kind, b"")
    return next(iter(text.decode().upper().replace(";", " ").split()), "")


class Connection:
    """One connection to the server."""

    def __init__(self, reader, writer):
        self.reader, self.writer = reader, writer
        self.is_in_transaction = False

    async def exchange(self, request):
        self.writer.write(b"".join(request))
        response = await read_until(self.reader, [b"Z"])
        self.is_in_transaction = response[-1][5:] != b"I"
        return b"".join(response)

    async def query(self, text):
        body = text.encode() + b"\0"
        return await self.exchange([b"Q", struct.pack("!I", len(body) + 4), body])

    async def close(self):
        """The server closes its end only after it has released the connection's locks."""
        with suppress(OSError):
            self.writer.write_eof()
            await self.reader.read()
        self.writer.close()


class Proxy:
    def __init__(self, server_folder):
        self.server_folder = server_folder
        self.connections = set()
        self.plan(None)

    def plan(self, fault_of):
        """`fault_of` is an async function of a statement's number, counted from now. It returns a fault or None."""
        self.fault_of = fault_of
        self.statements = 0
        self.has_failed_rollback = False

    async def listen(self, folder):
        return await asyncio.start_unix_server(self.serve, f"{folder}/{SOCKET}")

    async def serve(self, reader, writer):
        server = Connection(*await asyncio.open_unix_connection(f"{self.server_folder}/{SOCKET}"))
        self.connections.add(server)
        try:
            length = await reader.readexactly(4)
            startup = await reader.readexactly(struct.unpack("!I", length)[0] - 4)
            writer.write(await server.exchange([length, startup]))
            while (request := await read_until(reader, [b"Q", b"S", b"X"]))[-1][:1] != b"X":
                number = self.statements
                self.statements += 1
                fault = self.fault_of and await self.fault_of(number)
                if fault == Fault.CRASH:
                    break
                writer.write(await (self.fail(server, request, fault) if fault else server.exchange(request)))
        except (asyncio.IncompleteReadError, ConnectionError):
            pass
        finally:
            await server.close()
            self.connections.remove(server)
            writer.close()

    async def fail(self, server, request, fault):
        """A COMMIT or a ROLLBACK ends its transaction even if it fails, and a BEGIN that fails starts none."""
        word = first_word(request)
        is_rollback = word in ("ROLLBACK", "ABORT")
        self.has_failed_rollback |= is_rollback
        took_effect = fault == Fault.FAILS_LATE and word not in ("BEGIN", "START")
        if took_effect or is_rollback:
            await server.exchange(request)
        elif word in ("COMMIT", "END"):
            await server.query("ROLLBACK")
        return await server.query(TIME_OUT)
