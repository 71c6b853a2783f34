#!/usr/bin/env python3
"""The linker cannot give optimised code a function of a cold unit in place of its own copy (tools/cmake/cold_unit.sh).

    tests/cold_units_test.py NM LIBRARY...
"""

import subprocess
import sys
import unittest


class ColdUnits(unittest.TestCase):
    def test_no_function_is_defined_by_both_a_cold_and_a_hot_unit(self) -> None:
        listed = subprocess.run([sys.argv[1], "--defined-only", "--format=sysv", "--print-file-name", *sys.argv[2:]],
                                check=True, text=True, stdout=subprocess.PIPE).stdout
        cold: set[str] = set()
        hot: set[str] = set()
        for place, _, binding, kind, *_ in (line.split("|") for line in listed.splitlines() if "|" in line):
            unit, _, name = place.rpartition(":")
            name, binding = name.strip(), binding.strip()
            is_function = binding == "W" and kind.strip() == "FUNC"
            is_table_of_visit = binding == "V" and "_S_vtableE" in name
            if name.startswith("_Z") and (is_function or is_table_of_visit):
                (cold if "_cold_" in unit.rpartition(":")[2] else hot).add(name)
        self.assertTrue(cold and hot)
        self.assertEqual(sorted(cold & hot)[:5], [])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
