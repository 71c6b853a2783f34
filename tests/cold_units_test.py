#!/usr/bin/env python3
"""The linker cannot give optimised code a function of a cold unit in place of its own copy (cmake/cold_unit.sh).

    tests/cold_units_test.py NM LIBRARY...
"""

import re
import subprocess
import sys
import unittest


class ColdUnits(unittest.TestCase):
    def test_no_function_is_defined_by_both_a_cold_and_a_hot_unit(self) -> None:
        listed = subprocess.run([sys.argv[1], "--defined-only", "--format=sysv", "--print-file-name", *sys.argv[2:]],
                                check=True, text=True, stdout=subprocess.PIPE).stdout
        cold: set[str] = set()
        hot: set[str] = set()
        for unit, function in re.findall(r"(?m)^[^|\n]*:([^:|]+): ?(_Z[^\s|]+) *\|\w+\| *W *\| *FUNC\|", listed):
            (cold if "_cold_" in unit else hot).add(function)
        for unit, table in re.findall(r"(?m)^[^|\n]*:([^:|]+): ?(_Z\w+_S_vtableE[^\s|]*) *\|\w+\| *V ", listed):  # Of std::visit.
            (cold if "_cold_" in unit else hot).add(table)
        self.assertTrue(cold and hot)
        self.assertEqual(sorted(cold & hot)[:5], [])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
