#!/usr/bin/env python3
"""`meseta check` has no objection to frameworks that follow the docs, while other tests keep the machine busy."""

import unittest

from python_frameworks import EXAMPLES, PYTHON, QUICK, FrameworkCase

# The loop of docs/frameworks/reconciliation.md, with its pauses.
PATIENT = {
    "from workers import Workers, main": "from workers import Workers, main, time",
    "self.unconfirmed = dict(self.tasks)": "self.unconfirmed, self.wait, self.asked = dict(self.tasks), 5, time.monotonic()",
    "if self.unconfirmed:": """if self.unconfirmed and time.monotonic() >= self.asked + self.wait:
            self.wait, self.asked = min(2 * self.wait, 300), time.monotonic()"""}


class Correct(FrameworkCase):
    def test_the_repaired_framework_passes_500_seeds(self) -> None:
        report = self.passes(self.workers(), range(1, 501), "--kill", *QUICK)
        self.assertEqual(report["kinds_missing"], [])
        self.assertGreater(report["faults_struck"]["kill_framework"], 10)

    def test_the_loop_of_the_page_on_reconciliation_passes_with_the_default_times(self) -> None:
        self.passes(self.workers(PATIENT), range(1, 31))

    def test_the_batch_framework_passes(self) -> None:
        self.expected_warnings = ("crashed",)  # It ends with status 1 if a task has failed.
        scenario = self.scenario("{tasks: [{duration: {min: 10s, max: 3m}}]}")
        self.passes([*PYTHON, "-B", str(EXAMPLES / "batch.py"), "--master", "{master}", "20", "true"], range(1, 31), *QUICK,
                    scenario=scenario)


if __name__ == "__main__":
    unittest.main()
