#!/usr/bin/env python3
"""Tests `meseta calibrate`, and that a simulated master saturates at the rate of its profile."""

import json
import os
import re
import resource
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, wait_until
from sizes import sized

TYPES = ("accept ack decline kill offers reconcile register_agent request revive subscribe suppress teardown update "
         "update_forward").split()

# Tasks that end at once, with room for so many that the master is the limit.
SCENARIO = """name: short
cluster: [{name: a, count: 50, resources: "cpus:40;mem:65536"}]
frameworks:
  - name: batch
    batch: {tasks: 40000, task: {resources: "cpus:1;mem:1"}, duration: 1ms}
"""


def masters_in(folder):
    found = []
    for process in filter(str.isdigit, os.listdir("/proc")):
        try:
            if f"--work-dir={folder}/".encode() in Path(f"/proc/{process}/cmdline").read_bytes():
                found.append(int(process))
        except OSError:
            pass
    return found


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.temporary = self.folder / "tmp"
        self.temporary.mkdir()
        (self.folder / "short.yaml").write_text(SCENARIO, encoding="utf-8")

    def start(self, *words, **more):
        # The variable must not reach the masters.
        environment = {**os.environ, "TMPDIR": str(self.temporary), "MESETA_ROLES": "other"}
        process = subprocess.Popen([os.path.abspath(MESETA), *words], cwd=self.folder, env=environment, text=True,
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE, **more)
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        return process

    def meseta(self, *words, status=0, **more):
        process = self.start(*words, **more)
        out, err = process.communicate(timeout=250)
        self.assertEqual(process.returncode, status, out + err)
        return out if status == 0 else err

    def simulate(self, *settings):
        return json.loads(self.meseta("run", "short.yaml", "--json", *(f"--set={one}" for one in settings)))


class Calibrate(Case):
    def test_writes_a_profile_that_a_scenario_can_use_and_leaves_nothing_else(self):
        table = self.meseta("calibrate", "--agents", "200,40", "--rounds", "1")
        profile = (self.folder / "meseta-costs.yaml").read_text(encoding="utf-8")
        self.assertEqual(re.findall(r"^  (\w+): {base: ", profile, re.MULTILINE), TYPES)
        self.assertEqual(re.findall(r"^(\w+)  .* (?:us|-)$", table, re.MULTILINE), TYPES)
        self.assertIn("--agents 40,200 --rounds 1", profile)
        self.assertRegex(profile, r"ack: {base: (?!0us)")
        self.assertEqual((masters_in(self.temporary), os.listdir(self.temporary)), ([], []))
        self.assertGreater(self.simulate("costs.profile=meseta-costs.yaml")["sim_seconds"],
                           self.simulate("costs.profile=none")["sim_seconds"])

    def begin(self, masters: int = 2):
        """With 10 masters it is at the bounds of the flags."""
        (self.folder / "old.yaml").write_text("old", encoding="utf-8")
        sizes = ",".join(map(str, range(40, 40 + masters)))
        process = self.start("calibrate", "--agents", sizes, "--rounds", "1000", "--out", "old.yaml")
        wait_until(lambda: process.poll() is not None or len(masters_in(self.temporary)) >= masters)
        self.assertIsNone(process.poll())
        return process

    def test_an_interruption_leaves_no_master_no_folder_and_the_old_profile(self):
        process = self.begin(masters=10)
        process.terminate()
        self.assertEqual(process.wait(timeout=60), -signal.SIGTERM)
        self.assertEqual((masters_in(self.temporary), os.listdir(self.temporary)), ([], []))
        self.assertEqual((self.folder / "old.yaml").read_text(encoding="utf-8"), "old")

    def test_its_masters_end_if_it_is_killed(self):
        self.begin().kill()
        deadline = time.monotonic() + 60
        while masters_in(self.temporary) and time.monotonic() < deadline:
            time.sleep(0.05)
        self.assertEqual(masters_in(self.temporary), [])

    def test_a_master_that_dies_is_an_error(self):
        process = self.begin()
        os.kill(min(masters_in(self.temporary)), signal.SIGKILL)
        self.assertIn("meseta: cannot calibrate: ", process.communicate(timeout=200)[1])
        self.assertEqual((process.returncode, os.listdir(self.temporary)), (2, []))

    def test_bad_flags_are_refused_before_anything_starts(self):
        for flag, value, expected in (("agents", "39", "40 to 15000"), ("agents", "40,15001", "40 to 15000"),
                                      ("agents", "40,", "40 to 15000"), ("rounds", "0", "1 to 1000"),
                                      ("rounds", "1001", "1 to 1000"), ("out", "no/such/file", "no/such"),
                                      ("agents", ",".join(map(str, range(40, 51))), "at most 10 sizes")):
            with self.subTest(flag=flag, value=value):
                self.assertRegex(self.meseta("calibrate", f"--{flag}={value}", status=2), f"--{flag}: .*{expected}")

    def test_too_few_files_are_named_as_the_cause(self):
        error = self.meseta("calibrate", "--agents=15000", status=2,
                            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (512, 512)))
        self.assertIn("need 30300 open files, but the limit is 512", error)


class Saturation(Case):
    def test_the_time_of_a_saturated_master_is_its_work(self):
        (self.folder / "p.yaml").write_text(
            "costs: {accept: {per_item: 100us}, update: {base: 50us}, update_forward: {base: 20us}, ack: {base: 130us}}",
            encoding="utf-8")
        # A real task has three updates.
        work = 40000 * (100 + 3 * (50 + 20 + 130)) / 1e6
        for limits in ([], ["costs.inbox_per_session_max=100000"]):
            summary = self.simulate("costs.profile=p.yaml", *limits)
            self.assertAlmostEqual(summary["sim_seconds"], work, delta=work / 50)
            self.assertEqual(summary["tasks"]["finished"], 40000)

    def test_the_default_profile_is_active_and_a_burst_saturates_the_master(self):
        agents = sized(1500, 5000)
        burst = [f"cluster.a.count={agents}", f"frameworks.batch.batch.tasks={40 * agents}"]
        self.assertIn("the master was saturated", " ".join(self.simulate(*burst)["warnings"]))
        self.assertIn("a real master would need", " ".join(self.simulate(*burst, "costs.profile=none")["warnings"]))
        self.assertEqual(self.simulate("frameworks.batch.batch.tasks=100")["warnings"], [])

    def test_a_history_needs_no_profile_to_be_replayed(self):
        (self.folder / "p.yaml").write_text("costs: {ack: {base: 1ms}}", encoding="utf-8")
        summary = json.loads(self.meseta("run", "short.yaml", "--json", "--history=h", "--set=costs.profile=p.yaml",
                                         "--set=frameworks.batch.batch.tasks=100"))
        (self.folder / "p.yaml").unlink()
        self.assertIn(summary["digest"], self.meseta("replay", "h"))


if __name__ == "__main__":
    unittest.main()
