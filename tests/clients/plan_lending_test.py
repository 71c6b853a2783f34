#!/usr/bin/env python3
"""`meseta plan` and `meseta scenario from` with lending and priorities."""

import unittest

import import_case
from cluster import Daemon, started
from import_case import ImportTest, Json, agent, framework, state
from master_client import MasterClient
from plan_case import PlanCase, agents, service, task

CLUSTER = [agents("a", 2, "cpus:4;mem:1024", names=["one", "two"])]
POLICY = {"preemption": True, "quotas": [{"role": "web", "guarantees": "cpus:3", "lend": True}]}


class Questions(PlanCase):
    def test_as_many_fit_as_a_simulation_runs(self) -> None:
        for offers, fitting, note in (("on_demand", 6, "web is lent"), ("all", 4, "web is treated as not lent")):
            tasks = [task("one", 1), task("two", 1, framework="owner")]
            scenario = self.recorded(CLUSTER, tasks, {"owner": {"role": "web/shop", "offers": offers}}, policy=POLICY)
            answer = self.meseta("plan", "fit", scenario, "--task", "cpus:1;mem:1").stdout
            self.assertIn(f"{fitting} more tasks fit", answer)
            self.assertIn(note, answer)
        frameworks = [service("owner", 1, "cpus:1;mem:1", role="web/shop"), service("more", 9, "cpus:1;mem:1")]
        self.meseta("run", self.scenario(CLUSTER, frameworks, policy=POLICY, goals=["tasks.running == 8"]))

    def test_answers_without_preemption_say_that_they_call_no_loan_back(self) -> None:
        for policy in (POLICY, {}):
            scenario = self.recorded(CLUSTER, [task("one", 1)], policy=policy)
            for question, *flags in (("shrink",), ("compact",)):
                notes = " ".join(self.plan(question, scenario, *flags)["notes"])
                self.assertEqual("to return a loan" in notes, bool(policy), question)


def lender(**more: object) -> Json:
    return {"name": "web", "quota": {"guarantee": {"cpus": 4}, "limit": {}, "consumed": {}, "lend": True, **more}}


class Import(ImportTest):
    def test_a_running_cluster_keeps_its_settings(self) -> None:
        cluster = started(self, Daemon("local", "--preemption", "--preemption-hold", "1500ms", "--resources", "cpus:2;mem:1024"))
        client = MasterClient(cluster)
        client.agent_id()
        client.change("UPDATE_QUOTA", quota_configs=[{"role": "web", "guarantees": {"cpus": {"value": 1}}, "lend": True},
                                                     {"role": "lab", "priority": -3, "priority_max": 0}])
        ran = self.meseta("scenario", "from", "--master", f"127.0.0.1:{cluster.port}")
        self.assertEqual(ran.returncode, 0, ran.stderr)
        self.assertRegex(self.read(), r"preemption_hold: (1500ms|1s500ms|1\.5s)\n")
        for line in ("  preemption: true\n", '{role: web, guarantees: "cpus:1", lend: true}', "{role: lab, priority: -3, priority_max: 0}"):
            self.assertIn(line, self.read())

    def test_tasks_keep_their_priorities_and_their_loans(self) -> None:
        tasks = import_case.task("own", "h", 2, priority=-7), import_case.task("plain", "h", 2)
        self.imported(state([agent("h")], framework("f", *tasks, priority=-2), roles=[lender()], flags={"preemption": "true"}))
        self.assertEqual(self.tasks("priority"), {"own": ("-7",), "plain": ("-2",)})
        self.assertIn("priorities: true", self.read())
        self.assertEqual((self.summary()["tasks"]["running"], self.summary()["preemptions"]), (2, 0))

    def test_lending_needs_preemption(self) -> None:
        config = {"role": "web", "guarantees": {"cpus": {"value": 1}}, "lend": True, "priority_max": 4}
        self.assertIn("policy.preemption is on", self.imported(state([agent("h")]), {"get_quota": {"status": {"configs": [config]}}}))
        self.assertIn("lend: true, priority_max: 4}", self.read())
        self.assertIn("left out `lend`", self.imported(state([agent("h")], roles=[lender()], flags={"preemption": "false"})))
        self.assertNotIn("true", self.read())

    def test_bad_values_are_refused(self) -> None:
        for priority in ("high", 1.5, 1_000_000_001):
            self.refused("'web': priority is .*; expected an integer", state([agent("h")], roles=[lender(priority=priority)]))
        self.refused("the flag preemption_hold", state([agent("h")], flags={"preemption": "true", "preemption_hold": "1s\nseed: 4"}))


if __name__ == "__main__":
    unittest.main()
