#!/usr/bin/env python3
"""Histories that the released programs have recorded replay to their digests."""

import glob
import subprocess
import tempfile
import unittest
from pathlib import Path

from cluster import MESETA

SCENARIO = """
name: log
cluster: [{name: node, count: 8, resources: "cpus:1;mem:4096"}]
traces: [{format: swf, jobs: log.swf}]
frameworks: [{name: hpc, trace: {}}]
"""


def log_of_four_days() -> str:
    """Twenty jobs are there at the start, and each job names the one before it."""
    return "".join(f"{job} {max(job - 20, 0) ** 2 * 11} 0 {job * 37 % 500 + 1} {job % 3 + 1} -1 -1 -1 600 -1 1 1 1 1 1 1 {job - 1} 0\n"
                   for job in range(1, 200))


class OlderHistories(unittest.TestCase):
    def last_line(self, folder: Path, *command: str) -> str:
        ran = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
        self.assertEqual(ran.returncode, 0, ran.stderr)
        return ran.stdout.splitlines()[-1]

    def test_a_log_of_jobs_and_its_model(self) -> None:
        archives = sorted(glob.glob("../shared/released/*.tar.xz"))
        if not archives:
            self.skipTest("needs the archives of the releases (optional)")
        for archive in archives:
            folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
            subprocess.run(["tar", "-xf", archive, "-C", folder], check=True)
            (folder / "log.yaml").write_text(SCENARIO)
            (folder / "log.swf").write_text(log_of_four_days())
            settings: list[list[str]] = [[]]
            if "history format" in self.last_line(folder, "./meseta", "version"):
                settings += [["--set", "traces.use=model", "--set", f"traces.scale={scale}"] for scale in (1, 2.5)]
            for flags in settings:
                with self.subTest(archive=archive, flags=flags):
                    (folder / "history").unlink(missing_ok=True)
                    recorded = self.last_line(folder, "./meseta", "run", "log.yaml", "--history", "history", *flags)
                    self.assertEqual(self.last_line(folder, str(Path(MESETA).resolve()), "replay", "history"), recorded)


if __name__ == "__main__":
    unittest.main()
