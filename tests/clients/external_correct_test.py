#!/usr/bin/env python3
"""`meseta check` has no objection to frameworks that follow the docs, while other tests keep the machine busy."""

import unittest

from python_frameworks import EXAMPLES, PLANTED, PYTHON, QUICK, FrameworkCase
from side_by_side import side_by_side
from sizes import FULL_SIZE, sized

OWN_FAULTS = {"lose_call", "lose_answer", "break_stream", "silence_stream", "repeat_update", "rescind_offer", "new_leader",
              "kill_framework", "redirect", "refuse_launch", "maintain", "drain", "take_down"}
SEEDS = range(1, sized(7, 27))  # The first six have a lost launch, a failover and a silent stream.

# The loop of docs/reference/scheduler_api.md, with its pauses.
PATIENT = {
    "from workers import Workers, main": "from workers import Workers, main, time",
    "self.unconfirmed = dict(self.tasks)": "self.unconfirmed, self.wait, self.asked = dict(self.tasks), 5, time.monotonic()",
    "if self.unconfirmed:": """if self.unconfirmed and time.monotonic() >= self.asked + self.wait:
            self.wait, self.asked = min(2 * self.wait, 300), time.monotonic()"""}


class Repaired(FrameworkCase):
    def test_it_passes_each_episode_of_faults(self) -> None:
        report = self.passes(self.workers(), range(1, 33), "--kill", *QUICK)
        self.assertLessEqual(OWN_FAULTS, set(report["faults_struck"]))

    def test_the_framework_of_the_catalogue_passes_without_a_bug(self) -> None:
        self.passes(PLANTED, range(1, 30))


@unittest.skipUnless(FULL_SIZE, "needs FULL_SIZE=1 (optional)")
class ManySeeds(FrameworkCase):
    """500 seeds in parts, as each case has a time limit."""

    missing: list[set[str]] = []  # For each part, the kinds that never struck.

    def passes_seeds(self, first: int, last: int) -> None:
        report = self.passes(self.workers(), range(first, last + 1), "--kill", *QUICK)
        self.assertLessEqual(OWN_FAULTS, set(report["faults_struck"]))
        self.passes(PLANTED, range(first, last + 1))
        self.missing.append(set(report["kinds_missing"]))
        if len(self.missing) == 4:
            self.assertEqual(set.intersection(*self.missing), set())

    def test_seeds_1_to_125(self) -> None:
        self.passes_seeds(1, 125)

    def test_seeds_126_to_250(self) -> None:
        self.passes_seeds(126, 250)

    def test_seeds_251_to_375(self) -> None:
        self.passes_seeds(251, 375)

    def test_seeds_376_to_500(self) -> None:
        self.passes_seeds(376, 500)


class Others(FrameworkCase):
    def test_the_loop_of_the_page_on_reconciliation_passes_with_the_default_times(self) -> None:
        self.passes(self.workers(PATIENT), SEEDS)

    def test_the_batch_framework_passes(self) -> None:
        self.expected_warnings = ("ends-with-failure",)  # It ends with status 1 if a task has failed.
        scenario = self.scenario("{tasks: [{duration: {min: 10s, max: 3m}}]}")
        self.passes([*PYTHON, "-B", str(EXAMPLES / "batch.py"), "--master", "{master}", "20", "true"], SEEDS, *QUICK, scenario=scenario)


if not FULL_SIZE:  # Each part of the 500 seeds uses all processors.
    load_tests = side_by_side

if __name__ == "__main__":
    unittest.main()
