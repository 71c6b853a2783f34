#!/usr/bin/env python3
"""Tests the jobs that `detail: placement` places as a whole, mostly against the full detail."""

import csv
import os
import random
import statistics
import unittest
from typing import Any

from detail_test import LIGHT, Fields
from random_scenarios import FIGURES
from simulated import SimulationCase


class JobCase(SimulationCase):
    def logged(self, rows: list[tuple[int, int, int, int]], start: str = "easy", **more: object) -> Fields:
        """Returns a scenario with a log of these rows: (submit, seconds, processors, status)."""
        self.write("log.swf", "".join(f"{i + 1} {submit} -1 {runs} {wide} -1 -1 {wide} {2 * runs} -1 {status} 1 1 -1 -1 -1 -1 -1\n"
                                      for i, (submit, runs, wide, status) in enumerate(rows)))
        return {"cluster": [{"name": "node", "count": 12, "resources": "cpus:4;mem:8192"},
                            {"name": "twin", "count": 4, "resources": "cpus:4;mem:8192"}],
                "traces": [{"format": "swf", "jobs": "log.swf"}], "frameworks": [{"name": "hpc", "trace": {"start": start}}], **more}

    def drawn(self, seed: int, start: str = "easy", **more: object) -> Fields:
        """No two things happen at the same time. The last job is too large."""
        draw = random.Random(seed)
        rows = [(1000 * i + draw.randint(0, 999), draw.randint(100, 9000), draw.choice([1, 3, 8, 21, 40, 64]), draw.randint(0, 1))
                for i in range(40)]
        return self.logged([*rows, (41000, 10, 65, 1)], start, **more)

    def alike(self, scenario: Fields) -> Any:
        """The run whose jobs are placed as a whole, which must agree with the full detail."""
        full, light = self.summary(scenario), self.summary(scenario, *LIGHT)
        self.assertEqual(light["messages"]["accept"], 0)
        for part in "tasks", "jobs", "violations":
            self.assertEqual(light[part], full[part])
        for group, figure, slack in [*FIGURES, ("job_waiting_ms", "mean", 20)]:
            truth = full[group][figure]
            self.assertAlmostEqual(light[group][figure], truth, delta=max(truth / 100, slack), msg=f"{group}.{figure}")
        return light


class WideJobs(JobCase):
    def test_a_run_says_that_its_jobs_would_saturate_the_master(self) -> None:
        def warnings(gap: int) -> str:
            scenario = self.logged([(gap * i, 1, 8000, 1) for i in range(20)])
            scenario["cluster"] = [{"name": "node", "count": 250, "resources": "cpus:128;mem:262144"}]
            return str(self.summary(scenario, *LIGHT)["warnings"])
        self.assertIn("the master would be saturated", warnings(0))
        self.assertNotIn("saturated", warnings(60))

    def test_a_run_says_that_it_has_reached_the_end_of_the_clock(self) -> None:
        def warnings(jobs: int) -> str:
            return str(self.summary(self.logged([(0, 150_000_000, 64, 1)] * jobs), *LIGHT)["warnings"])
        self.assertIn("clock ends after 292 years", warnings(70))
        self.assertNotIn("clock", warnings(55))

    def test_the_events_of_a_job_do_not_depend_on_its_width(self) -> None:
        def run(wide: int) -> Any:
            scenario = self.logged([(1000 * i, 900, wide, 1) for i in range(20)])
            scenario["cluster"] = [{"name": "node", "count": 1000, "resources": "cpus:1;mem:2048"}]
            return self.summary(scenario, *LIGHT)
        narrow, wide = run(1), run(1000)
        self.assertEqual(wide["events"], narrow["events"])
        self.assertEqual((wide["tasks"]["finished"], wide["tasks"]["running_max"]), (20000, 1000))
        self.assertAlmostEqual(wide["utilization"]["cpus"], 18 / 19.9, delta=0.001)

    def test_the_memory_of_a_job_does_not_depend_on_its_width(self) -> None:
        def peak(wide: int) -> Any:
            scenario = self.logged([(1000 * i, 900, wide, 1) for i in range(200)])
            scenario["cluster"] = [{"name": "node", "count": 100, "resources": "cpus:100;mem:204800"}]
            return self.summary(scenario, *LIGHT)["peak_rss_bytes"]
        self.assertLess(peak(10000), peak(1) + 100e6)

    def test_summaries_count_as_in_full_detail(self) -> None:
        for seed, start, more in (1, "easy", {}), (2, "fcfs", {}), (3, "easy", {"duration": "8h"}):
            with self.subTest(seed):
                scenario = self.drawn(seed, start, **more)
                full, light = self.summary(scenario), self.summary(scenario, *LIGHT)
                self.assertEqual(light["messages"]["accept"], 0)
                for part in "tasks", "jobs", "warnings":
                    self.assertEqual(light[part], full[part])
                for part in "waiting_ms", "job_waiting_ms", "launch_latency_ms":
                    self.assertAlmostEqual(light[part]["mean"], full[part]["mean"], delta=full[part]["mean"] / 1000)
                self.assertAlmostEqual(light["utilization"]["cpus"], full["utilization"]["cpus"], delta=0.001)
                waits = [[(wait["task"], wait["placed"], wait["reason"]) for wait in run["pending_reasons"]] for run in (full, light)]
                self.assertEqual(sorted(waits[1]), sorted(waits[0]))

    def test_a_report_has_each_task_and_changes_nothing(self) -> None:
        scenario, out = self.drawn(4), os.path.join(self.folder, "out")
        plain, reported = self.summary(scenario, *LIGHT), self.summary(scenario, *LIGHT, "--out", out)
        for run in plain, reported:
            del run["wall_seconds"], run["peak_rss_bytes"]
        self.assertEqual(reported, plain)
        with open(os.path.join(out, "job_tasks.csv"), encoding="utf-8") as file:
            self.assertEqual(len(list(csv.DictReader(file))), plain["tasks"]["submitted"])


class LostAgentsOfWideJobs(JobCase):
    """The master gives up an agent 75 to 90 s after its loss."""

    def lost(self, at: str, lasts: str, agents: str = "twin") -> list[Fields]:
        return [{"at": at, "kind": "lose", "agents": agents, "for": lasts}]

    def ends(self, run: Any) -> list[int]:
        return [run["tasks"][state] for state in ("lost", "killed", "finished")]

    def test_a_job_that_loses_an_agent_runs_again(self) -> None:
        for lasts in "1ms", "20s", "5m":
            with self.subTest(lasts):
                run = self.alike(self.logged([(0, 900, 64, 1)], faults=self.lost("100s", lasts)))
                self.assertEqual(self.ends(run), [16, 48, 64])

    def test_a_job_that_ends_before_the_loss_is_known_runs_again(self) -> None:
        run = self.alike(self.logged([(0, 130, 64, 1), (10, 20, 48, 1)], faults=self.lost("100s", "5m")))
        self.assertEqual(self.ends(run), [16, 0, 48 + 48 + 64])

    def test_tasks_do_not_start_on_an_agent_whose_loss_is_not_known(self) -> None:
        for at in 0, 100:
            with self.subTest(at):
                unnoticed = {"break_detected_within": "1m"}
                run = self.alike(self.logged([(at, 900, 64, 1)], faults=self.lost(f"{at}s", "5m"), network=unnoticed))
                self.assertEqual(self.ends(run), [16, 48, 64])

    def test_the_next_job_takes_the_room_of_killed_tasks(self) -> None:
        run = self.alike(self.logged([(0, 900, 64, 1), (10, 2000, 8, 1)], faults=self.lost("100s", "20s", "twin-0000")))
        self.assertAlmostEqual(run["sim_seconds"], 120 + 2000 + 900, delta=10)

    def test_no_job_is_backfilled_into_the_room_of_killed_tasks(self) -> None:
        scenario = self.logged([(0, 900, 60, 1), (10, 100, 64, 1), (20, 500, 8, 1)], faults=self.lost("100s", "5m", "node-0000"))
        self.assertEqual(self.ends(self.alike(scenario)), [4, 56, 60 + 64 + 8])

    def test_killed_tasks_use_their_grace(self) -> None:
        scenario = self.logged([(0, 900, 64, 1)], faults=self.lost("100s", "20s"))
        scenario["frameworks"][0]["grace"] = "5m"
        self.assertAlmostEqual(self.alike(scenario)["sim_seconds"], 120 + 300 + 900, delta=2)

    def test_jobs_pass_a_job_that_needs_the_lost_agents(self) -> None:
        scenario = self.logged([(200, 100, 64, 1), (210, 900, 48, 1)], faults=self.lost("10s", "1h"), duration="30m")
        self.assertEqual(self.ends(self.alike(scenario)), [0, 0, 48])

    def test_a_report_has_the_tasks_that_never_started(self) -> None:
        def states(name: str, *detail: str) -> list[str]:
            self.summary(self.logged([(0, 900, 64, 1)], faults=self.lost("0s", "5m"), network={"break_detected_within": "1m"}),
                         "--out", os.path.join(self.folder, name), *detail)
            with open(os.path.join(self.folder, name, "job_tasks.csv"), encoding="utf-8") as file:
                return sorted(row["final_state"] for row in csv.DictReader(file))
        self.assertEqual(states("light", *LIGHT), states("full"))

    def test_a_report_and_a_replay_have_the_same_losses(self) -> None:
        scenario = self.drawn(5, faults=[*self.lost("2h", "10m"), *self.lost("5h", "10s", "node")])
        out, history = os.path.join(self.folder, "out"), os.path.join(self.folder, "h.bin")
        plain, reported = self.summary(scenario, *LIGHT, "--history", history), self.summary(scenario, *LIGHT, "--out", out)
        self.assertGreater(plain["tasks"]["lost"], 0)
        for part in "tasks", "jobs", "utilization", "launch_latency_ms", "pending_reasons", "digest":
            self.assertEqual(reported[part], plain[part])
        with open(os.path.join(out, "job_tasks.csv"), encoding="utf-8") as file:
            self.assertEqual(len(list(csv.DictReader(file))), plain["tasks"]["submitted"])
        self.assertIn(plain["digest"], self.output("replay", history))


class WideJobsUnderALimit(JobCase):
    def limited(self, scenario: Fields, limits: str) -> Fields:
        scenario["cluster"] = [{"name": "node", "count": 32, "resources": "cpus:4;mem:8192"}]
        scenario["frameworks"][0]["role"] = "hpc"
        return {**scenario, "policy": {"quotas": [{"role": "hpc", "limits": limits}]}}

    def test_summaries_count_as_in_full_detail(self) -> None:
        for seed, start, limits in (1, "easy", "cpus:64"), (2, "fcfs", "cpus:50"), (3, "easy", "mem:102400"):
            with self.subTest(seed):
                self.alike(self.limited(self.drawn(seed, start), limits))

    def test_jobs_wait_for_the_turns_of_their_framework(self) -> None:
        """Turns begin every 6 s. These waits are so short that one turn is more than 1 %."""
        for rows in ([(0, 100, 10, 1), (10, 100, 10, 1), (50, 20, 2, 1), (65, 9, 3, 1)], [(0, 20, 16, 1), (10, 20, 16, 1)],
                     [(0, 20, 16, 1), (10, 20, 1, 1)]):
            with self.subTest(rows):
                self.alike(self.limited(self.logged(rows), "cpus:16"))

    def test_a_job_that_waits_costs_no_events(self) -> None:
        short, long = (self.summary(self.limited(self.logged([(0, runs, 10, 1), (10, 10, 10, 1)]), "cpus:16"), *LIGHT)["events"]
                       for runs in (100, 800))
        self.assertLess(long, short + 10)


class LostAgentsOfAllottedJobs(LostAgentsOfWideJobs):
    """With an offer timeout the framework cannot keep its offers."""

    def logged(self, rows: list[tuple[int, int, int, int]], start: str = "easy", **more: object) -> Fields:
        return super().logged(rows, start, policy={"offer_timeout": "1d"}, **more)

    def test_the_room_of_an_agent_that_returns_at_once_is_not_used_twice(self) -> None:
        scenario = self.logged([(0, 900, 32, 1), (0, 900, 32, 1)], faults=self.lost("0s", "1ms", "node"))
        for seed in range(1, 21):
            with self.subTest(seed):
                run = self.summary(scenario, *LIGHT, "--seed", str(seed), "--out", os.path.join(self.folder, str(seed)))
                self.assertEqual((run["tasks"]["finished"], run["violations"]), (64, []))


class AllottedJobs(JobCase):
    """Jobs whose room the master allots."""

    HPC = {"name": "hpc", "role": "hpc", "trace": {"start": "easy"}}
    OTHER = {"name": "other", "role": "other", "trace": {"start": "fcfs"}}
    ETL: Fields = {"name": "etl", "batch": {"tasks": 100, "task": {"resources": "cpus:1;mem:64"}, "duration": "1h"}}

    def agrees(self, scenario: Fields) -> Any:
        """Races of messages decide between frameworks, and each seed has other clocks. So it compares several seeds of those."""
        seeds = range(1, 5) if len(scenario["frameworks"]) > 1 or "network" in scenario else [1]
        full, light = ([self.summary(scenario, "--seed", str(seed), *detail) for seed in seeds] for detail in ((), LIGHT))
        for run in light:
            self.assertGreater(run["messages"]["allot"], 0)
            self.assertEqual(run["violations"], [])
            for state in "finished", "failed", "error", "pending":
                self.assertEqual(run["tasks"][state], full[0]["tasks"][state], state)
        for group, figure, slack in ("job_waiting_ms", "mean", 20), ("waiting_ms", "mean", 20), ("utilization", "cpus", 0):
            truth, values = ([run[group][figure] for run in runs] for runs in (full, light))
            mean = statistics.mean(truth)
            self.assertAlmostEqual(statistics.mean(values), mean, delta=max(mean / 100, slack, max(truth) - min(truth)), msg=group)
        return light[0]

    def test_a_job_needs_three_calls_however_wide_it_is(self) -> None:
        def run(wide: int) -> Any:
            scenario = self.logged([(1000 * i, 900, wide, 1) for i in range(20)], frameworks=[self.HPC, self.OTHER])
            scenario["cluster"] = [{"name": "node", "count": 1000, "resources": "cpus:2;mem:4096"}]
            return self.summary(scenario, *LIGHT)
        narrow, wide = run(2), run(1000)
        self.assertEqual([wide["messages"][kind] for kind in ("allot", "end_allotment", "accept", "update")], [40, 80, 0, 0])
        self.assertLess(wide["events"], narrow["events"] + 20 * 40)
        self.assertEqual(wide["tasks"]["finished"], 40000)

    def test_jobs_share_the_cluster_as_in_full_detail(self) -> None:
        limits = [{"role": "hpc", "limits": "cpus:40"}, {"role": "other", "limits": "cpus:30"}]
        cases: list[Fields] = [{"frameworks": [self.HPC, self.OTHER]}, {"frameworks": [self.HPC, self.ETL]},
                               {"frameworks": [self.HPC, self.OTHER], "policy": {"quotas": limits}}]
        for case in cases:
            with self.subTest(case):
                self.agrees({**self.drawn(1), **case})

    def test_the_master_decides_what_is_offered(self) -> None:
        for policy in ({"quotas": [{"role": "web", "guarantees": "cpus:4"}]}, {"max_offer": "cpus:2;mem:4096"},
                       {"offers_on_release": False}, {"offer_timeout": "10m"}):
            with self.subTest(policy):
                self.assertEqual(self.agrees(self.drawn(2, policy=policy, duration="2d"))["messages"]["accept"], 0)

    def test_jobs_obey_rules(self) -> None:
        apart = {"name": "apart", "labels": {"app": "x"}, "anti_affinity": [{"tasks": ["app == x"], "per": "hostname"}]}
        scenario = self.logged([(0, 100, 10, 1), (1, 100, 10, 1)], rules=[apart], frameworks=[{**self.HPC, "rules": "apart"}])
        self.assertEqual(self.agrees(scenario)["tasks"]["running_max"], 10)

    def test_rules_count_no_task_that_has_ended(self) -> None:
        apart = {"name": "apart", "labels": {"app": "x"}, "anti_affinity": [{"tasks": ["app == x"], "per": "hostname"}]}
        etl = {"name": "etl", "rules": "apart", "batch": {**self.ETL["batch"], "tasks": 15, "start": "30s"}}
        self.agrees(self.logged([(0, 100, 16, 1)], rules=[apart], frameworks=[{**self.HPC, "rules": "apart"}, etl], duration="150s",
                                faults=[{"at": "95s", "kind": "lose", "agents": "node-0000"}]))

    def test_stages_that_start_together_are_placed_as_a_whole(self) -> None:
        stage = {"name": "map", "tasks": 40, "task": {"resources": "cpus:1"}, "duration": {"exponential": {"mean": "10m"}}}
        stages = {"name": "flow", "stages_start": "easy", "stages": [stage, {**stage, "name": "reduce", "after": ["map"]}]}
        self.assertEqual(self.alike(self.logged([], traces=[], frameworks=[stages]))["messages"]["allot"], 2)

    def test_a_drifting_clock_lets_no_jobs_overlap(self) -> None:
        scenario = self.logged([(i, 9000, 64, 1) for i in range(3)], network={"clocks": {"drift_ppm_max": 5000}})
        self.assertEqual(self.agrees(scenario)["tasks"]["running_max"], 64)

    def test_jobs_preempt(self) -> None:
        urgent = {**self.HPC, "priority": 5, "offers": "on_demand", "trace": {"start": "fcfs"}}
        policy = {"preemption": True, "quotas": [{"role": "hpc", "priority_max": 5}]}
        run = self.agrees(self.logged([(100, 100, 40, 1)], frameworks=[urgent, self.ETL], policy=policy))
        self.assertEqual(run["tasks"]["lost"], 40)

    def test_a_report_has_the_tasks_that_the_master_refuses(self) -> None:
        nobody = {"run_tasks": [{"principals": {"type": "NONE"}, "users": {"type": "ANY"}}]}
        scenario = self.logged([(0, 100, 10, 1)], policy={"acls": nobody})
        self.assertEqual(self.agrees(scenario)["tasks"]["error"], 10)

        def rows(name: str, *detail: str) -> list[tuple[str, str]]:
            self.summary(scenario, "--out", os.path.join(self.folder, name), *detail)
            with open(os.path.join(self.folder, name, "jobs.csv"), encoding="utf-8") as file:
                return [(row["profile"], row["final_state"]) for row in csv.DictReader(file)]
        self.assertEqual(rows("light", *LIGHT), rows("full"))

    def test_a_job_runs_again_if_an_offer_timed_out_on_the_way(self) -> None:
        scenario = self.logged([(10 * i, 1, 64, 1) for i in range(30)], policy={"offer_timeout": "1s"}, network={"latency": "200ms"},
                               duration="1h")
        run = self.summary(scenario, *LIGHT)
        self.assertGreater(run["tasks"]["lost"], 0)
        self.assertEqual((run["tasks"]["finished"], run["violations"]), (30 * 64, []))

    def test_the_launch_latency_has_the_work_of_the_master(self) -> None:
        for policy in {}, {"offer_timeout": "1d"}:
            with self.subTest(policy):
                scenario = self.logged([(10, 1000, 16000, 1)], policy=policy)
                scenario["cluster"] = [{"name": "node", "count": 1000, "resources": "cpus:16;mem:16384"}]
                self.assertGreater(self.alike(scenario)["launch_latency_ms"]["mean"], 200)


class PreemptedJobs(JobCase):
    """Whole jobs whose single tasks are victims."""

    HPC = AllottedJobs.HPC
    POLICY = {"preemption": True, "quotas": [{"role": "etl", "priority_max": 5}]}

    def urgent(self, tasks: int, start: str = "100s", **more: object) -> Fields:
        batch = {"tasks": tasks, "task": {"resources": "cpus:1;mem:64"}, "duration": "200s", "start": start}
        return {"name": "etl", "role": "etl", "offers": "on_demand", "priority": 5, "batch": batch, **more}

    def preempts(self, scenario: Fields) -> Any:
        full, light = self.summary(scenario), self.summary(scenario, *LIGHT)
        self.assertGreater(light["messages"]["allot"], 0)
        for part in "tasks", "jobs", "violations", "preemptions":
            self.assertEqual(light[part], full[part], part)
        reasons = [{wait["reason"] for wait in run["pending_reasons"] if wait["framework"] == "etl" and wait["waited_ms"] > 1000}
                   for run in (full, light)]
        self.assertEqual(reasons[1], reasons[0])
        for group, figure, slack in [*FIGURES, ("job_waiting_ms", "mean", 20)]:
            truth = full[group][figure]
            self.assertAlmostEqual(light[group][figure], truth, delta=max(truth / 100, slack), msg=f"{group}.{figure}")
        return light

    def ends(self, run: Any) -> list[int]:
        return [run["preemptions"], *(run["tasks"][state] for state in ("lost", "killed", "finished"))]

    def test_the_victims_are_lost_and_their_job_runs_again(self) -> None:
        for grace in "0s", "20s":
            with self.subTest(grace):
                scenario = self.logged([(0, 900, 64, 1)], frameworks=[{**self.HPC, "grace": grace}, self.urgent(6)], policy=self.POLICY)
                self.assertEqual(self.ends(self.preempts(scenario)), [6, 6, 58, 64 + 6])

    def test_a_loan_returns(self) -> None:
        policy = {"preemption": True, "quotas": [{"role": "etl", "guarantees": "cpus:8", "lend": True}]}
        run = self.preempts(self.logged([(0, 900, 64, 1)], frameworks=[self.HPC, self.urgent(6, priority=0)], policy=policy))
        self.assertEqual(self.ends(run), [6, 6, 58, 64 + 6])

    def test_a_job_that_ends_in_its_grace_period_is_no_victim(self) -> None:
        scenario = self.logged([(0, 110, 64, 1)], frameworks=[{**self.HPC, "grace": "20s"}, self.urgent(6)], policy=self.POLICY)
        self.assertEqual(self.ends(self.preempts(scenario)), [0, 0, 0, 64 + 6])

    def test_no_other_job_ends_while_a_stopped_one_leaves(self) -> None:
        frameworks = [{**self.HPC, "grace": "5s"}, self.urgent(1), self.urgent(6, "107s", name="late")]
        scenario = self.logged([(0, 900, 32, 1), (50, 900, 32, 1)], frameworks=frameworks, policy=self.POLICY)
        self.assertEqual(self.ends(self.preempts(scenario)), [1, 1, 31, 64 + 7])

    def test_no_other_job_ends_for_the_room_of_one_that_has_just_finished(self) -> None:
        scenario = self.logged([(0, 100, 32, 1), (50, 900, 32, 1)], frameworks=[self.HPC, self.urgent(6, "100500ms")],
                               policy={**self.POLICY, "allocation_batch": "1s"})
        self.assertEqual(self.ends(self.summary(scenario, *LIGHT)), [0, 0, 0, 64 + 6])

    def test_a_victim_is_lost_with_its_agent(self) -> None:
        """Its job goes on until the master gives the agent up. Only one agent is large enough for the urgent task."""
        urgent = self.urgent(1)
        urgent["batch"]["task"] = {"resources": "cpus:8"}
        scenario = self.logged([(0, 900, 64, 1)], frameworks=[{**self.HPC, "grace": "20s"}, urgent], policy=self.POLICY,
                               faults=[{"at": "110s", "kind": "lose", "agents": "twin", "for": "5m"}])
        scenario["cluster"][1].update(count=1, resources="cpus:16;mem:32768")
        for duration, ends in ("170s", [0, 0, 0, 0]), ("280s", [0, 16, 48, 0]):
            for detail in (), LIGHT:
                with self.subTest(duration=duration, detail=detail):
                    self.assertEqual(self.ends(self.summary({**scenario, "duration": duration}, *detail)), ends)

    def test_a_victim_frees_its_own_card(self) -> None:
        self.write("t.csv", "name,cpus,mem,cards,card_milli,framework,tasks,submit,duration\n"
                            "low,1,64,1,1000,hpc,8,0,900\nhigh,1,64,1,1000,etl,3,100,200\n")
        low = {**self.HPC, "grace": "20s", "trace": {"start": "easy", "select": {"framework": "hpc"}}}
        high = {**self.urgent(0), "trace": {"start": "fcfs", "select": {"framework": "etl"}}}
        del high["batch"]
        scenario = {"cluster": [{"name": "node", "count": 2, "resources": "cpus:8;mem:8192;gpus:4"}], "policy": self.POLICY,
                    "traces": [{"format": "tasks", "jobs": "t.csv"}], "frameworks": [low, high]}
        self.assertEqual(self.ends(self.preempts(scenario)), [3, 3, 5, 8 + 3])

    def test_the_events_of_a_preempted_job_do_not_depend_on_its_width(self) -> None:
        def run(cpus: int) -> Any:
            scenario = self.logged([(0, 900, 100 * cpus, 1)], frameworks=[self.HPC, self.urgent(1)], policy=self.POLICY)
            scenario["cluster"] = [{"name": "node", "count": 100, "resources": f"cpus:{cpus};mem:204800"}]
            return self.summary(scenario, *LIGHT)
        narrow, wide = run(1), run(100)
        self.assertEqual(self.ends(wide), [1, 1, 9999, 10001])
        self.assertLess(wide["events"], narrow["events"] + 100)

    def test_a_report_and_a_replay_have_the_same_victims(self) -> None:
        scenario = self.drawn(6, frameworks=[self.HPC, self.urgent(30, "3h")], policy=self.POLICY)
        out, history = os.path.join(self.folder, "out"), os.path.join(self.folder, "h.bin")
        plain, reported = self.summary(scenario, *LIGHT, "--history", history), self.summary(scenario, *LIGHT, "--out", out)
        self.assertGreater(plain["preemptions"], 0)
        for part in "tasks", "jobs", "preemptions", "waiting_ms", "utilization", "digest":
            self.assertEqual(reported[part], plain[part])
        with open(os.path.join(out, "job_tasks.csv"), encoding="utf-8") as file:
            self.assertEqual(sum("preempted_for=etl" in row["metadata"] for row in csv.DictReader(file)), plain["preemptions"])
        self.assertIn(plain["digest"], self.output("replay", history))


if __name__ == "__main__":
    unittest.main()
