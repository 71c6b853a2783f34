#!/usr/bin/env python3
"""The framework of docs/frameworks/python.md, with a master and an agent in different processes."""

import os
import signal
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path

from cluster import Daemon, meseta, started, wait_until
from manual_page import check_page

BATCH = "docs/examples/python/batch.py"


class Batch(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        self.master = started(self, Daemon("master", "--allocation-interval", "50ms", "--heartbeat-interval", "1s"))
        self.address = f"127.0.0.1:{self.master.port}"
        self.agent = started(self, Daemon("agent", "--master", self.address, "--resources", "cpus:1;mem:1024"))  # For two tasks.

    def start(self, count: int, command: str) -> subprocess.Popen[str]:
        batch = self.enterContext(subprocess.Popen([sys.executable, "-B", BATCH, "--master", self.address, str(count), command],
                                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True))
        self.addCleanup(batch.kill)
        return batch

    def start_held(self, count: int) -> subprocess.Popen[str]:
        """Each task notes its start, and runs until release(). Returns when the master knows that two run."""
        batch = self.start(count, f"echo $ITEM >> {self.folder}/starts; until [ -e {self.folder}/go ]; do sleep 0.1; done")
        wait_until(lambda: len(self.starts()) == 2 and self.master.page("/metrics/snapshot")["master/tasks_running"] == 2)
        return batch

    def starts(self) -> list[str]:
        file = self.folder / "starts"
        return sorted(file.read_text(encoding="utf-8").split()) if file.exists() else []

    def release(self, batch: subprocess.Popen[str]) -> list[str]:
        (self.folder / "go").touch()
        out, errors = batch.communicate(timeout=60)
        self.assertEqual(batch.returncode, 0, out + errors)
        return sorted(out.splitlines())

    def test_the_page(self) -> None:
        check_page(self, "docs/frameworks/python.md", os.getcwd(), 1,
                   lambda text: text.replace("127.0.0.1:5050", self.address).replace("$ python3", f"$ {sys.executable} -B"))
        wait_until(lambda: [one["name"] for one in self.master.page("/frameworks")["completed_frameworks"]] == ["batch"])
        shown = Path("docs/frameworks/python.md").read_text(encoding="utf-8").split("```")[1].removeprefix("python\n")
        self.assertIn(textwrap.indent(shown, " " * 8), Path(BATCH).read_text(encoding="utf-8"))

    def test_a_task_that_fails_is_not_repeated_and_gives_the_exit_status(self) -> None:
        batch = self.start(2, "exit $ITEM")
        out, _ = batch.communicate(timeout=60)
        self.assertEqual((batch.returncode, sorted(line.split()[1:3] for line in out.splitlines())),
                         (1, [["0:", "TASK_FINISHED"], ["1:", "TASK_FAILED"]]))

    def test_its_tasks_run_on_while_the_master_restarts(self) -> None:
        batch = self.start_held(3)
        self.master.stop(signal.SIGKILL)
        self.master.start()
        self.assertEqual([line.split()[2] for line in self.release(batch)], ["TASK_FINISHED"] * 3)
        self.assertEqual(self.starts(), ["0", "1", "2"])

    def test_reconciliation_finds_the_tasks_that_were_lost_while_the_master_was_down(self) -> None:
        batch = self.start_held(2)
        self.master.stop(signal.SIGKILL)
        self.agent.stop(signal.SIGKILL)
        self.master.start()
        self.agent.start()
        wait_until(lambda: self.starts() == ["0", "0", "1", "1"])
        self.assertEqual([line.split()[2:4] for line in self.release(batch) if "TASK_FINISHED" not in line],
                         [["TASK_LOST", "Reconciliation:"]] * 2)

    def test_it_ends_when_an_operator_removes_it(self) -> None:
        batch = self.start_held(2)
        self.assertEqual(meseta("teardown", "batch", "--master", self.address).returncode, 0)
        _, errors = batch.communicate(timeout=60)
        self.assertEqual(batch.returncode, 2, errors)
        self.assertIn("refused: ", errors)


if __name__ == "__main__":
    unittest.main()
