#!/usr/bin/env python3
"""Meseta's own frameworks, `meseta up` and `meseta execute`, under `meseta check`."""

import signal
import subprocess
import unittest

from cluster import MESETA, started
from python_frameworks import QUICK, FrameworkCase
from served import Served
from side_by_side import side_by_side
from sizes import sized
from waiting import wait_until

# 31 seeds have each episode of faults. Both commands reach the master through RemoteFramework, so by default they share the episodes.
UP_SEEDS, EXECUTE_SEEDS = sized(range(1, 15), range(1, 32)), sized(range(14, 27), range(1, 32))
EXECUTE = [MESETA, "execute", "--master", "{master}", "--command", "true"]


class Up(FrameworkCase):
    expected_warnings = ("revives-once",)  # A real master loses no call while the stream lasts.

    def test_it_keeps_its_instances_running_also_if_it_is_killed(self) -> None:
        file = self.folder() / "services.yaml"
        file.write_text("services:\n  - {name: worker, command: sleep 86400, instances: 4}\n", encoding="utf-8")
        report = self.passes([MESETA, "up", str(file), "--master", "{master}", "--state-dir", "{folder}/state"], UP_SEEDS,
                             "--kill", *QUICK)
        self.assertLessEqual({"kill_framework", "silence_stream", "lose_call"}, set(report["faults_struck"]))


class Execute(FrameworkCase):
    expected_warnings = ("ends-with-failure",)  # Its exit status is that of its task.

    def test_it_passes_whether_its_task_ends_during_the_faults_or_runs_on(self) -> None:
        scenario = self.scenario("{tasks: [{duration: {min: 1s, max: 30m}, fail: 50%}]}")
        report = self.passes(EXECUTE, EXECUTE_SEEDS, *QUICK, scenario=scenario)
        self.assertGreaterEqual(report["tasks"], len(EXECUTE_SEEDS))

    def passes_fault(self, task: str, fault: str) -> None:
        scenario = self.scenario(f"{{tasks: [{task}], faults: [{fault}]}}")
        report = self.passes(EXECUTE, range(1, 2), "--faults", "none", *QUICK, scenario=scenario)
        self.assertEqual(sum(report["faults_struck"].values()), 1)

    def test_it_leaves_a_silent_stream(self) -> None:
        self.passes_fault("{start: 1s}", "{kind: silence_stream, after: ACCEPT}")

    def test_it_removes_its_framework_if_the_connection_breaks_as_its_task_fails(self) -> None:
        self.passes_fault("{duration: 10s, fail: 100%}", "{kind: lose_answer, after: ACKNOWLEDGE, number: 3}")

    def test_without_a_failover_timeout_its_task_survives_a_master_that_stalls(self) -> None:
        cluster = started(self, Served())
        command = [MESETA, "execute", "--master", cluster.address, "--failover-timeout", "0s", "--command", "sleep 1000"]
        process = self.enterContext(subprocess.Popen(command, stderr=subprocess.PIPE, text=True))
        self.addCleanup(process.kill)
        wait_until(lambda: any(task["state"] == "TASK_RUNNING" for task in cluster.page("/tasks")["tasks"]))
        cluster.process.send_signal(signal.SIGSTOP)
        try:
            self.assertRaises(subprocess.TimeoutExpired, process.wait, 7)  # More than five heartbeats.
        finally:
            cluster.process.send_signal(signal.SIGCONT)
        process.terminate()
        self.assertIn("TASK_KILLED", process.communicate(timeout=60)[1])


load_tests = side_by_side

if __name__ == "__main__":
    unittest.main()
