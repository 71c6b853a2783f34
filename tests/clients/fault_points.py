"""Arms a fault point (backends/linux/io/os/fault_point.hpp) in a daemon of the test, as a debugger would: no flag can."""

import functools
import mmap
import os
import struct
import subprocess
import unittest
from pathlib import Path

from cluster import MESETA, Daemon

SECTIONS = subprocess.run(["readelf", "--sections", MESETA], capture_output=True, text=True, check=True).stdout
needs_symbols = unittest.skipUnless(".symtab" in SECTIONS, "needs a program with symbols (optional)")


@functools.cache
def address_of_switch() -> int:
    symbols = subprocess.run(["nm", MESETA], capture_output=True, text=True, check=True).stdout
    found = [line.split()[0] for line in symbols.splitlines() if "armed_point" in line]
    assert found, "the program has no symbol armed_point; a test that calls arm() needs @needs_symbols"
    return int(found[0], 16)


def arm(daemon: Daemon, point: str) -> None:
    process = Path(f"/proc/{daemon.process.pid}")
    maps = [line.split() for line in (process / "maps").read_text().splitlines() if line.endswith(os.readlink(process / "exe"))]
    parts = [[int(number, 16) for number in (*fields[0].split("-"), fields[2])] for fields in maps]
    with (process / "exe").open("rb") as file, mmap.mmap(file.fileno(), 0, prot=mmap.PROT_READ) as program:
        place = program.find(point.encode() + b"\0")
        is_relocated = program[16] == 3  # ET_DYN.
    assert place >= 0, f"the program has no fault point '{point}'"
    name = next(begin + place - offset for begin, end, offset in parts if 0 <= place - offset < end - begin)
    with open(process / "mem", "r+b", buffering=0) as memory:
        memory.seek(address_of_switch() + (parts[0][0] if is_relocated else 0))
        memory.write(struct.pack("P", name))
