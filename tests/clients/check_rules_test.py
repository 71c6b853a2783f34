"""`meseta check` runs the whole scenario, with its rules and stages."""

import tempfile
import unittest
from pathlib import Path

from cluster import meseta

CLUSTER = """name: s
duration: 1m
cluster: [{name: a, count: 2, resources: "cpus:8;mem:8192"}]
"""
APART = """rules: [{name: db, labels: {app: db}, anti_affinity: [{tasks: [app == db]}]}]
frameworks: [{name: db, rules: db, service: {instances: 3, task: {resources: "cpus:1;mem:64"}}}]
"""
STAGES = """frameworks:
  - name: f
    stages:
      - {name: early, task: {resources: "cpus:1;mem:64"}, duration: 10s}
      - {name: later, after: [early], task: {resources: "cpus:1;mem:64"}, duration: 10s}
"""


class CheckRulesTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def check(self, scenario: str, *flags: str) -> int:
        path = self.folder / "s.yaml"
        path.write_text(scenario)
        return meseta("check", str(path), "--seeds=1", "--faults=none", f"--out={self.folder}", *flags).returncode

    def test_a_wait_for_a_rule_fails_and_so_does_the_shrunk_scenario(self) -> None:
        self.assertEqual(self.check(CLUSTER + APART), 3)
        shrunk = (self.folder / "s-1.yaml").read_text()
        self.assertIn("anti_affinity", shrunk)
        self.assertEqual(self.check(shrunk, "--fail-fast"), 3)

    def test_a_stage_waits_for_the_one_before(self) -> None:
        history = str(self.folder / "history.bin")
        self.assertEqual(self.check(CLUSTER + STAGES, "--history", history), 0)
        events = meseta("replay", "--print", history).stdout
        self.assertLess(events.index("TASK_FINISHED"), events.index("later"))


if __name__ == "__main__":
    unittest.main()
