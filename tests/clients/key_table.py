"""Reads endpoint_keys.txt, and compares the JSON of pages with it."""

import os
from collections.abc import Iterator
from typing import Any

PLAIN = {"text": (str,), "number": (int, float), "boolean": (bool,), "message": (dict,), "nothing": (type(None),)}


class KeyTable:
    def __init__(self) -> None:
        self.endpoints: list[list[str]] = []  # Daemons, path, type.
        self.keys: dict[str, dict[str, str]] = {}  # For each type of objects, the type of each key.
        self.bases: dict[str, list[str]] = {}
        with open(os.path.join(os.path.dirname(__file__), "endpoint_keys.txt"), encoding="utf-8") as file:
            lines = [line for line in file if line.strip() and not line.startswith("#")]
        name = ""
        for line in lines:
            first, *rest = line.split()
            if line.startswith(" "):
                self.keys[name].update(dict.fromkeys(rest, first))
            elif first.endswith(":"):
                name = first[:-1]
                self.keys[name], self.bases[name] = {}, rest
            else:
                self.endpoints.append([first, *rest])
        self.unseen = {(name, key) for name, keys in self.keys.items() for key in keys if key != "*"}

    def members(self, kind: str) -> Iterator[tuple[str, str, str]]:
        """The type that lists it, the key, and its type."""
        for base in self.bases[kind]:
            yield from self.members(base)
        yield from ((kind, key, inner) for key, inner in self.keys[kind].items())

    def differences(self, value: Any, kind: str, place: str) -> Iterator[str]:
        if type(value) not in PLAIN.get(kind, (list if kind[0] == "[" else dict,)):
            yield f"{place}: expected {kind}, not {value!r}"
        elif kind[0] in "[{":
            for key, inner in enumerate(value) if kind[0] == "[" else value.items():
                yield from self.differences(inner, kind[1:-1], f"{place}[{key}]")
        elif kind not in PLAIN:
            listed = {key.rstrip("?"): inner for _, key, inner in self.members(kind)}
            for owner, key, _ in self.members(kind):
                if key.rstrip("?") in value:
                    self.unseen.discard((owner, key))
                elif key[-1] not in "?*":
                    yield f"{place}.{key}: missing"
            for key, inner in value.items():
                if expected := listed.get(key, listed.get("*")):
                    yield from self.differences(inner, expected, f"{place}.{key}")
                else:
                    yield f"{place}.{key}: not in the table"
