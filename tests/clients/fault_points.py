"""Arms a fault point (backends/linux/io/os/fault_point.hpp) in a daemon of the test, as a debugger would: no flag can."""

import functools
import os
import struct
import subprocess
import unittest
from pathlib import Path

from cluster import MESETA, Daemon


@functools.cache
def address_of_switch() -> int:
    symbols = subprocess.run(["nm", MESETA], capture_output=True, text=True, check=True).stdout
    found = [line.split()[0] for line in symbols.splitlines() if "armed_point" in line]
    if not found:
        raise unittest.SkipTest("needs a program with symbols (optional)")
    return int(found[0], 16)


def arm(daemon: Daemon, point: str) -> None:
    process = Path(f"/proc/{daemon.process.pid}")
    program = (process / "exe").read_bytes()
    maps = [line.split() for line in (process / "maps").read_text().splitlines() if line.endswith(os.readlink(process / "exe"))]
    parts = [[int(number, 16) for number in (*fields[0].split("-"), fields[2])] for fields in maps]
    place = program.index(point.encode() + b"\0")
    name = next(begin + place - offset for begin, end, offset in parts if 0 <= place - offset < end - begin)
    is_relocated = program[16] == 3  # ET_DYN.
    with open(process / "mem", "r+b", buffering=0) as memory:
        memory.seek(address_of_switch() + (parts[0][0] if is_relocated else 0))
        memory.write(struct.pack("P", name))
