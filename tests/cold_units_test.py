#!/usr/bin/env python3
"""A program has the optimised copy of each inline function that a hot unit calls (meseta_link_first() in tools/cmake).

    tests/cold_units_test.py NM PROGRAM LIBRARY...

The copies of a function are told apart by their sizes.
"""

import collections
import re
import subprocess
import sys
import unittest
from collections.abc import Iterator


def symbols(*files: str) -> Iterator[tuple[str, str, str, int]]:
    """Yields the file or member, the name, the type and the size of each C++ symbol."""
    listed = subprocess.check_output([sys.argv[1], "--defined-only", "--portability", "--print-file-name", "--no-sort", *files], text=True)
    for place, name, kind, size in re.findall(r"(?m)^(.*): (_Z\S+) (\w) \w+ (\w+)$", listed):
        yield place, name, kind, int(size, 16)


class ColdUnits(unittest.TestCase):
    def test_the_linker_has_kept_the_copies_of_the_hot_units(self) -> None:
        hot: dict[str, set[int]] = collections.defaultdict(set)
        cold: dict[str, set[int]] = collections.defaultdict(set)
        for place, name, kind, size in symbols(*sys.argv[3:]):
            if kind == "W" and (unit := re.search(r"(_cold)?_\d+\.cpp\.o\]$", place)):
                (cold if unit[1] else hot)[name].add(size)
        kept = {name: size for _, name, _, size in symbols(sys.argv[2]) if name in hot}
        self.assertTrue([name for name in kept if cold[name] - hot[name]], "no function has both kinds of copies")
        self.assertEqual([name for name, size in kept.items() if size not in hot[name]][:5], [])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
