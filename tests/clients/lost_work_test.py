#!/usr/bin/env python3
"""Preemptions and lost work in the results of runs."""

import csv
import json
import tempfile
import unittest
from pathlib import Path
from typing import Any

from cluster import meseta
from report_runs import SERIAL, Run

# `low` fills the agent. Both of its tasks must leave for `high` after 100 s, and take 20 s for that.
FULL = """name: full
duration: 1000s
cluster:
  - {name: only, count: 1, resources: "cpus:4;mem:1024;gpus:1"}
policy:
  preemption: true
  quotas: [{role: urgent, priority: 5, limits: "cpus:3"}]
frameworks:
  - name: low
    role: batch
    offers: on_demand
    grace: 20s
    batch: {tasks: 2, task: {resources: "cpus:2;mem:64", cards: 1, card_milli: 250}, duration: 500s}
  - name: high
    role: urgent
    offers: on_demand
    batch: {tasks: 1, start: 100s, task: {resources: "cpus:3;mem:64"}, duration: 10s}
"""
LOAN = FULL.replace("priority: 5", 'guarantees: "cpus:3", lend: true')


def reasons(run: Run, framework: str) -> list[str]:
    return [wait["reason"] for wait in run.summary["pending_reasons"] if wait["framework"] == framework]


class LostWork(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))

    def text(self, name: str) -> str:
        return (self.folder / "out" / name).read_text(encoding="utf-8")

    def check_with_jobs(self, run: Run) -> None:
        victims = [job for job in run.jobs() if job["state"] == "preempted"]
        work = sum(float(job["execution_time"]) * int(job["requested_number_of_resources"]) for job in victims)
        self.assertEqual(run.summary["preemptions"], len(victims))
        self.assertAlmostEqual(run.summary["lost_work"]["cpu_seconds"], work, delta=0.002)

    def test_a_victim_loses_its_time_with_the_grace_period(self) -> None:
        for scenario, loans, cause in ((FULL, 0, "priority"), (LOAN, 2, "loan")):
            run = Run(self.folder, scenario, "--trace", self.folder / "trace.json")
            low, high = run.summary["frameworks_detail"]
            for figures in (run.summary, low):
                self.assertEqual((figures["preemptions"], figures["preemptions_for_loans"]), (2, loans))
                for name, value in {"cpu_seconds": 480, "gpu_seconds": 60, "cpus": 0.12, "gpus": 0.06}.items():
                    self.assertAlmostEqual(figures["lost_work"][name], value, delta=value / 50)
            self.assertEqual((high["preemptions"], set(high["lost_work"].values())), (0, {0}))
            self.check_with_jobs(run)
            slices = [event.get("args", {}) for event in json.loads((self.folder / "trace.json").read_bytes())["traceEvents"]]
            for tasks in (run.jobs(), slices):
                self.assertEqual([(task["state"], task["preempted_for"], task["cause"]) for task in tasks if "cause" in task],
                                 [("preempted", "urgent", cause)] * 2)
            for name in ("cpu_seconds", "gpu_seconds"):
                self.assertAlmostEqual(sum(one.get(f"lost_{name}", 0) for one in slices), low["lost_work"][name], delta=0.003)
            self.assertRegex(self.text("summary.txt"), r"preemptions +tasks 2.*\n  lost work +cpus 12 %.*\n +gpus 6 %")
            self.assertRegex(self.text("summary.txt"), rf"lost card seconds\n  low +2 +{loans} +4\d\d +[\d.]+\n\n")

    def test_a_victim_that_finishes_in_its_grace_period_loses_nothing(self) -> None:
        run = Run(self.folder, FULL.replace("500s", "110s"))
        self.assertEqual((run.summary["messages"]["kill_task"], run.summary["preemptions"], run.summary["tasks"]["finished"]), (2, 0, 3))
        self.check_with_jobs(run)

    def test_a_failover_neither_forgets_nor_repeats_a_preemption(self) -> None:
        for at in ("50s", "105s", "119s", "200s"):
            run = Run(self.folder, FULL + f"faults: [{{at: {at}, kind: crash, master: leader}}]\n", "--set", "policy.masters=3")
            self.assertEqual((run.summary["failover"]["reregistered"], run.summary["preemptions"]), (1, 2), at)
            self.assertAlmostEqual(run.summary["lost_work"]["cpu_seconds"], 480, delta=10)

    def test_goals_are_about_frameworks_and_parts(self) -> None:
        goals = ["preemptions == 0 to 110s", "preemptions == 2 for low from 110s to 130s", "preemptions == 0 from 130s",
                 "preemptions == 0 for high from 1s", "lost_work.cpu_seconds > 400 from 110s", "lost_work.gpus > 5% for low"]
        run = Run(self.folder, FULL + f"goals: {json.dumps(goals)}\n")
        self.assertEqual([goal["expr"] for goal in run.summary["goals"] if goal["met"]], goals)

    def test_a_task_waits_for_victims_unless_it_waits_longer_for_its_limit(self) -> None:
        run = Run(self.folder, FULL.replace("tasks: 1,", "tasks: 30,"))
        self.assertEqual(reasons(run, "high")[::29], ["victims", "quota-limit"])

    def test_no_task_waits_for_a_guarantee_that_is_lent(self) -> None:
        crowded = LOAN.replace("tasks: 2,", "tasks: 3,").replace("start: 100s", "start: 990s")
        self.assertEqual(reasons(Run(self.folder, crowded), "low"), ["not-offered"])
        self.assertEqual(set(reasons(Run(self.folder, crowded.replace("990s", "1h"), "--set", "policy.quotas.lend=false"), "low")),
                         {"quota-guarantee"})

    def test_policies_are_compared_by_their_preemptions(self) -> None:
        scenario = self.folder / "compared.yaml"
        scenario.write_text(FULL.replace("policy:\n", "policy:\n  compare_with: [random]\n"), encoding="utf-8")
        ran = meseta("run", scenario, "--out", self.folder / "out")
        self.assertRegex(ran.stdout, r"preemptions +2 +2\n  cpus used for lost work +12 %.*\n  gpus used for lost work")

    def test_without_preemption_the_text_has_no_word_of_it(self) -> None:
        self.assertEqual(Run(self.folder, SERIAL).summary["preemptions"], 0)
        self.assertNotRegex(self.text("summary.txt"), "preempt|lost work")

    def test_a_real_run_counts_in_the_same_way(self) -> None:
        scenario = FULL
        for old, new in {"duration: 1000s\n": "", ";gpus:1": "", ", cards: 1, card_milli: 250": "", "grace: 20s": "grace: 100ms",
                         "500s": "5s", "start: 100s": "start: 2s", "duration: 10s": "duration: 10ms"}.items():
            scenario = scenario.replace(old, new)
        run = Run(self.folder, scenario, "--backend", "linux")
        # Both are 2, unless the computer is so busy that the tasks do not overlap.
        self.assertEqual(run.summary["preemptions"], run.summary["tasks"]["lost"])
        self.check_with_jobs(run)

    def test_lending_uses_the_guarantee_and_reports_wait_only_for_the_grace_period(self) -> None:
        self.assertEqual(meseta("run", "scenarios/lending.yaml").returncode, 0)
        ran = meseta("sweep", "scenarios/lending.yaml", "--seeds", "1..20", "--out", self.folder / "out")
        self.assertEqual(ran.returncode, 0, ran.stderr)
        cells: dict[str, Any] = {row["figure"]: row for row in csv.DictReader(self.text("cells.csv").splitlines())}
        self.assertGreaterEqual(float(cells["utilization.cpus"]["mean"]) - float(cells["lost_work.cpus"]["mean"]), 0.87)
        self.assertTrue(30 <= float(cells["waiting.max for reports"]["max"]) <= 35)
        self.assertGreater(float(cells["preemptions for etl"]["mean"]), 0)
        columns = next(csv.reader(self.text("runs.csv").splitlines()))
        self.assertEqual(columns, sorted(columns, key=lambda name: name.startswith(("preemptions", "lost_work."))))


if __name__ == "__main__":
    unittest.main()
