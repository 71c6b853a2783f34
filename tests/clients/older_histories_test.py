#!/usr/bin/env python3
"""Histories that the released programs have recorded replay to their digests."""

import subprocess
import tempfile
import unittest
from pathlib import Path

from cluster import MESETA
from releases import ROOT, Has, Release, for_each_release

SCENARIO = """
name: log
cluster: [{name: node, count: 8, resources: "cpus:1;mem:4096"}]
traces: [{format: swf, jobs: log.swf}]
frameworks: [{name: hpc, trace: {}}]
"""
REAL_TASKS = """
name: real
cluster: [{name: node, count: 2, resources: "cpus:2;mem:1024"}]
frameworks: [{name: builds, batch: {tasks: 6, task: {resources: "cpus:1;mem:64"}, duration: 50ms, fail: 30%}}]
"""


def log_of_four_days() -> str:
    """Twenty jobs are there at the start, and each job names the one before it."""
    return "".join(f"{job} {max(job - 20, 0) ** 2 * 11} 0 {job * 37 % 500 + 1} {job % 3 + 1} -1 -1 -1 600 -1 1 1 1 1 1 1 {job - 1} 0\n"
                   for job in range(1, 200))


class OlderHistories(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "log.yaml").write_text(SCENARIO)
        (self.folder / "log.swf").write_text(log_of_four_days())

    def last_line(self, *command: str) -> str:
        ran = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(ran.returncode, 0, ran.stderr)
        return ran.stdout.splitlines()[-1]

    def assert_replays(self, release: Release, *arguments: str) -> None:
        (self.folder / "history").unlink(missing_ok=True)
        recorded = self.last_line(release.program, "run", *arguments, "--history", "history")
        self.assertRegex(recorded, "digest")
        self.assertEqual(self.last_line(str(Path(MESETA).resolve()), "replay", "history"), recorded, arguments)

    @for_each_release()
    def test_a_log_of_jobs(self, release: Release) -> None:
        self.assert_replays(release, "log.yaml")

    @for_each_release(having=Has.TRACE_MODELS)
    def test_the_model_of_a_log(self, release: Release) -> None:
        for scale in (1, 2.5):
            self.assert_replays(release, "log.yaml", "--set", "traces.use=model", "--set", f"traces.scale={scale}")

    @for_each_release()
    def test_real_daemons_and_tasks(self, release: Release) -> None:
        (self.folder / "real.yaml").write_text(REAL_TASKS)
        self.assert_replays(release, "real.yaml", "--backend", "linux")

    @for_each_release(having=Has.DETAILS)
    def test_each_detail(self, release: Release) -> None:
        self.assert_replays(release, "log.yaml", "--set", "detail=placement")
        for detail in ("full", "placement"):
            self.assert_replays(release, str(ROOT / "scenarios/lending.yaml"), "--set", f"detail={detail}", "--set", "goals=[]")

    @for_each_release(having=Has.NAMESPACES | Has.PRIORITIES)
    def test_preemption_under_faults(self, release: Release) -> None:
        for name in ("swarm-tiny", "preemption-swarm"):
            self.assert_replays(release, str(ROOT / f"scenarios/{name}.yaml"), "--set", "goals=[]")

    @for_each_release(having=Has.SUSPECT_AGENTS)
    def test_services_under_faults(self, release: Release) -> None:
        self.assert_replays(release, str(ROOT / "scenarios/shop.yaml"))

    @for_each_release(having=Has.NAMESPACES | Has.PRIORITIES, lacking=Has.SUSPECT_AGENTS)
    def test_a_failed_instance_is_now_placed_elsewhere_and_its_history_still_prints(self, release: Release) -> None:
        self.last_line(release.program, "run", str(ROOT / "scenarios/shop.yaml"), "--history", "history")
        printed = subprocess.run([release.program, "replay", "history", "--print"], cwd=self.folder, capture_output=True, text=True,
                                 check=True).stdout
        ran = subprocess.run([Path(MESETA).resolve(), "replay", "history", "--print"], cwd=self.folder, capture_output=True, text=True,
                             check=False)
        self.assertEqual(ran.stdout.splitlines()[:-1], printed.splitlines()[:-2])  # All events, without the summary.
        self.assertEqual(ran.returncode, 3)
        self.assertIn("the digests differ", ran.stderr)


if __name__ == "__main__":
    unittest.main()
