#!/usr/bin/env python3
"""Tests priorities, preemption and loans in scenarios and their traces."""

import csv
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import meseta

Fields = dict[str, Any]
SAMPLES = pathlib.Path(__file__).resolve().parents[2] / "scenarios/traces"


def batch(name: str, tasks: int, start: float, runs: float, **more: Any) -> Fields:
    task = {"resources": "cpus:1;mem:64"}
    load = {"tasks": tasks, "task": task, "start": f"{start}s", "duration": f"{runs}s"}
    return {"name": name, "role": "r", "batch": load, **more}


def urgent(tasks: int, start: float, runs: float) -> Fields:
    return batch("urgent", tasks, start, runs, priority=10, offers="on_demand")


def traced(start: str = "apart", offers: str = "on_demand", **more: Any) -> Fields:
    return {"name": "traced", "role": "r", "offers": offers, "trace": {"start": start}, **more}


class ScenarioCase(unittest.TestCase):
    """Two agents with two CPUs each."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.quota: Fields = {"role": "r", "priority_max": 1000}
        self.policy: Fields = {"preemption": True, "quotas": [self.quota]}
        cluster = [{"name": "a", "count": 2, "resources": "cpus:2;mem:1024"}]
        self.scenario: Fields = {"name": "s", "cluster": cluster, "policy": self.policy}
        self.summary: Fields = {}

    def listed(self, *rows: str, more: str = "") -> None:
        lines = [f"cpus,mem,name,tasks,submit,duration,priority{more}"] + [f"1,64,{row}" for row in rows]
        (self.folder / "tasks.csv").write_text("\n".join(lines))
        self.scenario["traces"] = [{"format": "tasks", "jobs": "tasks.csv", "priorities": True}]

    def pods(self, *rows: str) -> None:
        head = "cpu_milli,memory_mib,num_gpu,gpu_milli,pod_phase,name,qos,creation_time,scheduled_time,deletion_time"
        (self.folder / "pods.csv").write_text("\n".join([head] + [f"2000,64,0,0,Running,{row}" for row in rows]))
        self.scenario["traces"] = [{"format": "openb", "pods": "pods.csv", "priorities": True}]

    def call(self, frameworks: list[Fields], *flags: str) -> "subprocess.CompletedProcess[str]":
        path = self.folder / "s.yaml"
        path.write_text(json.dumps({**self.scenario, "frameworks": frameworks}))
        return meseta("run", str(path), *flags)

    def starts(self, *frameworks: Fields) -> dict[str, list[int]]:
        """When the tasks of each framework or job start, in seconds, rounded down to tens."""
        out = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        ran = self.call(list(frameworks), "--out", str(out))
        self.assertEqual(ran.returncode, 0, ran.stderr)
        self.summary = json.loads((out / "summary.json").read_text())
        found: dict[str, list[int]] = {}
        tasks = next(out.glob("job_tasks.csv"), out / "jobs.csv")
        for row in csv.DictReader(tasks.read_text().splitlines()):
            job = row["job_id"].split("~")[0].split(".")[0]
            if row["starting_time"]:
                name = row["workload_name"] if job.isdigit() else job
                found.setdefault(name, []).append(int(float(row["starting_time"])) // 10 * 10)
        return {name: sorted(times) for name, times in found.items()}

    def refusal(self, framework: Fields) -> str:
        ran = self.call([framework])
        self.assertEqual(ran.returncode, 2, ran.stderr)
        return ran.stderr


class Victims(ScenarioCase):
    def test_they_take_their_grace_and_run_again_from_the_start(self) -> None:
        kinds: list[Fields] = [{}, {"offers": "on_demand"}, {"capabilities": []}]
        for kind in kinds:
            with self.subTest(kind):
                starts = self.starts(batch("low", 4, 0, 1000, grace="30s", **kind), urgent(1, 100, 50))
                self.assertEqual(starts, {"low": [0, 0, 0, 0, 180], "urgent": [130]})
                self.assertEqual([self.summary["tasks"][key] for key in ("finished", "failed", "lost")], [5, 0, 1])
                self.assertGreater(self.summary["sim_seconds"], 1180)

    def test_the_priority_of_a_task_comes_before_that_of_its_framework(self) -> None:
        low = batch("low", 4, 0, 1000, priority=-5)
        low["batch"]["task"]["priority"] = 10
        self.assertEqual(self.starts(low, urgent(1, 100, 50))["urgent"], [1000])

    def test_a_service_has_no_more_away_than_it_allows(self) -> None:
        self.scenario["duration"] = "10m"
        service = {"instances": 4, "task": {"resources": "cpus:1;mem:64"}}
        starts = self.starts({"name": "web", "role": "r", "away_max": 1, "service": service}, urgent(2, 100, 50))
        self.assertEqual(starts["urgent"], [100, 150])
        self.assertEqual(self.summary["tasks"]["running"], 4)

    def test_a_task_counts_once_with_all_its_waits(self) -> None:
        self.listed("first,4,0,100,0", "low,4,0,1000,0", "high,4,200,50,1", "higher,4,300,50,2")
        for start in ("apart", "fcfs"):
            for duration, waited in (("1h", 200), ("330s", 180)):
                with self.subTest(start=start, duration=duration):
                    self.scenario["duration"] = duration
                    self.starts(traced(start))
                    self.assertAlmostEqual(self.summary["waiting_ms"]["max"] / 1000, waited, delta=5)
                    self.assertAlmostEqual(self.summary["waiting_ms"]["mean"] / 1000, waited / 4, delta=3)

    def test_an_idle_owner_lends_and_gets_its_loan_back_after_a_failover(self) -> None:
        self.quota.update(guarantees="cpus:4", lend=True)
        self.scenario["faults"] = [{"at": "20s", "kind": "crash", "master": "leader", "for": "10s"}]
        self.listed("owner,3,500,50,0")
        for start in ("apart", "fcfs"):
            with self.subTest(start):
                other = batch("other", 4, 300, 1000, role="other", failover_timeout="1h")
                starts = self.starts(traced(start, failover_timeout="1h"), other)
                self.assertEqual(starts, {"other": [300] * 4 + [550] * 3, "owner": [500] * 3})

    def test_runs_of_both_backends_can_be_replayed(self) -> None:
        self.scenario["cluster"][0].update(count=1, resources="cpus:1;mem:1024")
        history = str(self.folder / "history")
        self.listed("low,1,0,2,-1")
        for backend in ("sim", "linux"):
            with self.subTest(backend):
                frameworks = [traced(grace="200ms", away_max=1), urgent(1, 1, 0.1)]
                self.scenario["goals"] = ["tasks.finished == 2", "tasks.failed == 0"]
                ran = self.call(frameworks, "--backend", backend, "--history", history + backend)
                self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
                replayed = meseta("replay", history + backend)
                self.assertEqual(replayed.stdout.splitlines()[-1:], ran.stdout.splitlines()[-1:], replayed.stderr)


class ParallelJobs(ScenarioCase):
    def test_a_job_that_loses_a_task_runs_again_as_a_whole(self) -> None:
        self.listed("wide,4,0,1000,0")
        for start in ("easy", "fcfs"):
            with self.subTest(start):
                starts = self.starts(traced(start), urgent(1, 100, 50))
                self.assertEqual((starts["urgent"], len(starts["wide"]), len(set(starts["wide"]))), ([100], 8, 2))
                self.assertEqual((self.summary["jobs"]["requeued"], self.summary["tasks"]["failed"]), (1, 0))

    def test_a_job_holds_room_until_its_last_victim_has_ended(self) -> None:
        self.listed("wide,4,100,50,5")
        starts = self.starts(traced("fcfs"), batch("quick", 2, 0, 1000), batch("slow", 2, 0, 1000, grace="2m"))
        self.assertEqual(starts, {"wide": [220] * 4, "quick": [0, 0, 270, 270], "slow": [0, 0, 270, 270]})

    def test_a_job_that_is_out_of_reach_is_passed_after_ten_minutes(self) -> None:
        self.listed("wide,4,100,50,5", "narrow,1,110,50,5")
        starts = self.starts(traced("fcfs"), urgent(1, 0, 1000))
        self.assertEqual(starts, {"urgent": [0], "narrow": [700], "wide": [1000] * 4})

    def test_a_loan_and_a_higher_priority_do_not_end_each_other_for_ever(self) -> None:
        self.scenario["duration"] = "30m"
        self.policy["quotas"].append({"role": "owner", "guarantees": "cpus:2", "lend": True})
        self.listed("high,3,0,200,5,r", "own,3,10,200,0,owner", more=",framework")
        frameworks = [traced("fcfs", name=role, role=role, grace="5s") for role in ("r", "owner")]
        for framework in frameworks:
            framework["trace"]["select"] = {"framework": framework["role"]}
        self.starts(*frameworks)
        self.assertEqual(self.summary["tasks"]["finished"], 6)

    def test_backfilling_under_a_limit_ends_no_task_and_keeps_its_priority(self) -> None:
        self.quota["limits"] = "cpus:100"
        self.listed("wide,4,100,500,", "last,1,2000,1,0")
        starts = self.starts(traced("easy", priority=20), batch("low", 4, 0, 200), urgent(1, 300, 50))
        self.assertEqual((len(starts["low"]), len(starts["wide"])), (4, 4))


class Traces(ScenarioCase):
    def test_higher_priorities_start_first(self) -> None:
        self.policy["preemption"] = False
        self.listed("first,4,0,100,0", "low,4,10,100,-1", "usual,4,20,100,", "high,4,30,100,7", "mid,4,40,100,3")
        for start, offers in (("apart", "all"), ("apart", "on_demand"), ("easy", "all"), ("fcfs", "all")):
            with self.subTest(start=start, offers=offers):
                starts = self.starts(traced(start, offers, priority=5))
                self.assertEqual(sorted(starts, key=starts.__getitem__), ["first", "high", "usual", "mid", "low"])

    def test_pinned_tasks_keep_their_priorities(self) -> None:
        rows = ("a,1,0,1000,20,a-0000", "b,1,0,1000,,a-0000", "c,2,0,1000,20,a-0001")
        self.listed(*rows, more=",agent")
        starts = self.starts(traced(), urgent(1, 100, 50))
        self.assertEqual(starts, {"a": [0], "b": [0, 150], "c": [0, 0], "urgent": [100]})

    def test_the_classes_of_openb_are_ranked(self) -> None:
        self.pods("a,Burstable,0,0,900", "b,BE,0,0,900", "c,LS,100,100,500", "d,Guaranteed,200,200,300")
        self.assertEqual(self.starts(traced()), {"a": [0, 300], "b": [0, 500], "c": [100], "d": [200]})

    def test_a_victim_is_withdrawn_after_its_recorded_deletion(self) -> None:
        self.pods("a,LS,0,0,900", "b,LS,0,0,100", "c,BE,10,10,200", "d,LS,250,250,300")
        self.assertEqual(self.starts(traced())["c"], [100])
        self.assertEqual(self.summary["jobs"]["withdrawn"], 1)

    def test_google_has_priorities_if_asked_also_scaled_and_modelled(self) -> None:
        self.scenario["cluster"][0].update(count=1, resources="cpus:16;mem:262144")
        trace = {"format": "google", "dir": str(SAMPLES), "jobs": "google_instance_events.json"}
        uses: list[Fields] = [{}, {"scale": 2}, {"use": "shuffled"}, {"use": "model"}]
        for use in uses:
            for asked in (False, True):
                with self.subTest(use=use, asked=asked):
                    self.scenario["traces"] = [{**trace, **use, "priorities": asked}]
                    self.starts(traced())
                    self.assertEqual(self.summary["tasks"]["lost"] > 0, asked)

    def test_a_column_of_priorities_is_read_only_if_asked(self) -> None:
        self.listed("a,1,0,1,high")
        self.assertIn("tasks.csv:2:14: priority is 'high'; expected an integer", self.refusal(traced()))
        self.scenario["traces"][0]["priorities"] = False
        self.assertEqual(self.starts(traced()), {"a": [0]})

    def test_priorities_that_are_not_there_are_refused(self) -> None:
        self.listed("a,1,0,1,")
        self.assertIn("no job in the trace has a priority", self.refusal(traced()))
        self.scenario["traces"][0]["format"] = "swf"
        self.assertIn("format swf has no priorities", self.refusal(traced()))
        self.pods("a,Gold,0,0,9")
        self.assertIn("job 'a' has the qos 'Gold'; expected BE,", self.refusal(traced()))


class Warnings(ScenarioCase):
    def test_a_priority_above_the_highest_of_its_role(self) -> None:
        self.listed("a,1,0,1,10")
        own = batch("own", 1, 0, 1, role="r/sub", offers="on_demand")
        own["batch"]["task"]["priority"] = 10
        for framework in (urgent(1, 0, 1), own, traced()):
            self.quota["priority_max"] = 10
            self.assertNotIn("warning", self.call([framework]).stderr)
            self.quota["priority_max"] = 9
            self.assertIn("priority 10 is capped at 9, the highest allowed for the role 'r", self.call([framework]).stderr)

    def test_preemption_and_loans_without_a_demand(self) -> None:
        self.quota.update(guarantees="cpus:1", lend=True)
        self.assertNotIn("warning", self.call([urgent(1, 0, 1)]).stderr)
        said = self.call([batch("plain", 1, 0, 1)]).stderr
        self.assertIn("no framework has offers: on_demand", said)
        self.assertIn("lends nothing while framework 'plain' accepts offers", said)
        self.assertIn("'r' has no framework", self.call([batch("other", 1, 0, 1, role="other")]).stderr)
        self.listed("a,1,0,1,0")
        self.assertIn("jobs with `start: easy` never preempt tasks", self.call([traced("easy")]).stderr)
        self.quota["limits"] = "cpus:4"
        self.assertIn("would take back loans that they cannot use", self.call([traced("easy")]).stderr)


if __name__ == "__main__":
    unittest.main()
