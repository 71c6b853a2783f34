#!/usr/bin/env python3
"""Tests `meseta plan size` and `compact`, which search over many runs."""

import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from plan_case import RACK_LOSS, PlanCase, agents, service, task


class Size(PlanCase):
    def web(self, count=3, **more):
        return self.scenario([agents("rack", count, "cpus:8;mem:8192")], [service("web", 50, "cpus:3;mem:64")],
                             **{"goals": ["tasks.pending == 0"], **more})

    def test_finds_the_work_divided_by_the_capacity_from_any_start(self):
        for count in (1, 24, 25, 26, 90):
            answer = self.plan("size", self.web(count), "--seeds", "1..2")
            self.assertEqual((answer["value"], answer["agents"]), ("25", 25))

    def test_agrees_with_runs_of_all_values_and_seeds(self):
        batch = {"tasks": 60, "task": {"resources": "cpus:1;mem:64"}, "arrivals": {"poisson": "5s"},
                 "duration": {"exponential": {"mean": "40s"}}}
        path = self.scenario([agents("rack", 4, "cpus:2;mem:1024")], [{"name": "etl", "offers": "on_demand", "batch": batch}],
                             duration=None, goals=["waiting.max < 3s"])
        good = {count: sum(self.meseta("run", path, "--set", f"cluster.count={count}", "--seed", seed, status=None).returncode == 0
                           for seed in range(1, 11)) for count in range(4, 12)}
        found = set()
        for share in (50, 81, 100):
            command = ("size", path, "--share", f"{share}%", "--seeds", "1..10")
            answer = self.plan(*command, "--jobs", 1)
            least = min(count for count in good if good[count] * 10 >= share)
            self.assertEqual((answer["number"], answer["good"]), (least, good[least]))
            self.assertEqual([one["good"] for one in answer["tried"] if one["number"] == least - 1], [good[least - 1]])
            self.assertLess(answer["runs_total"], 60)
            self.assertEqual(answer, self.plan(*command, "--jobs", 4))
            found.add(least)
        self.assertGreater(len(found), 1)

    def test_answers_how_many_agents_are_needed_if_a_rack_is_lost(self):
        answer = self.plan("size", RACK_LOSS, "--setting", "cluster.*.count")
        self.assertEqual(answer["agents"], 4 * answer["number"])
        self.assertGreaterEqual(answer["good"], 19)
        self.assertAlmostEqual(answer["chance"]["low"], {19: 0.7513, 20: 0.8316}[answer["good"]], 4)
        self.assertIn("at least 72 seeds", answer["certainty"])
        below, = [one for one in answer["tried"] if one["number"] == answer["number"] - 1]
        self.meseta("run", RACK_LOSS, "--set", f"cluster.*.count={below['value']}", "--seed", below["missed_seeds"][1], status=1)

    def test_finds_decimals_durations_and_the_largest_value(self):
        path = self.web(25, goals=None)
        pending = ("--goal", "tasks.pending == 0")
        for flags, value in ((("--setting", "cluster.resources=cpus:{};mem:8192", "--min", "1.25", "--max", "9", *pending), "6"),
                             (("--setting", "cluster.resources=cpus:{};mem:8192", "--min", "1.1", "--max", "9", "--step", "0.5", *pending),
                              "6.1"),
                             (("--setting", "frameworks.web.service.instances", "--max", "1000", "--largest", *pending), "50"),
                             (("--setting", "frameworks.web.service.start", "--max", "100s", "--goal", "utilization.cpus < 50.3%"),
                              "40s")):
            self.assertEqual(self.plan("size", path, "--seeds", 1, *flags)["value"], value)

    def test_says_if_no_value_is_enough(self):
        ran = self.meseta("plan", "size", self.web(), "--max", 24, "--seeds", "1..2", status=1)
        self.assertTrue(ran.stdout.startswith("No value of cluster.rack.count from 1 to 24 is enough: with 24, 0 of 2 seeds"))
        self.assertEqual(self.plan("size", self.web(), "--max", 25, "--step", 7, "--seeds", 1)["value"], "25")

    def test_a_fault_can_name_an_agent_that_a_small_cluster_lacks(self):
        path = self.web(40, faults=[{"at": "1m", "kind": "restart", "agents": "rack-0029"}])
        self.assertEqual(self.plan("size", path, "--class", "rack", "--seeds", 1)["value"], "25")
        answer = self.plan("size", path, "--setting", "cluster.count", "--seeds", 1)
        self.assertEqual(answer["value"], "30")
        self.assertIn("With 29 the scenario is invalid", answer["notes"][0])

    def test_the_loss_of_a_named_agent_hits_a_smaller_cluster_too(self):
        lost = [{"at": "1m", "kind": "lose", "agents": name} for name in ("rack-0007", "rack-0009")]
        path = self.scenario([agents("rack", 10, "cpus:1;mem:1024")], [service("web", 4, "cpus:1;mem:64")], duration="10m",
                             faults=lost, goals=["tasks.running == 4"])
        self.assertEqual(self.plan("size", path, "--class", "rack", "--seeds", 1)["value"], "6")
        answer = self.plan("compact", path)
        self.assertEqual((answer["min"], answer["max"]), (6, 6))

    def test_goals_about_the_computer_do_not_count(self):
        ran = self.meseta("plan", "size", self.web(), "--set", "goals=[wall < 1us, tasks.pending == 0]", "--seeds", 1)
        self.assertIn("left out the goal 'wall < 1us'", ran.stderr)
        self.refused(("size", self.web(), "--goal", "peak_rss < 1"), "depends on the machine")


class Compact(PlanCase):
    def test_recorded_tasks_beyond_a_quota_do_not_need_all_agents(self):
        path = self.recorded([agents("rack", 20, "cpus:8;mem:1024")], [task(f"rack-{i:04}", 1) for i in range(8)],
                             {"f": {"role": "web"}}, policy={"quotas": [{"role": "web", "limits": "cpus:7"}]})
        answer = self.plan("compact", path)
        self.assertEqual((answer["agents"], answer["by_seed"][0]["pending_at_present"]), (1, 1))
        self.assertIn("even in the present cluster", answer["notes"][0])

    def test_a_scaled_record_is_simulated(self):
        path = self.recorded([agents("rack", 20, "cpus:1;mem:1024")], [task(f"rack-{i:04}", 1) for i in range(8)])
        self.assertEqual([self.plan("compact", path, "--set", f"traces.scale={scale}", "--seeds", 1)["agents"] for scale in (1, 2)],
                         [8, 16])

    def test_equal_agents_need_the_work_divided_by_the_capacity(self):
        for count, pending, needed in ((40, "0%", 25), (40, "8%", 23), (25, "0%", 25), (7, "0%", 25)):
            path = self.scenario([agents("rack", count, "cpus:8;mem:8192")], [service("web", 50, "cpus:3;mem:64")])
            answer = self.plan("compact", path, "--pending", pending, "--seeds", "1..2")
            self.assertEqual((answer["agents"], answer["min"], answer["max"]), (needed,) * 3)
        self.assertIsNone(self.plan("compact", path, "--copies-max", 3, "--seeds", 1, status=1)["agents"])

    def test_tasks_may_wait_for_as_long_as_allowed(self):
        batch = {"name": "etl", "batch": {"tasks": 24, "task": {"resources": "cpus:1;mem:64"}, "duration": "100s"}}
        path = self.scenario([agents("rack", 30, "cpus:1;mem:1024")], [batch], duration=None)
        for wait, needed in (("1s", 24), ("150s", 12), ("250s", 8), ("365d", 1)):
            self.assertEqual(self.plan("compact", path, "--wait", wait, "--seeds", 1)["agents"], needed)

    def test_the_tasks_of_a_parallel_job_need_room_together(self):
        (self.folder / "jobs.csv").write_text("name,cpus,mem,tasks,duration\nwide,1,64,6,10\nhuge,9,64,1,10\n")
        for start, needed in (("apart", 1), ("fcfs", 3)):
            path = self.scenario([agents("rack", 9, "cpus:2;mem:1024")], [{"name": "jobs", "trace": {"start": start}}],
                                 traces=[{"format": "tasks", "jobs": "jobs.csv"}], duration=None)
            self.assertEqual(self.plan("compact", path, "--seeds", 1)["agents"], needed)

    def test_a_task_that_no_agent_can_run_does_not_count(self):
        path = self.scenario([agents("rack", 9, "cpus:8;mem:8192")],
                             [service("web", 4, "cpus:8;mem:64"), service("huge", 2, "cpus:9;mem:64")])
        answer = self.plan("compact", path, "--seeds", 1)
        self.assertEqual((answer["agents"], answer["by_seed"][0]["too_large"]), (4, 2))

    def test_recorded_tasks_are_placed_anew_on_a_random_mix(self):
        cluster = [agents("small", 30, "cpus:2;mem:1024"), agents("large", 30, "cpus:10;mem:1024")]
        path = self.recorded(cluster, [task(f"large-{i % 30:04}", 1, 64) for i in range(120)])
        answer = self.plan("compact", path)
        sizes = sorted(one["agents"] for one in answer["by_seed"])
        self.assertEqual((len(sizes), answer["min"], answer["agents"], answer["max"]), (11, sizes[0], sizes[9], sizes[10]))
        self.assertLess(sizes[0], sizes[10])
        self.assertIn(2 * answer["classes"]["small"] + 10 * answer["classes"]["large"], range(120, 130))
        self.assertEqual(answer["by_seed"], self.plan("compact", path, "--simulate", "--jobs", 3)["by_seed"])

    def test_the_sample_of_openb_needs_more_if_no_pod_ends(self):
        timed, packed = (self.plan("compact", f"scenarios/{name}.yaml", "--seeds", "1..3") for name in ("openb", "openb-packed"))
        self.assertLess(timed["agents"], packed["agents"])


if __name__ == "__main__":
    unittest.main()
