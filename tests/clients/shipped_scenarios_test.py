#!/usr/bin/env python3
"""The program of the build finds a scenario by its name, in any folder. tests/install/manual_test.py tries an installation."""

import json
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from cluster import MESETA

PROGRAM = Path(MESETA).resolve()
SCENARIOS = Path("scenarios").resolve()


class Names(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))

    def meseta(self, *arguments: str | Path, status: int = 0, program: Path = PROGRAM) -> str:
        ran = subprocess.run([program, *arguments], cwd=self.folder, capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran.stderr if status == 2 else ran.stdout

    def digest(self, scenario: str | Path) -> str:
        return str(json.loads(self.meseta("run", scenario, "--json"))["digest"])

    def test_a_name_gives_the_same_run_as_the_path(self) -> None:
        for name in ("laptop", "examples/batsim"):
            self.assertEqual(self.digest(name), self.digest(SCENARIOS / f"{name}.yaml"))

    def test_each_command_that_takes_a_scenario_takes_a_name(self) -> None:
        self.assertIn("jobs", self.meseta("trace", "swf"))
        self.assertIn("1 seed", self.meseta("check", "swarm-tiny", "--seeds", "1..1"))
        self.assertIn("laptop", self.meseta("sweep", "laptop", "--seeds", "1..1", "--out", "sweep"))
        self.assertIn("fit", self.meseta("plan", "fit", "laptop", "--task", "cpus:0.1", "--seeds", "1..1"))

    def test_a_file_with_the_name_wins_and_a_folder_does_not(self) -> None:
        (self.folder / "laptop").mkdir()
        shutil.copy(SCENARIOS / "laptop.yaml", self.folder / "quickstart")
        self.assertEqual(self.digest("quickstart"), self.digest("laptop"))

    def test_a_scenario_behind_a_link_finds_the_files_above_its_folder(self) -> None:
        (self.folder / "linked").symlink_to(SCENARIOS / "examples")
        self.assertEqual(self.digest("linked/batsim.yaml"), self.digest("examples/batsim"))

    def test_an_unknown_name_is_answered_with_all_names(self) -> None:
        first, names = self.meseta("run", "quikstart", status=2).split("\n", 1)
        self.assertEqual(first, f"meseta: scenario 'quikstart': no such file; expected a file, or one of the scenarios in {SCENARIOS}:")
        files = [*SCENARIOS.glob("*.yaml"), *SCENARIOS.glob("examples/*.yaml")]
        self.assertCountEqual(names.replace(",", " ").split(), [str(file.relative_to(SCENARIOS).with_suffix("")) for file in files])

    def test_all_else_is_a_path_that_does_not_exist(self) -> None:
        for path in ("laptop.yaml", "./laptop", "../scenarios/laptop", "examples/../laptop", "profiles/default", "x" * 65):
            self.assertRegex(self.meseta("run", path, status=2), r"(?i)\Ameseta: .*no such file or directory.*\n\Z", path)

    def test_a_program_without_scenarios_takes_a_name_as_a_path(self) -> None:
        alone = self.folder / "bin/meseta"
        alone.parent.mkdir()
        shutil.copy(PROGRAM, alone)
        self.assertRegex(self.meseta("run", "laptop", status=2, program=alone), r"(?i)\Ameseta: .*no such file or directory.*\n\Z")


if __name__ == "__main__":
    unittest.main()
