"""Clusters as a real API server has listed them, with the real answers: one line of JSON for each."""

import json
import lzma
from pathlib import Path

from objects import Json

FILE = Path(__file__).with_name("recordings.jsonl.xz")


def write(records: list[Json]) -> None:
    FILE.write_bytes(lzma.compress("".join(json.dumps(record) + "\n" for record in records).encode()))


def read() -> list[Json]:
    return [json.loads(line) for line in lzma.decompress(FILE.read_bytes()).splitlines()]
