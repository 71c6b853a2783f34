#!/usr/bin/env python3
"""Runs the examples of the pages about planning that have no pictures."""

import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA
from manual_page import check_page


class Planning(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "scenarios").symlink_to(Path("scenarios").resolve())

    def save_scenarios(self, page: str) -> None:
        for scenario, name in re.findall(r"```yaml\n(name: ([\w-]+)\n.*?)```", Path(page).read_text(encoding="utf-8"), re.DOTALL):
            (self.folder / f"{name}.yaml").write_text(scenario, encoding="utf-8")

    def follow(self, page: str, commands: int) -> None:
        self.save_scenarios(page)
        check_page(self, page, self.folder, commands, lambda text: text, patience=180)

    def test_one_file_and_one_command_decide_a_purchase(self) -> None:
        self.follow("docs/planning/buying.md", 1)

    def test_a_spare_agent_shortens_the_outage(self) -> None:
        self.follow("docs/planning/scenarios.md", 2)

    def test_a_trace_is_replayed_and_scaled(self) -> None:
        self.follow("docs/planning/workloads.md", 2)

    def test_a_sweep_finds_the_cheapest_size(self) -> None:
        self.follow("docs/planning/sweeps.md", 1)

    def test_a_sweep_benchmarks_an_sla(self) -> None:
        self.follow("docs/planning/sla.md", 2)

    def test_the_example_of_priorities_meets_its_goal(self) -> None:
        self.save_scenarios("docs/reference/simulator.md")
        subprocess.run([MESETA, "run", self.folder / "priorities.yaml"], check=True, stdout=subprocess.DEVNULL)


if __name__ == "__main__":
    unittest.main()
