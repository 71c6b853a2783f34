#!/usr/bin/env python3
"""Tests jobs whose tasks start together: against tests/clients/backfilling.py, in shared clusters and under faults."""

import csv
import gzip
import math
import os
import random
import statistics
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from backfilling import Job, start_times
from simulated import IDEAL, SimulationCase
from sizes import sized

SAMPLE = "scenarios/traces/sample.swf"
REAL = "../shared/traces/real/"
# So many jobs of each real log are compared. JOBS_MAX=100000 compares all.
JOBS_MAX = int(os.environ.get("JOBS_MAX", sized(400, 1500)))


def read_log(path):
    with (gzip.open if path.endswith(".gz") else open)(path, "rt", encoding="latin-1") as file:
        rows = [[float(field) for field in line.split()] for line in file if line.strip() and line.strip()[0] != ";"]
    jobs = []
    for number, submit, _, runs, allocated, _, _, requested, asked, _, status, *_ in rows:
        if runs > 0 or (runs == 0 and status != 5):
            jobs.append(Job(str(int(number)), submit, int(allocated if allocated > 0 else requested), runs, asked if asked > 0 else runs))
    return jobs


def untied(jobs):
    """Adds a part of a second to all times, as FCFS and EASY do not define the order of simultaneous events."""
    draw = random.Random(1)
    made = []
    for job in jobs:
        later, longer = (draw.randrange(1, 10 ** 6) / 10 ** 6 for _ in range(2))
        runs = job.runs + longer
        made.append(job._replace(submit=job.submit + later, runs=runs, estimate=runs if job.estimate == job.runs else job.estimate))
    return made


def swf_row(job, user):
    asked = -1 if job.estimate == job.runs else job.estimate
    return f"{job.name} {job.submit:.6f} 0 {job.runs:.6f} {job.size} -1 -1 {job.size} {asked:.0f} -1 1 {user} 1 -1 1 1 -1 -1\n"


def jobs_of(*rows):
    """Returns a job for each row (submit, size, runs). The jobs are named 1, 2 and so on."""
    return [Job(str(i + 1), submit, size, runs, runs) for i, (submit, size, runs) in enumerate(rows)]


def random_jobs(count, size_max):
    draw = random.Random(2)
    return jobs_of(*[(i * 20, draw.randint(1, size_max), draw.randint(5, 60)) for i in range(count)])


class JobsCase(SimulationCase):
    def scenario(self, jobs, agents=2, cpus=4, users=1, start=None, **more):
        """Each user has a framework. The jobs belong to the users in turn."""
        self.write("log.swf", "".join(swf_row(job, i % users) for i, job in enumerate(jobs)))
        how = {"start": start} if start else {}
        return {
            "cluster": [{"name": "node", "count": agents, "resources": f"cpus:{cpus};mem:{cpus * 4096}"}],
            "traces": [{"name": "log", "format": "swf", "dir": ".", "jobs": "log.swf", "mem_per_processor": 1024}],
            "frameworks": [{"name": f"user-{user}", "role": "hpc", "failover_timeout": "1h",
                            "trace": {"select": {"user": str(user)}, **how}} for user in range(users)],
            **more}

    def run_jobs(self, scenario):
        """The summary, and when each job started for the last time. All its tasks must have started together.
        `self.ends` gets when each job ended."""
        out = os.path.join(self.folder, "out")
        summary = self.summary(scenario, "--out", out)
        self.assertEqual((summary["violations"], summary["jobs"]["split"]), ([], 0))
        attempts, self.ends = {}, {}
        with open(os.path.join(out, "job_tasks.csv"), encoding="utf-8") as file:
            for row in csv.DictReader(file):
                if row["workload_name"].startswith("user") and float(row["starting_time"] or -1) >= 0:
                    task, _, attempt = row["job_id"].partition("~")
                    name = task.split(".")[0]
                    attempts.setdefault((name, int(attempt or 0)), []).append(float(row["starting_time"]))
                    self.ends[name] = max(self.ends.get(name, 0), float(row["finish_time"] or math.inf))
        for job, times in attempts.items():
            self.assertLess(max(times) - min(times), 0.5, job)
        return summary, {name: min(times) for (name, _), times in sorted(attempts.items())}

    def expect_starts(self, found, expected, within):
        self.assertEqual(set(found), set(expected))
        wrong = [(time, name, found[name]) for name, time in expected.items() if abs(found[name] - time) > within]
        self.assertEqual(sorted(wrong)[:5], [], f"{len(wrong)} of {len(expected)} jobs")


class AgainstASimpleImplementation(JobsCase):
    """An agent needs a few milliseconds to start a task. In a long log these add up, until an arrival and an end
    change their order. So there the simple implementation is told when the jobs ended."""

    def compare(self, jobs, agents, cpus, tells_ends=True, **more):
        within = 0.02 if tells_ends else 1
        for start in "easy", "fcfs":
            with self.subTest(start=start):
                summary, found = self.run_jobs(self.scenario(jobs, agents, cpus, start=start, **more))
                expected = start_times(jobs, agents * cpus, start == "easy", self.ends if tells_ends else {})
                self.expect_starts(found, expected, within)
                self.expect_starts(self.ends, {job.name: found[job.name] + job.runs for job in jobs if job.name in found}, 0.02)
                waits = {job: expected[job.name] - job.submit for job in jobs}
                slowdowns = [max(1, (wait + job.runs) / max(job.runs, 10)) for job, wait in waits.items()]
                self.assertGreater(max(waits.values()), 60)
                self.assertEqual([summary["jobs"][key] for key in ("submitted", "started")], [len(jobs), len(jobs)])
                figures = summary["job_waiting_ms"]
                self.assertAlmostEqual(figures["mean"] / 1000, statistics.mean(waits.values()), delta=within)
                self.assertAlmostEqual(figures["p90"] / 1000, sorted(waits.values())[math.ceil(len(jobs) * 0.9) - 1],
                                       delta=within)
                self.assertAlmostEqual(summary["job_slowdown"]["mean"], statistics.mean(slowdowns), delta=within)

    def real(self, path):
        if not os.path.exists(REAL + path):
            self.skipTest("needs the real log (optional)")
        return untied(read_log(REAL + path)[:JOBS_MAX])

    def test_the_sample(self):
        self.compare(untied(read_log(SAMPLE)), 8, 8, tells_ends=False, **IDEAL)

    def test_the_sample_as_it_is_with_the_usual_delays(self):
        self.compare(read_log(SAMPLE), 16, 8, tells_ends=False)

    def test_estimates_that_are_too_short_or_too_long(self):
        draw = random.Random(3)
        jobs = [job._replace(estimate=draw.randint(1, 90)) for job in random_jobs(400, 16)]
        self.compare(untied(jobs), 4, 4, **IDEAL)

    def test_nasa_ipsc(self):
        # It has the start times of its jobs as their submit times, so they must come faster to wait.
        jobs = self.real("cloudsimplus+cloudsimplus-examples/NASA-iPSC-1993-3.1-cln.swf.gz")
        self.compare([job._replace(submit=round(job.submit * 0.7, 6)) for job in jobs], 16, 8, **IDEAL)

    def test_lublin(self):
        self.compare(self.real("DIR-LAB+deep-batch-scheduler/lublin_256.swf"), 32, 8, **IDEAL)

    def test_hpc2n(self):
        self.compare(self.real("aleasimulator+alea/hpc2n.swf"), 120, 2, **IDEAL)


class Queue(JobsCase):
    JOBS = jobs_of((0, 6, 100), (10, 8, 100), (20, 2, 200), (30, 2, 50))

    def test_an_swf_log_is_backfilled_by_default_and_the_reasons_are_told(self):
        summary, starts = self.run_jobs(self.scenario(self.JOBS))
        self.expect_starts(starts, {"1": 0, "2": 100, "3": 200, "4": 30}, 0.5)
        self.assertEqual({group["reason"]: group["tasks"] for group in summary["waited_for"]},
                         {"no-cpus": 8, "held-back": 2})

    def test_apart_starts_jobs_piece_by_piece(self):
        self.assertEqual(self.summary(self.scenario(self.JOBS[:2], start="apart"))["jobs"]["split"], 1)

    def test_a_job_that_is_larger_than_the_cluster_blocks_nothing(self):
        for start in "easy", "fcfs":
            summary, starts = self.run_jobs(self.scenario(jobs_of((0, 9, 10), (5, 8, 10)), start=start))
            self.expect_starts(starts, {"2": 5}, 0.5)
            self.assertEqual((summary["jobs"]["pending"], summary["stuck"]), (1, False))
            self.assertEqual([(group["reason"], group["never_placed"]) for group in summary["waited_for"]],
                             [("too-large", 9)])

    def test_jobs_that_wait_at_the_end_count_in_figures_and_goals(self):
        goals = ["jobs.pending == 2", "job_waiting.max == 50s for user-0", "job_slowdown.max == 1.5", "waiting.max == 50s"]
        summary = self.summary(self.scenario(self.JOBS, duration="60s", goals=goals))
        self.assertEqual([goal["met"] for goal in summary["goals"]], [True] * 4)

    def test_a_history_replays(self):
        history = os.path.join(self.folder, "run.history")
        digest = self.summary(self.scenario(random_jobs(20, 8), users=2), "--history", history)["digest"]
        self.assertIn(digest, self.output("replay", history))


class SharedCluster(JobsCase):
    def expect_all_run_once(self, scenario, count):
        summary, starts = self.run_jobs(scenario)
        self.assertEqual((len(starts), summary["jobs"]["requeued"], summary["stuck"]), (count, 0, False))
        return summary

    def test_frameworks_that_each_need_the_whole_cluster_all_get_it(self):
        for start in "easy", "fcfs":
            summary = self.expect_all_run_once(self.scenario(jobs_of(*[(0, 24, 100)] * 12), 6, users=6, start=start), 12)
            self.assertLess(summary["sim_seconds"], 12 * 130)

    def test_a_waiting_job_does_not_keep_free_resources_from_a_service(self):
        scenario = self.scenario(jobs_of((0, 6, 1000), (1, 8, 10)), duration="10m")
        scenario["frameworks"].append(
            {"name": "web", "service": {"instances": 2, "start": "1m", "task": {"resources": "cpus:1;mem:64"}}})
        web = self.summary(scenario)["frameworks_detail"][1]
        self.assertEqual(web["tasks"]["running"], 2)
        self.assertLess(web["waiting_ms"]["max"], 5000)

    def test_a_reservation_holds_beside_another_framework(self):
        scenario = self.scenario(Queue.JOBS)
        scenario["frameworks"].append({"name": "other", "batch": {"tasks": 1, "task": {"resources": "mem:64"}, "duration": "1s"}})
        self.expect_starts(self.run_jobs(scenario)[1], {"1": 5, "2": 105, "3": 210, "4": 35}, 12)

    def test_limits_of_the_master_and_offers_on_demand(self):
        for policy in ({"max_offer": "cpus:1;mem:2048"}, {"offer_timeout": "2s"},
                       {"quotas": [{"role": "hpc", "limits": "cpus:12;mem:12288"}]},
                       {"quotas": [{"role": "other", "guarantees": "cpus:4"}]}):
            for users in 1, 3:
                with self.subTest(policy=policy, users=users):
                    scenario = self.scenario(random_jobs(30, 12), 4, users=users, policy=policy)
                    scenario["frameworks"][0]["offers"] = "on_demand"
                    self.expect_all_run_once(scenario, 30)

    def test_a_job_above_the_quota_limit_blocks_nothing(self):
        policy = {"quotas": [{"role": "hpc", "limits": "cpus:4"}]}
        summary, starts = self.run_jobs(self.scenario(jobs_of((0, 5, 10), (5, 4, 10)), start="fcfs", policy=policy))
        self.expect_starts(starts, {"2": 5}, 0.5)
        self.assertEqual(summary["waited_for"][0]["reason"], "quota-limit")


class Faults(JobsCase):
    def test_a_job_that_loses_an_agent_is_stopped_and_keeps_its_place(self):
        faults = [{"at": "100s", "kind": "lose", "agents": "node-0001", "for": "200s"}]
        summary, starts = self.run_jobs(self.scenario(jobs_of((0, 8, 1000), (10, 8, 10)), faults=faults))
        self.assertEqual([summary["tasks"][key] for key in ("lost", "killed", "finished")], [4, 4, 16])
        self.assertEqual((summary["jobs"]["started"], summary["jobs"]["requeued"]), (2, 1))
        self.expect_starts(starts, {"1": 300, "2": 1300}, 10)

    def test_a_job_that_needs_a_lost_agent_is_passed_and_the_run_ends(self):
        faults = [{"at": "1s", "kind": "lose", "agents": "node-0001"}]
        for start, time in ("easy", 210), ("fcfs", 800):
            summary, starts = self.run_jobs(self.scenario(jobs_of((200, 8, 10), (210, 4, 10)), start=start, faults=faults))
            self.expect_starts(starts, {"2": time}, 5)
            self.assertEqual((summary["stuck"], summary["jobs"]["pending"]), (True, 1))

    def test_jobs_survive_the_failover_of_master_and_framework(self):
        faults = [{"at": "35s", "kind": "crash", "master": "leader", "for": "5s"},
                  {"at": "150s", "kind": "crash", "framework": "user-0", "for": "5s"}]
        summary, starts = self.run_jobs(self.scenario(Queue.JOBS, policy={"masters": 3}, faults=faults))
        self.expect_starts(starts, {"1": 0, "2": 100, "3": 200, "4": 30}, 0.5)
        self.assertEqual(summary["jobs"]["requeued"], 0)

    def test_check_finds_nothing(self):
        limit = {"quotas": [{"role": "hpc", "limits": "cpus:12;mem:16384"}]}
        for users, start, policy in (1, "easy", {}), (1, "fcfs", {}), (3, "easy", {}), (2, "fcfs", limit):
            with self.subTest(users=users, start=start):
                scenario = self.scenario(random_jobs(30, 10), 4, users=users, start=start, duration="15m",
                                         policy={"masters": 3, **policy})
                self.meseta("check", scenario, "--seeds", "1.." + os.environ.get("SEEDS", sized("10", "40")), "--jobs", "1",
                            "--out", self.folder)


class BesideOtherLoads(JobsCase):
    def test_recorded_tasks_take_their_agents_first_and_the_history_replays(self):
        scenario = self.scenario(jobs_of((0, 4, 10)))
        self.write("list.csv", "name,cpus,mem,agent,duration\nshop/web,4,64,node-0000,100\n")
        scenario["traces"].append({"name": "list", "format": "tasks", "jobs": "list.csv"})
        scenario["frameworks"][0]["trace"]["trace"] = "log"
        scenario["frameworks"].append({"name": "web", "trace": {"trace": "list"}})
        summary, _ = self.run_jobs(scenario)
        self.assertEqual(summary["tasks"]["finished"], 5)
        with open(os.path.join(self.folder, "out", "jobs.csv"), encoding="utf-8") as file:
            self.assertRegex(file.read(), r"shop_web,.*agent=node-0000")
        self.assertIn(summary["digest"], self.output("replay", os.path.join(self.folder, "out", "history.bin")))

    def test_jobs_that_never_end_hold_no_reservation_open(self):
        jobs = [job._replace(estimate=20) for job in jobs_of((0, 1, 10), (60, 8, 10), (120, 1, 10), (180, 1, 10))]
        summary = self.summary(self.scenario(jobs, duration="10m"), "--set", "traces.end=never")
        self.assertEqual(summary["tasks"]["running"], 3)


if __name__ == "__main__":
    unittest.main()
