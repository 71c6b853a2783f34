#!/usr/bin/env python3
"""Tests `meseta plan shrink` and `buy`. CASES=N compares more random clusters with brute force."""

import itertools
import json
import os
import socket
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA
from plan_case import PlanCase, agents, service
from sizes import sized
from small_clusters import RULES, Agent, Agents, Json, Places, Small, allows, lifted, price

CASES = int(os.environ.get("CASES", sized(10, 25)))
NO_LOSS = ("--failure-domain", "none")
Row = tuple[str, str, int, int, str]


def machines(name: str, count: int, cpus: int, monthly: int | None = None, **more: object) -> Json:
    return dict(agents(name, count, f"cpus:{cpus};mem:65536", **({} if monthly is None else {"price": f"{monthly}/month"}), **more))


def one_each(name: str, count: int, cpus: int, rules: str = "plain") -> list[Row]:
    return [(f"{rules}-{name}{i}", f"{name}-{i:04}", cpus, 1, rules) for i in range(count)]


class MixCase(PlanCase):
    def state(self, cluster: list[Json], rows: list[Row], **more: object) -> str:
        (self.folder / "tasks.csv").write_text("name,agent,cpus,mem,rules\n" + "".join(",".join(map(str, row)) + "\n" for row in rows))
        kinds = {**RULES, "daemon": {"every_agent": True, "tolerations": ["special"]}, "bare": {"replaced": False},
                 "local": {"constraints": ["hostname == n-0003"]}}
        rules = [{"name": name, "labels": {"app": name}, **fields} for name, fields in kinds.items()]
        return str(self.scenario(cluster, [{"name": "all", "trace": {}}], traces=[{"format": "tasks", "jobs": "tasks.csv"}], rules=rules,
                                 currency="EUR", **more))

    def zones(self, names: str, count: int) -> list[Json]:
        return [machines(zone, count, 8, 100, domain=f"eu/{zone}", labels={"site": zone}) for zone in names]


class BruteForce(MixCase):
    def ask(self, question: str, small: Small) -> Json:
        """Each agent also gets a task that runs on every agent, and just the room for it."""
        cluster = [agents(of.name, sum(agent.of == of for agent in small.agents), f"cpus:{of.cpus + 2};mem:{of.mem + 1}",
                          domain=f"eu/{of.zone}", labels={"site": of.zone}, taints=["special"] * of.tainted, tasks_max=of.tasks_max + 1,
                          price=f"{of.price}/month", count_max=2) for of in small.classes]
        rows = [(task.name, at.name, task.cpus, task.mem, task.rules) for task, at in sorted(small.places)]
        rows += [(f"on-{at.name}", at.name, 2, 1, "daemon") for at in sorted(small.agents)]
        answer: Json = self.plan(question, self.state(cluster, rows), "--failure-domain", small.domain, status=None)
        return answer

    def replay(self, small: Small, moves: list[Json], places: Places, there: Agents, targets: Agents) -> Places:
        for move in moves:
            task, = (one for one, _ in small.places if one.name == move["task"])
            agent, = (one for one in targets if one.name == move["to"])
            self.assertTrue(allows(task, agent, places, there), move)
            places |= {(task, agent)}
        self.assertCountEqual([task for task, _ in places], [task for task, _ in small.places])
        return places

    def test_shrink_is_valid_and_the_best(self) -> None:
        for seed in range(CASES):
            with self.subTest(seed=seed):
                small = Small.drawn(seed, [2, 2, 1, 1], 7)
                answer = self.ask("shrink", small)
                self.assertEqual(small.survives(small.places, small.agents, small.agents), not answer["exposed"])
                small.exposed = frozenset(one["task"] for one in answer["exposed"])
                named = {agent.name: agent for agent in small.agents}
                kept = frozenset(named[one["agent"]] for one in answer["stays"])
                places, there = small.places, small.agents
                for step in answer["steps"]:
                    places = self.replay(small, step["tasks"], lifted(places, {named[step["agent"]]})[1], there, kept)
                    there -= {named[step["agent"]]}
                    self.assertTrue(small.survives(places, there, kept))
                best = price(next(filter(small.shrinks_to, small.parts())))
                self.assertEqual((answer["bound"], answer["price"], price(there)), (best,) * 3)

    def test_buy_is_valid_and_the_cheapest(self) -> None:
        for seed in range(CASES):
            with self.subTest(seed=seed):
                small = Small.drawn(seed, [2, 1, 0], 5)
                answer = self.ask("buy", small)
                small.exposed = frozenset(one["task"] for one in answer["exposed"])
                best = next(map(price, filter(small.fits_on, small.mixes(2))), None)
                self.assertEqual((answer["bound"], answer.get("price")), (best, best))
                if best is not None:
                    mix = frozenset(Agent(name, small.classes[int(of[1:])]) for name, of in answer["agents"].items())
                    self.assertTrue(small.survives(self.replay(small, answer["tasks"], frozenset(), mix, mix), mix, mix))
                    self.assertEqual(price(mix), best)


class Shrink(MixCase):
    def test_keeps_room_for_a_zone_an_agent_or_nothing(self) -> None:
        path = self.state(self.zones("abc", 40), [row for zone in "abc" for row in one_each(zone, 40, 2)])
        for flags, remaining in (((), 45), (("--failure-domain", "agent"), 31), (NO_LOSS, 30), ((*NO_LOSS, "--headroom", "25%"), 40)):
            answer = self.plan("shrink", path, *flags, "--out", self.folder)
            self.assertEqual((answer["remaining"], answer["bound"], answer["proven"]), (remaining, 100 * remaining, True))
            self.assertEqual({one["reason"] for one in answer["stays"]}, {"room"})
        self.assertEqual(answer["answer"], "80 of 120 agents can be removed, and that saves 8,000 EUR a month.")
        self.assertFalse(answer["exact"])
        self.assertIn("step 80", (self.folder / "report.html").read_text())

    def test_says_why_agents_stay(self) -> None:
        cluster = [machines("n", 5, 8), machines("brain", 1, 8, labels={"node-role.kubernetes.io/control-plane": ""})]
        rows = [(rules, f"n-{i:04}", 1, 1, rules) for i, rules in enumerate(("plain", "bare", "port", "local", "tolerant"))]
        path = self.state(cluster, rows + one_each("n", 5, 1, "daemon"), budgets=[{"name": "db", "tasks": ["app == port"], "away_max": 0}])
        answer = self.plan("shrink", path, "--keep", "n-0000", *NO_LOSS)
        self.assertEqual([one["reason"] for one in answer["stays"]], ["kept", "not-replaced", "budget", "pinned", "control-plane"])
        self.assertEqual([[move["task"] for move in step["tasks"]] for step in answer["steps"]], [["tolerant"]])
        self.refused(("shrink", path, "--keep", "m"), "--keep: 'm': no agent")
        self.refused(("shrink", path, "--seeds", "1..2"), "expected one seed")

    def test_evicts_no_more_at_once_than_a_budget_allows(self) -> None:
        path = self.state([machines("n", 2, 8)], [(f"t{i}", "n-0001", 1, 1, "plain") for i in range(4)],
                          budgets=[{"name": "b", "away_max": 2}])
        step, = self.plan("shrink", path, "--keep", "n-0000", *NO_LOSS)["steps"]
        self.assertEqual([move["evicted_before"] for move in step["tasks"]], [0, 0, 1, 2])

    def test_says_that_the_cluster_does_not_survive_today(self) -> None:
        answer = self.plan("shrink", self.state(self.zones("ab", 2), one_each("a", 2, 5) + one_each("b", 2, 5)))
        self.assertEqual(answer["answer"], "No agent can be removed; even today, the loss of domain eu/a leaves 2 tasks without a place.")

    def test_says_that_spread_waits_for_the_removal_of_lost_agents(self) -> None:
        answer = self.plan("shrink", self.state(self.zones("ab", 3), one_each("a", 3, 1, "spread") + one_each("b", 3, 1, "spread")))
        self.assertEqual((answer["remaining"], answer["exposed"], answer["held_back"]), (2, [], 3))

    def test_takes_the_peak_of_a_simulation(self) -> None:
        path = self.scenario([machines("n", 9, 8)], [service("web", 8, "cpus:3;mem:64")])
        self.assertEqual(self.plan("shrink", path)["remaining"], 5)


class Buy(MixCase):
    def shop(self, **large: object) -> str:
        cluster = [machines("n", 10, 4, 50), machines("large", 0, 16, 170, **large)]
        return self.state(cluster, one_each("n", 10, 3) + one_each("n", 10, 1, "daemon") + [("late", "", 15, 1, "plain")])

    def test_packs_with_the_tasks_of_every_agent(self) -> None:
        for flags, small, large in (((), 0, 2), (("--growth", "10%"), 1, 2), (("--growth", "10000%"), 0, 202), (("--waiting",), 0, 3),
                                    (("--keep", "*", "--growth", "70%"), 12, 1)):
            answer = self.plan("buy", self.shop(), *NO_LOSS, *flags)
            self.assertEqual((answer["classes"], answer["proven"]), ({"n": small, "large": large}, True), flags)
        self.assertEqual(self.plan("buy", self.shop(count_max=1), *NO_LOSS)["answer"],
                         "Buy 1 large and give up 5 n, which saves 80 EUR a month.")
        self.assertIn("no agent class is both suitable and large enough for late",
                      self.plan("buy", self.shop(count_max=0), "--waiting", status=1)["answer"])

    def test_adds_the_tasks_of_a_file(self) -> None:
        file = self.folder / "web.yaml"
        file.write_text("apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  replicas: 5\n"
                        "  selector: {matchLabels: {app: web}}\n  template:\n    metadata: {labels: {app: web}}\n"
                        "    spec: {containers: [{name: web, resources: {requests: {cpu: 7}}}]}\n")
        self.assertEqual(self.plan("buy", self.shop(), "--file", file, "--keep", "*", *NO_LOSS)["classes"], {"n": 10, "large": 3})

    def test_drops_agents_that_are_too_small_for_a_new_task_of_every_agent(self) -> None:
        file = self.folder / "logs.yaml"
        file.write_text("apiVersion: apps/v1\nkind: DaemonSet\nmetadata: {name: logs}\nspec:\n"
                        "  selector: {matchLabels: {app: logs}}\n  template:\n    metadata: {labels: {app: logs}}\n"
                        "    spec: {containers: [{name: logs, resources: {requests: {cpu: 5}}}]}\n")
        answer = self.plan("buy", self.shop(), "--file", file, *NO_LOSS)
        self.assertEqual(answer["classes"], {"n": 0, "large": 4})
        self.assertIn("the class n are not an option", " ".join(answer["notes"]))

    def test_only_chosen_agents_use_the_quota_of_their_tasks(self) -> None:
        cluster = [machines("n", 10, 4, 50), machines("large", 0, 16, 170)]
        path = self.state(cluster, one_each("n", 10, 3) + one_each("n", 10, 1, "daemon"),
                          policy={"quotas": [{"role": "team", "limits": "cpus:45"}]})
        answer = self.plan("buy", path, "--set", "frameworks.all.role=team", *NO_LOSS)
        self.assertEqual((answer["classes"], answer["bound"]), ({"n": 0, "large": 2}, 340))

    def test_does_not_call_the_present_mix_the_cheapest_because_tasks_cannot_move(self) -> None:
        path = self.state([machines("n", 3, 8, 50, cordoned=True), machines("dear", 0, 8, 900)], one_each("n", 1, 3))
        answer = self.plan("buy", path, *NO_LOSS)
        self.assertEqual((answer["price"], answer["proven"]), (150, False))
        self.assertLessEqual(answer["bound"], self.plan("shrink", path, *NO_LOSS)["price"])

    def test_a_simulated_mix_is_the_cheapest_of_all_runs(self) -> None:
        cluster = [machines("a", 1, 4, 50, count_max=4), machines("b", 0, 9, 80, count_max=2), machines("c", 0, 7, 70, count_max=2)]
        path = self.scenario(cluster, [service("web", 9, "cpus:3;mem:64")], goals=["tasks.pending == 0"])
        good = [50 * a + 80 * b + 70 * c for a, b, c in itertools.product(range(5), range(3), range(3))
                if self.meseta("run", path, *(f"--set=cluster.{name}.count={count}" for name, count in zip("abc", (a, b, c))),
                               status=None).returncode == 0]
        answer = self.plan("buy", path, "--seeds", "1..2", "--jobs", 1)
        self.assertEqual((answer["price"], answer["bound"]), (min(good),) * 2)
        self.assertEqual(answer, self.plan("buy", path, "--seeds", "1..2", "--jobs", 3))
        short = self.plan("buy", path, "--seeds", 1, "--mixes-max", 8)
        self.assertLess(short["bound"], min(good))
        self.assertIn("A cheaper purchase may be enough", short["certainty"])
        self.assertEqual(self.plan("buy", path, "--seeds", 1, "--goal", "tasks.running > 9", status=1)["answer"],
                         "No purchase meets the goals.")
        self.refused(("buy", path, "--effort", "5"), "--skip-goals")
        self.assertEqual(self.plan("buy", path, "--skip-goals", "--set", "cluster.a.count=9", *NO_LOSS)["price"], min(good))

    def test_refuses_what_it_cannot_do(self) -> None:
        self.refused(("buy", self.shop(), "--growth", "10001%"), "0% to 10000%")
        self.refused(("buy", self.shop(), "--share", "50%"), "applies only to a simulation")
        self.refused(("buy", self.state([machines("n", 1, 8)], one_each("n", 1, 1))), "no agent class has a price")


class Inputs(MixCase):
    def test_answers_say_that_tasks_have_lost_their_recorded_agent(self) -> None:
        path = self.state([machines("n", 3, 8, 10)], one_each("n", 5, 2) + [("late", "", 1, 1, "plain")])
        for question, *flags in (("fit", "--task", "cpus:7"), ("drain", "--agents", "n-0000"), ("shrink",), ("buy",), ("compact",)):
            answer = self.plan(question, path, *flags, status=None)
            self.assertFalse(answer["exact"], question)
            self.assertEqual([(one["tasks"], one["agents"], one["errs"]) for one in answer["losses"]], [(2, 2, "optimistic")], question)
        self.assertEqual(self.plan("buy", path, "--waiting")["losses"], [])

    def test_reads_a_standard_input_that_cannot_be_opened_again(self) -> None:
        node = {"kind": "Node", "status": {"allocatable": {"cpu": "4", "memory": "4Gi", "pods": "9"},
                                           "conditions": [{"type": "Ready", "status": "True"}]}}
        pod = {"kind": "Pod", "spec": {"containers": [{"name": "a", "resources": {"requests": {"cpu": "1"}}}]}}
        for words, item in (("scenario from -", node), ("plan fit cluster.yaml --file -", pod)):
            ours, theirs = socket.socketpair()
            with ours, theirs:
                ours.sendall(json.dumps({"apiVersion": "v1", "metadata": {"name": "a"}, **item}).encode())
                ours.shutdown(socket.SHUT_WR)
                ran = subprocess.run([os.path.abspath(MESETA), *words.split()], stdin=theirs.fileno(), cwd=self.folder,
                                     capture_output=True, check=False)
            self.assertEqual(ran.returncode, 0, ran.stderr)


class Bounds(MixCase):
    def test_compact_does_not_call_random_agents_the_need(self) -> None:
        cluster = [machines("a", 2, 8, labels={"site": "a"}), machines("n", 18, 8)]
        answer = self.plan("compact", self.state(cluster, one_each("a", 2, 5, "volume")))
        self.assertEqual((answer["bound"], answer["enough"]), (2, 2))
        self.assertGreater(answer["agents"], 10)
        self.assertNotIn("need", answer["answer"])

    def test_compact_leaves_the_tasks_of_every_agent_on_it(self) -> None:
        answer = self.plan("compact", self.state([machines("n", 12, 8)], one_each("n", 12, 2) + one_each("n", 12, 2, "daemon")))
        self.assertEqual((answer["bound"], answer["agents"]), (4, 4))

    def test_the_bound_of_a_simulation_counts_the_tasks_that_cannot_wait(self) -> None:
        batch = {"name": "etl", "batch": {"tasks": 10, "task": {"resources": "cpus:3;mem:64"}, "duration": "100s"}}
        path = self.scenario([machines("n", 7, 8)], [service("web", 40, "cpus:3;mem:64"), batch], duration="10m")
        for flags, bound in (((), 25), (("--pending", "8%"), 23), (("--wait", "150s"), 20)):
            answer = self.plan("compact", path, "--seeds", 1, *flags)
            self.assertEqual(answer["bound"], bound)
            self.assertGreaterEqual(answer["agents"], bound)

    def test_size_says_needed_only_if_each_smaller_value_has_missed(self) -> None:
        path = self.scenario([machines("n", 30, 8)], [service("web", 20, "cpus:3;mem:64")], goals=["tasks.pending == 0"])
        assumed, proven = (self.plan("size", path, "--seeds", 1, *flags) for flags in ((), ("--prove",)))
        self.assertLess(int(assumed["bound"]), 10)
        self.assertIn("10 agents are enough", assumed["answer"])
        self.assertEqual(proven["bound"], "10")
        self.assertIn("10 agents are needed", proven["answer"])
        narrow = self.plan("size", path, "--seeds", 1, "--goal", "utilization.cpus > 50%", "--prove")
        self.assertEqual(narrow["value"], "10")


if __name__ == "__main__":
    unittest.main()
