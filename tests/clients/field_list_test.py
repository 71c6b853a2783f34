#!/usr/bin/env python3
"""Checks that field_effects.txt names a test for each field that is applied or passed on."""

import importlib
import os
import sys
import unittest
from collections.abc import Iterator
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

Cell = tuple[str, str, str]  # Section, field and containerizer.
COLUMNS = ["mesos", "docker", "process", "module"]


def applied_cells() -> Iterator[Cell]:
    """Another test holds the page to the table in the source."""
    for section in Path("docs/reference/fields.md").read_text(encoding="utf-8").split("\n## "):
        title, *lines = section.splitlines()
        for line in (line for line in lines if line.startswith("| `")):
            fields, results = (cell.strip() for cell in line.split("|")[1:3])
            for names, _, result in (part.rpartition(": ") for part in results.split("; ")):
                if result.startswith(("applied", "passed on")):
                    columns = names.split(", ") if names else COLUMNS
                    yield from ((title, field.strip("`"), column) for field in fields.split(", ") for column in columns)


def shown_cells() -> Iterator[tuple[str, Cell]]:
    """Each with its test."""
    tests: dict[str, str] = {}
    for line in Path("tests/clients/field_effects.txt").read_text(encoding="utf-8").splitlines():
        if line.startswith(" "):
            section, fields = line.strip().split(": ")
            yield from ((test, (section, field, column)) for field in fields.split() for column, test in tests.items())
        elif line and not line.startswith("#"):
            name, *columns = line.split()
            tests = {column: name if "." in name else f"{'docker_' * (column == 'docker')}field_effects_test.{column.title()}.{name}"
                     for column in columns or COLUMNS}


class Effects(unittest.TestCase):
    def test_each_applied_field_and_no_other_has_a_test(self) -> None:
        self.assertEqual(set(applied_cells()), {cell for _, cell in shown_cells()})

    def test_each_of_these_tests_exists(self) -> None:
        for name in sorted({name for name, _ in shown_cells()}):
            with self.subTest(name):
                module, case, method = name.split(".")
                self.assertTrue(module.endswith("_test"))
                self.assertIn(method, unittest.TestLoader().getTestCaseNames(getattr(importlib.import_module(module), case)))


if __name__ == "__main__":
    unittest.main()
