"""Clusters as a real API server has listed them, with the real answers: one line of JSON for each."""

import json
import lzma
from pathlib import Path

from objects import Json

FILE = Path(__file__).with_name("recordings.jsonl.xz")
OBSERVATIONS = FILE.with_name("observations.jsonl.xz")  # These come from clusters with controllers. See forecast.py.


def write(records: list[Json], file: Path = FILE) -> None:
    file.write_bytes(lzma.compress("".join(json.dumps(record) + "\n" for record in records).encode()))


def read(file: Path = FILE) -> list[Json]:
    return [json.loads(line) for line in lzma.decompress(file.read_bytes()).splitlines()]
