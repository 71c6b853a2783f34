"""Turns the JSON of a message of mesos.proto into protobuf and back. The two versions of the API differ only in the names."""

import functools
import pathlib
import re
import struct
from typing import Any, NamedTuple

import wire
from messages import Json

SCHEMA = pathlib.Path(__file__).resolve().parents[2] / "libs/api/mesos/v1/mesos.proto"
TOKENS = r"(message|enum|oneof)\s+(\w+)\s*\{|(\})|(repeated\s+)?([\w.]+\s+)?(\w+)\s*=\s*(\d+)\s*[\[;]"


class Field(NamedTuple):
    number: int
    kind: str  # Empty for a value of an enum.
    is_repeated: bool


@functools.cache
def types() -> dict[str, dict[str, Field]]:
    """Messages and enums, by names such as `Offer.Operation`."""
    found: dict[str, dict[str, Field]] = {}
    scopes = [""]
    for keyword, name, end, repeated, kind, field, number in re.findall(TOKENS, re.sub(r"(?s)//[^\n]*|/\*.*?\*/", "", SCHEMA.read_text())):
        if keyword:
            scopes.append(scopes[-1] if keyword == "oneof" else f"{scopes[-1]}.{name}".lstrip("."))
            found.setdefault(scopes[-1], {})
        elif end:
            scopes.pop()
        else:
            found[scopes[-1]][field] = Field(int(number), kind.strip(), bool(repeated))
    return found


def resolved(kind: str, scope: str) -> str:
    while scope and f"{scope}.{kind}" not in types():
        scope = scope.rpartition(".")[0]
    return f"{scope}.{kind}".lstrip(".")


def encode_value(kind: str, content: Any) -> tuple[int, bytes]:
    if kind in wire.SCALARS:
        return wire.encode_value(kind, content)
    if kind not in types():
        return 0, wire.varint(int(content) % 2**64)
    return (0, wire.varint(types()[kind][content].number)) if isinstance(content, str) else (2, wire.with_size(encode(kind, content)))


def encode(message: str, content: Json) -> bytes:
    out = b""
    for name, given in content.items():
        field = types()[message][name]
        for one in given if field.is_repeated else [given]:
            wire_type, data = encode_value(resolved(field.kind, message), one)
            out += wire.varint(field.number << 3 | wire_type) + data
    return out


def parts(data: bytes) -> dict[int, list[Any]]:
    """The numbers and bytes of a message, by the numbers of its fields."""
    found: dict[int, list[Any]] = {}
    at = 0
    while at < len(data):
        tag, at = wire.take_varint(data, at)
        part, at = wire.take_value(data, at, tag & 7)
        found.setdefault(tag >> 3, []).append(part)
    return found


def decode_value(kind: str, part: Any) -> Any:
    if kind in wire.SCALARS:
        return wire.decode_value(kind, part)
    if kind not in types():
        return part if kind.startswith("u") else struct.unpack("q", struct.pack("Q", part))[0]
    return decode(kind, part) if isinstance(part, bytes) else {field.number: name for name, field in types()[kind].items()}[part]


def decode(message: str, data: bytes) -> Json:
    found = parts(data)
    content: Json = {}
    for name, field in types()[message].items():
        if values := [decode_value(resolved(field.kind, message), part) for part in found.get(field.number, [])]:
            content[name] = values if field.is_repeated else values[-1]
    return content
