"""AMQP properties whose headers keep their wire types. pika would turn every integer or float into one type."""

import struct
from dataclasses import dataclass
from typing import Any

from .records import Json, to_json

# The size of each fixed-size field type, by its tag. The others start with their length.
FIELD_SIZES = {
    tag: size for tags, size in {b"V": 0, b"tbB": 1, b"Uus": 2, b"Iif": 4, b"D": 5, b"LldT": 8}.items() for tag in tags
}
HAS_CONTENT_TYPE, HAS_CONTENT_ENCODING, HAS_HEADERS = 0x80, 0x40, 0x20


def wire_properties_class() -> Any:
    """Returns a class that pika passes through without decoding, and makes pika use it for deliveries."""
    from pika import spec

    class WireProperties(spec.BasicProperties):
        def __init__(self, wire: bytes = b"") -> None:
            super().__init__()
            self.wire = wire

        def decode(self, encoded: bytes, offset: int = 0) -> Any:
            self.wire = bytes(encoded[offset:])
            return self

        def encode(self) -> list[bytes]:
            return [self.wire]

    spec.props[spec.BasicProperties.INDEX] = WireProperties
    return WireProperties


def headers_offset(wire: bytes) -> int:
    offset = 2
    for flag in (HAS_CONTENT_TYPE, HAS_CONTENT_ENCODING):
        if wire[0] & flag:
            offset += 1 + wire[offset]
    return offset


def sized_end(wire: bytes, offset: int) -> int:
    return offset + 4 + int.from_bytes(wire[offset : offset + 4])


@dataclass
class Properties:
    # pika's object for everything but the headers.
    fields: Any
    # Each header's type tag and value, as they were received.
    headers: dict[bytes, bytes]

    @classmethod
    def decode(cls, wire: bytes) -> "Properties":
        from pika import spec

        headers = {}
        if wire[0] & HAS_HEADERS:
            start = headers_offset(wire)
            offset, end = start + 4, sized_end(wire, start)
            while offset < end:
                value = offset + 1 + wire[offset]
                size = FIELD_SIZES.get(wire[value])
                after = sized_end(wire, value + 1) if size is None else value + 1 + size
                headers[wire[offset + 1 : value]] = wire[value:after]
                offset = after
            wire = wire[:start] + bytes(4) + wire[end:]
        fields = spec.BasicProperties()
        fields.decode(wire)
        return cls(fields, headers)

    def encode(self) -> bytes:
        if self.headers:
            self.fields.headers = {}
        wire = b"".join(self.fields.encode())
        if not self.headers:
            return wire
        table = b"".join(bytes([len(name)]) + name + value for name, value in self.headers.items())
        start = headers_offset(wire)
        return wire[:start] + struct.pack(">I", len(table)) + table + wire[start + 4 :]

    def set(self, name: str, value: str | bytes) -> None:
        text = value.encode() if isinstance(value, str) else value
        self.headers[name.encode()] = b"S" + struct.pack(">I", len(text)) + text

    def get(self, name: bytes) -> Any:
        """Returns a header as pika decodes it, or its bytes if pika cannot, as for a timestamp in milliseconds."""
        from pika import data

        if name not in self.headers:
            return None
        try:
            return data.decode_value(self.headers[name], 0)[0]
        except (OverflowError, OSError, ValueError):
            return self.headers[name]

    def to_json(self) -> Json:
        shown = {name: value for name, value in vars(self.fields).items() if value is not None}
        if "headers" in shown or self.headers:
            shown["headers"] = {name.decode(errors="backslashreplace"): self.get(name) for name in self.headers}
        return dict(to_json(shown))
