#!/usr/bin/env python3
"""Tests jobs that wait for jobs, and jobs that can never run."""

import json
import os
import random
import subprocess
import sys
import unittest
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA
from simulated import SimulationCase
from sizes import sized

STARTS = "apart", "fcfs", "easy"
COLUMNS = {"name": "", "cpus": 1, "mem": 64, "tasks": 1, "submit": 0, "duration": 100, "after": "", "think": 0,
           "framework": "f", "deadline": "", "failed": 0}
Fields = dict[str, Any]


def job(name: str, after: str = "", **more: object) -> Fields:
    return {**COLUMNS, "name": name, "after": after, **more}


def stage(name: str, *after: str, **more: object) -> Fields:
    return {"name": name, "after": after, "task": {"resources": "cpus:1;mem:64"}, "duration": "100s", **more}


def cluster(agents: int = 2) -> Fields:
    return {"cluster": [{"name": "node", "count": agents, "resources": "cpus:4;mem:4096"}]}


def random_jobs(seed: int) -> tuple[list[Fields], int]:
    """In any order, with the length of their critical path."""
    draw, jobs = random.Random(seed), []
    ends: dict[str, int] = {}
    for i in range(20):
        after = draw.sample(sorted(ends), min(i, draw.randint(0, 3)))
        submit, runs, think = draw.randint(0, 200), draw.randint(0, 90), draw.choice([0, 20]) if after else 0
        ends[f"j{i}"] = max([submit] + [ends[other] + think for other in after]) + runs
        jobs.append(job(f"j{i}", "|".join(after), submit=submit, duration=runs, think=think, tasks=draw.randint(1, 6),
                        failed=draw.randint(0, 1), framework=draw.choice("fgh"[:1 + seed % 3])))
    draw.shuffle(jobs)
    return jobs, max(ends.values()) - min(one["submit"] for one in jobs)


class ChainsCase(SimulationCase):
    def listed(self, jobs: list[Fields], start: str = "apart", **more: object) -> Fields:
        rows = [list(COLUMNS), *(list(one.values()) for one in jobs)]
        self.write("jobs.csv", "".join(",".join(map(str, row)) + "\n" for row in rows))
        frameworks = [{"name": name, "role": name, "failover_timeout": "1h",
                       "trace": {"start": start, "select": {"framework": name}}}
                      for name in sorted({one["framework"] for one in jobs})]
        return {**cluster(), "traces": [{"format": "tasks", "jobs": "jobs.csv"}], "frameworks": frameworks, **more}

    def logged(self, *rows: tuple[int, int, int, int]) -> Fields:
        """Returns a scenario with a log of these rows: (submit, processors, preceding job, think time)."""
        self.write("log.swf", "; MaxProcs: 512\n" + "".join(
            f"{i + 1} {submit} -1 100 {size} -1 -1 -1 -1 -1 1 1 1 -1 -1 -1 {after} {think}\n"
            for i, (submit, size, after, think) in enumerate(rows)))
        return {**cluster(), "traces": [{"format": "swf", "jobs": "log.swf"}], "frameworks": [{"name": "f", "trace": {}}]}

    def complaint(self, status: int, scenario: Fields, *flags: str) -> str:
        path = self.write("scenario.yaml", json.dumps({"name": "test", **scenario}))
        done = subprocess.run([MESETA, "run", path, *flags], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stderr

    def lasts(self, seconds: float, scenario: Fields, *flags: str, slack: float = 3) -> Any:
        summary = self.summary(scenario, *flags)
        self.assertTrue(seconds <= summary["sim_seconds"] <= seconds + slack, summary["sim_seconds"])
        return summary


class Order(ChainsCase):
    def test_a_job_of_a_log_follows_its_preceding_job_and_has_not_waited(self) -> None:
        for start in STARTS:
            scenario = self.logged((0, 2, -1, -1), (0, 2, 1, 30), (300, 2, 2, 0), (0, 1, 3, 7))
            summary = self.lasts(507, scenario, f"--set=frameworks.trace.start={start}")
            self.assertLess(summary["job_waiting_ms"]["max"], 1100)

    def test_frameworks_wait_for_each_other_and_the_history_replays(self) -> None:
        history = os.path.join(self.folder, "history.bin")
        for start in STARTS:
            scenario = self.listed([job("c", "b"), job("b", "a", framework="g", think=50), job("a")], start)
            summary = self.lasts(350, scenario, "--history", history, slack=20)
            self.assertIn(summary["digest"], self.output("replay", history))

    def test_a_job_that_fails_or_is_withdrawn_releases_the_next(self) -> None:
        for start in STARTS:
            self.lasts(230, self.listed([job("a", failed=1), job("b", "a", cpus=9, deadline=30), job("c", "b")], start))

    def test_a_job_that_never_runs_does_not_hang_the_run(self) -> None:
        quotas = {"quotas": [{"role": role, "limits": "cpus:2"} for role in "fg"]}
        for start in STARTS:
            for cpus in 3, 9:
                jobs = [job("a", cpus=cpus), job("b", "a", framework="g"), job("c", "b"), job("d", cpus=3, framework="g")]
                summary = self.summary(self.listed(jobs, start, policy=quotas))
                self.assertIn("did not end: 2, such as 'b' after 'a'", summary["warnings"][-1])

    def test_a_removed_framework_does_not_hang_the_run(self) -> None:
        for name in "fg":
            faults = [{"at": "10s", "kind": "crash", "framework": name, "for": "2h"}]
            jobs = [job("a", duration=9000), job("b", "a", framework="g")]
            self.assertEqual(self.summary(self.listed(jobs, faults=faults))["jobs"]["submitted"], 1)

    def test_a_process_that_never_returns_does_not_hang_the_run(self) -> None:
        for where in {"framework": "f"}, {"framework": "g"}, {"master": "leader"}:
            scenario = self.listed([job("a"), job("b", "a", framework="g")], faults=[{"at": "10s", "kind": "crash", **where}])
            self.assertFalse(self.summary(scenario)["critical_path"]["complete"])

    def test_a_framework_that_was_away_finds_its_released_job(self) -> None:
        for kind in "crash", "pause", "keep_offers":
            faults = [{"at": "90s", "kind": kind, "framework": "g", "for": "30s"}]
            summary = self.summary(self.listed([job("a"), job("b", "a", framework="g")], faults=faults))
            self.assertEqual(summary["tasks"]["finished"], 2, kind)

    def test_real_frameworks_wait_for_each_other(self) -> None:
        scenario = self.listed([job("a", duration=0.1), job("b", "a", framework="g", duration=0.1)])
        path = self.summary(scenario, "--backend", "linux")["critical_path"]
        self.assertEqual((path["names"], path["complete"]), (["a", "b"], True))

    def test_a_lost_job_runs_again_first(self) -> None:
        faults = [{"at": "100s", "kind": "lose", "agents": "node-0001", "for": "200s"}]
        for start in STARTS:
            self.lasts(1400, self.listed([job("a", tasks=8, duration=1000), job("b", "a")], start, faults=faults), slack=15)

    def test_a_preempted_job_runs_again_first(self) -> None:
        policy = {"preemption": True, "quotas": [{"role": "g", "priority_max": 9}]}
        for start in STARTS:
            scenario = self.listed([job("a", tasks=8, duration=1000), job("b", "a")], start, policy=policy)
            scenario["frameworks"].append({"name": "urgent", "role": "g", "priority": 9, "offers": "on_demand", "batch": {
                "tasks": 1, "start": "500s", "duration": "100s", "task": {"resources": "cpus:1;mem:64"}}})
            self.assertEqual(self.lasts(1700, scenario, slack=60)["preemptions"], 1)

    def test_workflows_are_scaled_and_shuffled_whole(self) -> None:
        jobs = [one for i in range(10) for one in (job(f"a{i}", submit=i), job(f"b{i}", f"a{i}", submit=i, framework="g"))]
        for use in "recorded", "shuffled":
            for scale in 0.5, 2.3:
                summary = self.lasts(200, self.listed(jobs, **cluster(20)), f"--set=traces.use={use}",
                                     f"--set=traces.scale={scale}", slack=15)
                self.assertEqual([summary["tasks"][key] for key in ("running_max", "finished")], [10 * scale, 20 * scale])

    def test_links_without_effect_are_warned_of(self) -> None:
        self.assertIn("not in the trace are ignored: 1, such as '1', which depends on '7'", self.complaint(0, self.logged((0, 1, 7, 0))))
        scenario = self.listed([job("a", framework="g"), job("b", "a")])
        self.assertIn("with use: model, the job dependencies in the trace are ignored",
                      self.complaint(0, scenario, "--set=traces.use=model"))
        self.assertIn("scale has no effect", self.complaint(0, scenario, "--set=traces.scale=1.3"))
        del scenario["frameworks"][1]
        self.assertIn("no framework selects are ignored: 1, such as 'b' on 'a'", self.complaint(0, scenario))
        self.lasts(100, scenario)

    def test_cycles_and_endless_chains_are_refused(self) -> None:
        self.assertIn("'a' after 'c' after 'b' after 'a'",
                      self.complaint(2, self.listed([job("a", "c"), job("b", "a"), job("c", "b")])))
        self.assertIn("'1' after '1'", self.complaint(2, self.logged((0, 1, 1, 0))))
        self.assertIn("100 years", self.complaint(2, self.logged(*((0, 1, i, 300_000_000) for i in range(40)))))
        self.assertIn("20000000 dependencies", self.complaint(2, self.listed([job("a"), job("b", "a")] * 4500)))

    def test_check_finds_nothing(self) -> None:
        for start in STARTS:
            scenario = self.listed(random_jobs(2)[0], start, duration="15m", policy={"masters": 3})
            self.meseta("check", scenario, "--seeds", sized("1..10", "1..30"), "--jobs", "1", "--out", self.folder)


class Stages(ChainsCase):
    def staged(self, *stages: Fields, **more: object) -> Fields:
        return {**cluster(), "frameworks": [{"name": "nightly", "stages": stages, **more}]}

    def test_a_stage_waits_for_all_tasks_of_all_before_it(self) -> None:
        stages = stage("end", "b", "c"), stage("a"), stage("b", "a", tasks=6), stage("c", "a", tasks=6)
        for start in STARTS:
            summary = self.lasts(400, self.staged(*stages, stages_start=start))
            self.assertEqual(summary["jobs"]["split"], start == "apart")

    def test_they_run_beside_the_only_trace(self) -> None:
        scenario = self.listed([job("a")])
        scenario["frameworks"] += self.staged(stage("a"), stage("b", "a"))["frameworks"]
        self.assertEqual(self.lasts(200, scenario)["tasks"]["finished"], 3)

    def test_other_resources_count(self) -> None:
        scenario = self.staged(stage("a", tasks=3, task={"resources": "cpus:1;mem:0.5;fpga:1"}))
        self.lasts(200, scenario, "--set=cluster.resources=cpus:4;mem:4096;fpga:1")

    def test_mistakes_are_refused_by_name(self) -> None:
        for error, scenario in (("did you mean 'fetch'", self.staged(stage("fetch"), stage("b", "fetc"))),
                                ("two stages have the name 'a'", self.staged(stage("a"), stage("a"))),
                                ("'a' after 'b' after 'a'", self.staged(stage("a", "b"), stage("b", "a"))),
                                ("expected 1 for a framework with stages", self.staged(stage("a"), count=2)),
                                ("without stages", self.staged(stages_start="easy")),
                                ("only amounts", self.staged(stage("a", task={"resources": "ports:[80-80]"})))):
            self.assertIn(error, self.complaint(2, scenario))


class CriticalPath(ChainsCase):
    def test_it_is_a_bound_that_a_large_cluster_reaches(self) -> None:
        for seed in range(sized(6, 15)):
            jobs, length = random_jobs(seed)
            faults = [{"at": f"{seed * 20 + 1}s", "kind": "lose", "agents": "node-0001", "for": "200s"}]
            for start in STARTS:
                path = self.summary(self.listed(jobs, start, faults=faults))["critical_path"]
                self.assertEqual((path["length_seconds"], path["complete"]), (length, True), (seed, start))
                self.assertLessEqual(length, path["makespan_seconds"], (seed, start))
            path = self.summary(self.listed(jobs, **cluster(30)))["critical_path"]
            self.assertTrue(length <= path["makespan_seconds"] <= length + 15, (seed, path))

    def test_each_seed_of_the_example_has_its_own(self) -> None:
        paths = [json.loads(self.output("run", "scenarios/examples/stages.yaml", "--json", "--set=cluster.count=20",
                                        "--seed", seed))["critical_path"] for seed in "12"]
        self.assertNotEqual(paths[0]["length_seconds"], paths[1]["length_seconds"])
        for path in paths:
            self.assertEqual(path["names"], ["fetch", "clean", "train", "publish"])
            self.assertTrue(0 <= path["makespan_seconds"] - path["length_seconds"] < 5, path)

    def test_a_run_that_is_cut_off_meets_no_goal_for_the_makespan(self) -> None:
        scenario = self.listed([job("a"), job("b", "a")], goals=["critical_path.makespan < 1h", "critical_path.length == 200s"])
        self.complaint(0, scenario)
        self.complaint(1, scenario, "--set=duration=150s")

    def test_a_long_chain_needs_no_deep_stack(self) -> None:
        scenario = self.logged(*((0, 1, i, 0) for i in range(200_000)))
        self.assertEqual(self.summary(scenario, "--set=duration=1h")["critical_path"]["jobs"], 200_000)


class TooLarge(ChainsCase):
    def test_such_a_job_is_named_and_is_not_in_the_waits(self) -> None:
        scenario = self.logged((0, 256, -1, -1), (86400, 1, -1, -1))
        summary = self.summary(scenario)
        self.assertLess(summary["job_waiting_ms"]["max"], 1100)
        self.assertIn("do not fit into the empty cluster: 1, such as '1'", summary["warnings"][0])
        self.assertIn("the log's MaxProcs is 512, but the cluster has 8", self.complaint(0, scenario))
        self.complaint(1, {**scenario, "goals": ["job_waiting.max < 1m"]})
        self.assertLess(self.summary(self.listed([job("a", cpus=5), job("b")]))["job_waiting_ms"]["max"], 1100)


if __name__ == "__main__":
    unittest.main()
