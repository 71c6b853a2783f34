#!/usr/bin/env python3
"""Tests `meseta plan` from outside: against the simulator, against obvious models, and with bad input."""

import collections
import json
import math
import os
import pathlib
import random
import statistics
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA

RACK_LOSS = "scenarios/rack-loss.yaml"
COLUMNS = ("name", "framework", "agent", "cpus", "mem", "cards", "card_milli", "models")


def agents(name, count, resources, **more):
    return {"name": name, "count": count, "resources": resources, **more}


def service(name, instances, resources, task=None, start="0s", **more):
    return {"name": name, "offers": "on_demand", **more,
            "service": {"instances": instances, "start": start, "task": {"resources": resources, **(task or {})}}}


def task(agent, cpus, mem=1, cards=0, card_milli=1000, models="", framework="f"):
    return {"framework": framework, "agent": agent, "cpus": cpus, "mem": mem, "cards": cards, "card_milli": card_milli, "models": models}


class PlanCase(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def scenario(self, cluster, frameworks, **more):
        path = self.folder / "scenario.yaml"
        fields = {"name": "test", "duration": "2m", "cluster": cluster, "frameworks": frameworks, **more}
        path.write_text(json.dumps({key: value for key, value in fields.items() if value is not None}))
        return str(path)

    def recorded(self, cluster, tasks, frameworks=None, **more):
        """The tasks are named t0, t1 and so on."""
        rows = [COLUMNS] + [[{"name": f"t{i}", **one}[column] for column in COLUMNS] for i, one in enumerate(tasks)]
        (self.folder / "tasks.csv").write_text("".join(",".join(map(str, row)) + "\n" for row in rows))
        owners = [{"name": name, "trace": {"select": {"framework": name}}, **(frameworks or {}).get(name, {})}
                  for name in sorted({one["framework"] for one in tasks})]
        return self.scenario(cluster, owners, traces=[{"format": "tasks", "jobs": "tasks.csv"}], **more)

    def meseta(self, *arguments, status=0):
        ran = subprocess.run([MESETA, *map(str, arguments)], capture_output=True, text=True, check=False)
        if status is not None:
            self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran

    def plan(self, *arguments, status=0):
        ran = self.meseta("plan", *arguments, "--json", status=status)
        self.assertIn(ran.returncode, (0, 1), ran.stderr)
        return json.loads(ran.stdout)

    def refused(self, arguments, message):
        ran = self.meseta("plan", *arguments, status=2)
        self.assertIn(message, ran.stderr)
        self.assertEqual(ran.stdout, "")


class Machine:
    """An agent that takes tasks one by one."""

    def __init__(self, cpus, mem, cards):
        self.cpus, self.mem, self.cards = cpus, mem, [1000] * cards

    def take(self, one):
        enough = sorted((free, card) for card, free in enumerate(self.cards) if free >= one["card_milli"])
        if one["cpus"] > self.cpus or one["mem"] > self.mem or one["cards"] > len(enough):
            return False
        self.cpus -= one["cpus"]
        self.mem -= one["mem"]
        for _, card in enough[:one["cards"]]:
            self.cards[card] -= one["card_milli"]
        return True

    def fill(self, one):
        count = 0
        while self.take(one):
            count += 1
        return count


def random_cluster(choose, cards=True):
    cluster, machines = [], {}
    for rack in range(4):
        size = (choose.choice((8, 12, 16)), choose.choice((32, 64)), choose.choice((0, 2, 4)) if cards else 0)
        cluster.append(agents(f"r{rack}", choose.randint(1, 5), "cpus:%d;mem:%d;gpus:%d" % size, domain=f"eu/r{rack}"))
        machines.update({f"r{rack}-{i:04}": Machine(*size) for i in range(cluster[-1]["count"])})
    return cluster, machines


def random_task(choose, agent=""):
    return task(agent, choose.randint(1, 4), choose.randint(1, 12), choose.choice((0, 0, 1, 2)), choose.choice((250, 300, 600, 1000)))


class Fit(PlanCase):
    def test_counts_what_a_model_places_one_by_one(self):
        for seed in range(25):
            choose = random.Random(seed)
            cluster, machines = random_cluster(choose)
            tasks = [task("r0-0000", 1)] + [random_task(choose, choose.choice(list(machines))) for _ in range(40)]
            tasks = [one for one in tasks if machines[one["agent"]].take(one)]
            new = random_task(choose)
            cards = ["--cards", new["cards"], "--card-milli", new["card_milli"]] if new["cards"] else []
            answer = self.plan("fit", self.recorded(cluster, tasks), "--task", f"cpus:{new['cpus']};mem:{new['mem']}", *cards)
            self.assertEqual(answer["fit_now"]["mean"], sum(machine.fill(new) for machine in machines.values()), f"seed {seed}")
            self.assertEqual((answer["state"]["source"], answer["seeds"]), ("recorded", []))

    def test_with_equal_tasks_each_loss_is_a_matter_of_counting(self):
        for seed in range(15):
            choose = random.Random(seed)
            cluster, machines = random_cluster(choose, cards=False)
            tasks = [task(choose.choice(list(machines)), 3, 7) for _ in range(choose.randint(5, 45))]
            tasks = [one for one in tasks if machines[one["agent"]].take(one)]
            room = {name: machine.fill(tasks[0]) for name, machine in machines.items()}
            for kind, domain_of in (("domain", lambda name: "eu/" + name[:2]), ("agent", lambda name: name)):
                left = {domain: sum(n for name, n in room.items() if domain_of(name) != domain)
                        - sum(domain_of(one["agent"]) == domain for one in tasks) for domain in map(domain_of, machines)}
                answer = self.plan("fit", self.recorded(cluster, tasks), "--task", "cpus:3;mem:7", "--failure-domain", kind)
                self.assertEqual({one["name"]: (one["fit"]["mean"], one["unplaced"]["mean"]) for one in answer["domains"]},
                                 {domain: (max(n, 0), max(-n, 0)) for domain, n in left.items()}, f"seed {seed}")
                self.assertEqual(left[answer["worst_domain"]], min(left.values()))
                self.assertEqual(answer["fit_after_loss"]["mean"], max(min(left.values()), 0))

    def test_says_what_the_simulator_then_launches(self):
        cluster = [agents("plain", 5, "cpus:16;mem:65536", attributes="disk:ssd"),
                   agents("kept", 2, "cpus:4;mem:65536;cpus(eng):12"),
                   agents("t4", 2, "cpus:32;mem:131072;gpus:4", devices="T4"),
                   agents("a100", 1, "cpus:32;mem:131072;gpus:3", devices="A100")]
        running = [service("web", 17, "cpus:3;mem:9000", role="web"),
                   service("ml", 5, "cpus:2;mem:4096", {"cards": 1, "card_milli": 700}, role="ml")]
        ssd = {"offer_constraints": [{"attribute_constraints": [{"attribute_name": "disk", "text_equals": "ssd"}]}]}
        cases = [("cpus", "cpus:4;mem:1024", {}, {}, {}),
                 ("mem", "cpus:1;mem:30000", {}, {}, {}),
                 ("cpus", "cpus:4;mem:1024", {}, {"role": "eng/search"}, {}),
                 ("gpus", "cpus:1;mem:1024", {"cards": 1, "card_milli": 250, "models": ["T4"]}, {}, {}),
                 ("gpus", "cpus:1;mem:1024", {"cards": 2, "card_milli": 300}, {}, {}),
                 ("cpus", "cpus:2;mem:1024", {}, ssd, {}),
                 ("cpus", "cpus:2;mem:1024", {}, {"capabilities": ["PARTITION_AWARE"]}, {}),
                 ("cpus", "cpus:2;mem:1024", {}, {}, {"whitelist": ["plain-0000", "plain-0001", "t4-0000", "t4-0001", "a100-0000"]}),
                 ("quota-limit", "cpus:2;mem:1024", {}, {"role": "web/new"}, {"quotas": [{"role": "web", "limits": "cpus:70"}]}),
                 ("quota-limit", "cpus:4;mem:1024", {}, {"role": "eng"}, {"quotas": [{"role": "eng", "limits": "cpus:40"}]}),
                 ("quota-guarantee", "cpus:2;mem:1024", {}, {}, {"quotas": [{"role": "db", "guarantees": "cpus:60"}]}),
                 ("quota-guarantee", "cpus:2;mem:1024", {}, {"role": "db"},
                  {"quotas": [{"role": "db", "guarantees": "cpus:10"}, {"role": "web", "guarantees": "cpus:100"}]}),
                 ("max-offer", "cpus:5;mem:1024", {}, {}, {"max_offer": "cpus:4"})]
        for limit, resources, shape, terms, policy in cases:
            with self.subTest(resources=resources, shape=shape, terms=terms, policy=policy):
                path = self.scenario(cluster, [*running, service("new", 500, resources, shape, start="1m", **terms)], policy=policy)
                flags = [word for key, value in shape.items()
                         for word in ("--" + key.replace("_", "-"), ",".join(value) if key == "models" else value)]
                answer = self.plan("fit", path, "--task", resources, *flags, "--framework", "new", "--at", "50s", "--seeds", 1)
                summary = json.loads(self.meseta("run", path, "--json").stdout)
                self.assertEqual(answer["fit_now"]["mean"], summary["frameworks_detail"][2]["tasks"]["running"])
                self.assertEqual(answer["limited_by"], limit)

    def test_a_loss_takes_reservations_along_and_guarantees_stay(self):
        cluster = [agents("a", 1, "cpus:10;mem:100;cpus(db):6"), agents("b", 2, "cpus:10;mem:100")]
        path = self.recorded(cluster, [task("b-0000", 2)], policy={"quotas": [{"role": "db", "guarantees": "cpus:10"}]})
        answer = self.plan("fit", path, "--task", "cpus:1")
        self.assertEqual(answer["fit_now"]["mean"], 30 - 2 - 4)
        self.assertEqual({one["name"]: one["fit"]["mean"] for one in answer["domains"]},
                         {"a-0000": 20 - 2 - 10, "b-0000": 20 - 2 - 4, "b-0001": 20 - 2 - 4})

    def test_says_if_the_lost_tasks_find_no_room(self):
        cluster = [agents("cpu", 2, "cpus:8;mem:64", domain="eu/a"), agents("gpu", 1, "cpus:8;mem:64;gpus:1", domain="eu/b")]
        path = self.recorded(cluster, [task("gpu-0000", 2, cards=1), task("", 1)])
        lines = self.meseta("plan", "fit", path, "--task", "cpus:2").stdout
        self.assertTrue(lines.startswith("11 more tasks fit now, limited by cpus; after the loss of the worst domain, eu/b, "
                                         "none fits, and there is no room for 1 running task.\n\nExact for the recorded state"), lines)
        self.assertIn("No room is kept for 1 waiting task.", lines)

    def test_an_overcommitted_resource_is_full(self):
        path = self.recorded([agents("a", 2, "cpus:16;mem:100")], [task("a-0000", 10), task("a-0000", 8)])
        answer = self.plan("fit", path, "--task", "cpus:1")
        self.assertEqual((answer["fit_now"]["mean"], answer["state"]["overcommitted"]["mean"]), (16, 1))

    def test_groups_agents_in_each_way(self):
        cluster = [agents("a", 2, "cpus:1", domain="eu/z1/r1", attributes="pdu:1"),
                   agents("b", 3, "cpus:1", domain="eu/z1/r2", attributes="pdu:2"),
                   agents("c", 4, "cpus:1", domain="us/z2/r3", attributes="pdu:1"), agents("d", 1, "cpus:1")]
        path = self.scenario(cluster, [])
        for kind, sizes in {"domain": {"eu/z1/r1": 2, "eu/z1/r2": 3, "us/z2/r3": 4}, "region": {"eu": 5, "us": 4},
                            "zone": {"eu/z1": 5, "us/z2": 4}, "level:1": {"eu": 5, "us": 4},
                            "level:8": {"eu/z1/r1": 2, "eu/z1/r2": 3, "us/z2/r3": 4}, "attribute:pdu": {"pdu:1": 6, "pdu:2": 3}}.items():
            answer = self.plan("fit", path, "--task", "cpus:1", "--failure-domain", kind)
            self.assertEqual({one["name"]: 10 - one["fit"]["mean"] for one in answer["domains"]}, {**sizes, "d-0000": 1})

    def test_takes_the_peak_without_faults_or_a_time_with_them(self):
        batch = {"name": "etl", "batch": {"tasks": 6, "start": "20s", "duration": "30s", "task": {"resources": "cpus:1;mem:64"}}}
        path = self.scenario([agents("a", 4, "cpus:4;mem:1024")], [batch], faults=[{"at": "1s", "kind": "lose", "agents": "a-0000"},
                                                                                   {"at": "1m", "kind": "drain", "agents": "a-0001"}])
        for flags, fit in (((), 10), (("--at", "10s"), 12), (("--at", "40s"), 6), (("--at", "2m"), 8)):
            self.assertEqual(self.plan("fit", path, "--task", "cpus:1", "--seeds", 1, *flags)["fit_now"]["mean"], fit, flags)

    def test_the_interval_is_that_of_the_single_seeds_for_any_number_of_jobs(self):
        command = ("fit", RACK_LOSS, "--task", "cpus:4;mem:8192", "--at", "5m")
        single = [self.plan(*command, "--seeds", seed)["fit_now"]["mean"] for seed in range(1, 6)]
        answer = self.plan(*command, "--seeds", "1..5", "--jobs", 1)
        self.assertEqual(answer, self.plan(*command, "--seeds", "1..5", "--jobs", 3))
        self.assertLess(min(single), max(single))
        self.assertAlmostEqual(answer["fit_now"]["high"], statistics.mean(single) + 2.7764 * statistics.stdev(single) / math.sqrt(5), 2)


class Drain(PlanCase):
    def test_each_move_fits_and_no_task_that_stays_behind_does(self):
        outcomes = collections.Counter()
        for seed in range(25):
            choose = random.Random(seed)
            cluster, machines = random_cluster(choose)
            tasks = [task("r0-0000", 1)] + [random_task(choose, choose.choice(list(machines))) for _ in range(45)]
            tasks = [one for one in tasks if machines[one["agent"]].take(one)]
            ran = self.meseta("plan", "drain", self.recorded(cluster, tasks), "--domain", "eu/r0", "--json", status=None)
            moves = {move["task"]: move for move in json.loads(ran.stdout)["tasks"]}
            self.assertEqual(set(moves), {f"t{i}" for i, one in enumerate(tasks) if one["agent"].startswith("r0")})
            left = {name: machine for name, machine in machines.items() if not name.startswith("r0")}
            stuck = [tasks[int(name[1:])] for name, move in moves.items() if move["to"] is None]
            for name, move in moves.items():
                self.assertTrue(move["to"] is None or left[move["to"]].take(tasks[int(name[1:])]), f"seed {seed}")
            self.assertFalse(any(machine.take(one) for one in stuck for machine in left.values()), f"seed {seed}")
            self.assertEqual(ran.returncode, int(bool(stuck)))
            outcomes[ran.returncode] += 1
        self.assertGreater(min(outcomes[0], outcomes[1]), 2)

    def test_keeps_to_models_constraints_reservations_and_quotas(self):
        cluster = [agents("old", 1, "cpus:20;mem:100;gpus:2;cpus(eng):4;cpus(ops):3", devices="T4", attributes="disk:ssd"),
                   agents("a100", 1, "cpus:9;mem:100;gpus:2", devices="A100"), agents("kept", 1, "cpus(eng):4;mem:100")]
        tasks = [task("old-0000", 1, cards=1, models="T4"), task("old-0000", 1, cards=1), task("old-0000", 1, framework="db"),
                 task("old-0000", 4, framework="eng"), task("old-0000", 3, framework="ops"), task("old-0000", 10)]
        frameworks = {"db": {"offer_constraints": [{"attribute_constraints": [{"attribute_name": "disk", "exists": True}]}]},
                      "eng": {"role": "eng"}, "ops": {"role": "ops"}}
        path = self.recorded(cluster, tasks, frameworks, policy={"quotas": [{"role": "ops", "limits": "cpus:2"}]})
        answer = self.plan("drain", path, "--agents", "old", status=1)
        self.assertEqual({move["task"]: move["to"] or move["reason"] for move in answer["tasks"]},
                         {"t0": "no-agent", "t1": "a100-0000", "t2": "no-agent", "t3": "kept-0000",
                          "t4": "quota-limit", "t5": "no-cpus"})
        self.assertEqual([answer["utilization"]["cpus"][when]["mean"] for when in ("before", "after")], [0.5, round(5 / 13, 6)])

    def test_mixes_shapes_if_the_largest_first_strand_resources(self):
        cluster = [agents("from", 1, "cpus:4000;mem:4000"), agents("to", 22, "cpus:100;mem:100")]
        tasks = [task("from-0000", 9, 1)] * 180 + [task("from-0000", 1, 9)] * 180
        self.assertEqual(self.plan("drain", self.recorded(cluster, tasks), "--agents", "from")["moved"]["mean"], 360)

    def test_names_agents_in_each_way(self):
        path = self.scenario([agents("a", 2, "cpus:1", domain="eu/z1/r1", names=["db1.example.org", "db2.example.org"]),
                              agents("b", 2, "cpus:1", domain="eu/z1/r10"), agents("c", 1, "cpus:1", domain="eu/z2/r1")], [])
        a, b = ["db1.example.org", "db2.example.org"], ["b-0000", "b-0001"]
        for flags, names in ((("--agents", "a"), a), (("--agents", "db*"), a),
                             (("--agents", "b-0001, c", "--agents", "c"), ["b-0001", "c-0000"]),
                             (("--domain", "eu/z1/r1"), a), (("--domain", "eu/z1/"), a + b),
                             (("--domain", "eu/*/r1"), a + ["c-0000"])):
            self.assertEqual(self.plan("drain", path, *flags)["agents"], names)

    def test_the_goals_are_those_of_runs_without_the_agents(self):
        answer = self.plan("drain", RACK_LOSS, "--agents", "rack-2", "--seeds", "1..3", status=1)
        missed = [seed for seed in (1, 2, 3)
                  if self.meseta("run", RACK_LOSS, "--set", "cluster.rack-2.count=0", "--seed", seed, status=None).returncode]
        self.assertEqual((answer["goals_before"]["good"], answer["goals_after"]["missed_seeds"]), (3, missed))
        self.assertTrue(missed)
        # The fault of the scenario hits no agent then.
        self.assertEqual(self.plan("drain", RACK_LOSS, "--agents", "rack-1", "--seeds", 1)["goals_after"]["good"], 1)
        self.assertNotIn("goals_after", self.plan("drain", RACK_LOSS, "--agents", "rack-2", "--seeds", 1, "--skip-goals"))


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
        self.refused(("size", self.web(), "--goal", "peak_rss < 1"), "depends on the computer")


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


class Commands(PlanCase):
    def test_each_writes_its_answer_and_a_page(self):
        path = self.scenario([agents("rack", 4, "cpus:8;mem:8192")], [service("web", 5, "cpus:3;mem:64")], goals=["tasks.pending == 0"])
        for question, *flags in (("fit", "--task", "cpus:1"), ("drain", "--agents", "rack-0000"), ("size",), ("compact",)):
            out = self.folder / "out" / question
            text = self.meseta("plan", question, path, *flags, "--seeds", "1..2", "--out", out).stdout
            answer = json.loads((out / "answer.json").read_text())
            self.assertEqual(answer, self.plan(question, path, *flags, "--seeds", "1..2"))
            self.assertEqual(text.splitlines()[0], answer["answer"])
            self.assertIn(answer["answer"], (out / "report.html").read_text())

    def test_bad_input_is_refused_with_its_cause(self):
        fit = ("fit", RACK_LOSS, "--task", "cpus:1")
        size = ("size", RACK_LOSS, "--setting", "policy.allocation_interval")
        for arguments, message in (
                ((), "missing question"),
                (fit[:2], "missing --task"),
                ((*fit[:3], "cpu:1"), "did you mean 'cpus'?"),
                ((*fit[:3], "cpus:0"), "expected an amount above 0"),
                ((*fit[:3], "cpus:many"), "--task: 'cpus:many': column"),
                ((*fit[:3], "cpus(web):1"), "expected plain amounts"),
                ((*fit[:3], "gpus:1.5"), "whole gpus, or a part of one"),
                ((*fit[:3], "gpus:1", "--cards", 1), "no gpus together with --cards"),
                ((*fit, "--cards", 1025), "--cards: '1025'"),
                ((*fit, "--card-milli", 1001), "--card-milli: '1001'"),
                ((*fit, "--models", "T4"), "the task has no cards"),
                ((*fit, "--cards", 1, "--models", "T4"), "no agent has cards of this model"),
                ((*fit, "--role", "a//b"), "--role: 'a//b'"),
                ((*fit, "--framework", "wep"), "did you mean 'web'?"),
                ((*fit, "--failure-domain", "shelf"), "expected domain, region, zone"),
                ((*fit, "--failure-domain", "level:9"), "1 to 8"),
                ((*fit, "--failure-domain", "attribute:pdu"), "no agent has this attribute"),
                ((*fit, "--at", "31m"), "from 0s to 30m"),
                ((*fit, "--seeds", "1..10001"), "at most 10000 seeds"),
                ((*fit, "--out", RACK_LOSS), "--out"),
                (("drain", RACK_LOSS), "expected --agents or --domain"),
                (("drain", RACK_LOSS, "--agents", "rak-1"), "did you mean 'rack-1'?"),
                (("drain", RACK_LOSS, "--domain", "eu/hall"), "no agent is in this domain"),
                (("drain", RACK_LOSS, "--agents", "*"), "all agents would be removed"),
                (("size", RACK_LOSS), "several classes"),
                (("size", RACK_LOSS, "--class", "rack-9"), "no class of agents has this name"),
                (("size", RACK_LOSS, "--class", "*", "--max", 250001), "1 to 250000"),
                (("size", RACK_LOSS, "--class", "*", "--share", "95"), "a percentage"),
                (("size", RACK_LOSS, "--class", "*", "--share", "0%"), "above 0%"),
                (("size", RACK_LOSS, "--class", "*", "--goal", "wating.p99 < 1s"), "--goal: 'wating.p99 < 1s'"),
                (("size", RACK_LOSS, "--class", "*", "--set", "goals=[]"), "has no goals"),
                (size, "missing --max"),
                ((*size, "--max", "1s", "--min", "2s"), "a duration up to 1s"),
                ((*size, "--max", "1s", "--step", "0s"), "above 0"),
                ((*size, "--max", "2h"), "allocation_interval"),
                (("size", RACK_LOSS, "--setting", "policy.intervall", "--max", "1s"), "intervall"),
                (("compact", RACK_LOSS, "--pending", "101%"), "up to 100%"),
                (("compact", RACK_LOSS, "--wait", "999ms"), "from 1s to 365d"),
                (("compact", RACK_LOSS, "--copies-max", 101), "1 to 100")):
            with self.subTest(arguments):
                self.refused(arguments, message)
        self.assertEqual(self.plan(*fit, "--cards", 1024, "--card-milli", 1, "--at", "0s", "--seeds", 1)["limited_by"], "too-large")

    def test_the_benchmark_runs(self):
        ran = subprocess.run([sys.executable, "bench/planning/questions.py", "--tiny", "--only", "zone", "--program", MESETA],
                             capture_output=True, text=True, check=True)
        self.assertIn("more tasks fit now", ran.stdout)


if __name__ == "__main__":
    unittest.main()
