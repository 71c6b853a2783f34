#!/usr/bin/env python3
"""Tests `meseta plan fit` and `drain` against the simulator and obvious models, and all questions with bad input."""

import collections
import json
import math
import os
import random
import statistics
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA
from plan_case import RACK_LOSS, PlanCase, agents, service, task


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
        self.assertIn("No capacity is kept for 1 waiting task.", lines)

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

    def test_the_goals_are_those_of_runs_that_drain_the_agents(self):
        answer = self.plan("drain", RACK_LOSS, "--agents", "rack-2", "--at", "5m", "--seeds", "1..3", status=1)
        faults = "faults=[{at: 10m, kind: lose, domain: eu/hall-a/rack-1}, {at: 5m, kind: take_down, agents: rack-2}]"
        missed = [seed for seed in (1, 2, 3) if self.meseta("run", RACK_LOSS, "--set", faults, "--seed", seed, status=None).returncode]
        self.assertEqual((answer["goals_before"]["good"], answer["goals_after"]["missed_seeds"]), (3, missed))
        self.assertTrue(missed)
        # The fault of the scenario hits the drained agents, so only one rack is gone.
        self.assertEqual(self.plan("drain", RACK_LOSS, "--agents", "rack-1", "--seeds", 1)["goals_after"]["good"], 1)
        self.assertNotIn("goals_after", self.plan("drain", RACK_LOSS, "--agents", "rack-2", "--seeds", 1, "--skip-goals"))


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
                ((*fit[:3], "gpus:1.5"), "whole gpus, or a fraction of one"),
                ((*fit[:3], "gpus:1", "--cards", 1), "no gpus together with --cards"),
                ((*fit, "--cards", 1025), "--cards: '1025'"),
                ((*fit, "--card-milli", 1001), "--card-milli: '1001'"),
                ((*fit, "--models", "T4"), "the task requests no GPU cards"),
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
                (("size", RACK_LOSS, "--class", "rack-9"), "no agent class has this name"),
                (("size", RACK_LOSS, "--class", "*", "--max", 250001), "1 to 250000"),
                (("size", RACK_LOSS, "--class", "*", "--share", "95"), "a percentage"),
                (("size", RACK_LOSS, "--class", "*", "--share", "0%"), "above 0%"),
                (("size", RACK_LOSS, "--class", "*", "--goal", "wating.p99 < 1s"), "--goal: 'wating.p99 < 1s'"),
                (("size", RACK_LOSS, "--class", "*", "--set", "goals=[]"), "has no goals"),
                (size, "missing --max"),
                ((*size, "--max", "1s", "--min", "2s"), "a duration no greater than --max (1s)"),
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
        ran = subprocess.run([sys.executable, "bench/planning/buy.py", "--machines", "40", "--seeds", "1", "--program", MESETA],
                             capture_output=True, text=True, check=True)
        self.assertRegex(ran.stdout, r"Buy \d+ offer-")


if __name__ == "__main__":
    unittest.main()
