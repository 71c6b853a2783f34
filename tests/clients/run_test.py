#!/usr/bin/env python3
"""Tests `meseta run --backend linux`: scenarios whose tasks are real processes."""

import glob
import json
import os
import signal
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, meseta, wait_until

SCENARIO = """
name: forever
duration: 1m
cluster:
  - {name: rack, count: 2, resources: "cpus:4;mem:1024"}
frameworks:
  - name: web
    checkpoint: true
    service: {instances: 3, task: {resources: "cpus:1;mem:64"}}
"""


def processes_of(folder):
    """The processes whose working directory is below this folder."""
    found = []
    for process in glob.glob("/proc/[0-9]*/cwd"):
        try:
            if os.readlink(process).startswith(folder):
                found.append(process)
        except OSError:
            pass  # It has ended or belongs to another user.
    return found


class RealRun(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        self.work = os.path.join(folder.name, "work")  # The clusters create their folders here.
        os.mkdir(self.work)

    def run_here(self, *arguments):
        ran = meseta("run", *arguments, "--backend", "linux", TMPDIR=self.work)
        self.assertEqual(os.listdir(self.work), [])
        self.assertEqual(processes_of(self.work), [])
        return ran

    def write(self, text):
        path = os.path.join(self.folder, "scenario.yaml")
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def test_it_comes_to_what_the_simulator_comes_to(self):
        real = self.run_here("scenarios/laptop.yaml", "--json")
        self.assertEqual((real.returncode, real.stderr), (0, ""), real.stdout)
        told = json.loads(real.stdout)
        simulated = json.loads(meseta("run", "scenarios/laptop.yaml", "--json").stdout)
        self.assertEqual((told["backend"], simulated["backend"]), ("linux", "sim"))
        self.assertEqual(told.keys(), simulated.keys())
        ends = ("submitted", "finished", "failed", "killed", "lost", "error", "pending", "running")
        for one, other in zip([told, *told["frameworks_detail"]],
                              [simulated, *simulated["frameworks_detail"]]):
            self.assertEqual([one["tasks"][end] for end in ends],
                             [other["tasks"][end] for end in ends])
        self.assertTrue(all(goal["met"] for goal in told["goals"]))
        self.assertGreater(told["sim_seconds"], 2)
        self.assertGreater(told["utilization"]["cpus"], 0)
        self.assertGreater(told["launch_latency_ms"]["p50"], 0)

    def test_a_missed_goal_is_status_one(self):
        ran = self.run_here("scenarios/laptop.yaml", "--set", "frameworks.builds.batch.tasks=2",
                            "--set", "goals=[tasks.finished == 3 for builds]")
        self.assertEqual(ran.returncode, 1, ran.stderr)
        self.assertIn("MISSED  tasks.finished == 3 for builds", ran.stdout)

    def test_the_duration_ends_what_runs(self):
        ran = self.run_here(self.write(SCENARIO), "--set", "duration=3s",
                            "--set", "goals=[tasks.running == 3]")
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        self.assertIn("3 s of real time", ran.stdout)

    def test_who_interrupts_it_hears_how_far_it_came_and_leaves_nothing(self):
        run = subprocess.Popen([MESETA, "run", self.write(SCENARIO), "--backend", "linux", "--json"],
                               stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                               env={**os.environ, "TMPDIR": self.work})
        self.addCleanup(run.kill)
        wait_until(lambda: len(processes_of(self.work)) >= 6)  # Each task and its init.
        run.send_signal(signal.SIGINT)
        out, err = run.communicate(timeout=30)
        self.assertEqual(run.returncode, 1, err)
        self.assertIn("the run was interrupted", err)
        self.assertEqual(json.loads(out)["tasks"]["submitted"], 3)
        self.assertEqual((os.listdir(self.work), processes_of(self.work)), ([], []))

    def test_its_history_can_be_replayed(self):
        history = os.path.join(self.folder, "h.bin")
        ran = self.run_here("scenarios/laptop.yaml", "--history", history)
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        replayed = meseta("replay", history)
        self.assertEqual(replayed.returncode, 0, replayed.stderr)
        self.assertEqual(replayed.stdout.splitlines()[-1], ran.stdout.splitlines()[-1])

    def test_what_it_cannot_do_is_told_with_its_place_or_left_out(self):
        path = self.write(SCENARIO + "faults:\n  - {at: 1s, kind: crash, agents: rack}\n")
        ran = self.run_here(path)
        self.assertEqual((ran.returncode, ran.stdout), (2, ""))
        self.assertIn(f"{path}:10:1: the linux backend cannot inject faults; remove", ran.stderr)
        ran = self.run_here(path, "--skip-unsupported", "--set", "duration=1s")
        self.assertEqual(ran.returncode, 0, ran.stderr)
        self.assertIn(f"left out: {path}:10:1: the linux backend cannot inject faults", ran.stderr)


if __name__ == "__main__":
    unittest.main()
