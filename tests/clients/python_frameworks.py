"""Runs `meseta check` with the example scenario, and with changed copies of the Python frameworks in the docs."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

from cluster import MESETA

EXAMPLES = Path("docs/examples/python")
SCENARIO = "scenarios/examples/external.yaml"
PYTHON = [sys.executable, "-S"]  # Hundreds of them start, and none needs a package.
QUICK = ["--settle", "8s", "--speed", "60"]  # A framework needs 6 s to leave a silent stream.
QUICKER = ["--settle", "4s", "--speed", "60"]  # For faults that leave no stream silent.
PLANTED = [*PYTHON, "tests/clients/planted_bugs.py", "{master}"]  # The name of a bug can follow.


def run_check(command: list[str], *flags: str, scenario: str = SCENARIO) -> subprocess.CompletedProcess[str]:
    shrinking = [] if "--fail-fast" in flags else ["--repeat", "0"]
    return subprocess.run([MESETA, "check", scenario, "--json", *shrinking, *flags, "--", *command],
                          capture_output=True, text=True, check=False)


def verdict(command: list[str], *flags: str) -> dict[str, Any]:
    report: dict[str, Any] = json.loads(run_check(command, *flags).stdout)
    return report


class FrameworkCase(unittest.TestCase):
    expected_warnings: tuple[str, ...] = ()

    def folder(self) -> Path:
        return Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))

    def copy(self, replacements: dict[str, str]) -> Path:
        """Each replaced text must be in the examples of workers exactly once."""
        sources = {file.name: file.read_text(encoding="utf-8") for file in [EXAMPLES / "connection.py", *EXAMPLES.glob("workers*.py")]}
        for old, new in replacements.items():
            self.assertEqual(sum(text.count(old) for text in sources.values()), 1, old)
            sources = {name: text.replace(old, new) for name, text in sources.items()}
        folder = self.folder()
        for name, text in sources.items():
            (folder / name).write_text(text, encoding="utf-8")
        return folder

    def workers(self, replacements: dict[str, str] | None = None) -> list[str]:
        """The command of the correct framework, after the replacements."""
        return [*PYTHON, str(self.copy(replacements or {}) / "workers_repaired.py"), "{master}", "{folder}"]

    def check(self, command: list[str], *flags: str, status: int, scenario: str = SCENARIO) -> dict[str, Any]:
        ran = run_check(command, *flags, scenario=scenario)
        self.assertEqual(ran.returncode, status, ran.stdout[:8000] + ran.stderr[-2000:])
        report: dict[str, Any] = json.loads(ran.stdout)
        self.assertEqual(report["errors"], [])
        return report

    def passes(self, command: list[str], seeds: range, *flags: str, scenario: str = SCENARIO) -> dict[str, Any]:
        report = self.check(command, "--seeds", f"{seeds[0]}..{seeds[-1]}", *flags, status=0, scenario=scenario)
        warnings = [one for one in report["warnings"] if one["rule"] not in self.expected_warnings]
        self.assertEqual((report["seeds"], report["failures"], warnings), (len(seeds), [], []))
        return report

    def scenario(self, external: str) -> str:
        """The example with this section, and without its goal."""
        file = self.folder() / "scenario.yaml"
        head, _ = Path(SCENARIO).read_text(encoding="utf-8").split("\nexternal:")
        file.write_text(f"{head}\nexternal: {external}\n", encoding="utf-8")
        return str(file)
