#!/usr/bin/env python3
"""Tests the page /why of a master."""

import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, Daemon, started, wait_until
from master_client import MasterClient, offer_to, quota, reserved, subscribed, with_task

NO_OFFERS = "Framework 'example' in role 'eng' receives no offers because "


class Why(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = started(self, Daemon("local", "--hostname", "localhost", "--resources", "cpus:1;mem:32;disk:0;ports:[]"))
        self.api = MasterClient(self.cluster)
        self.agent = self.api.agent_id()

    def says(self, query: str, reason: str, sentence: str) -> None:
        try:
            wait_until(lambda: self.api.page("/why?" + query)["reason"] == reason)
        finally:
            self.assertRegex(self.api.page("/why?" + query)["sentence"], f"^{sentence}\\.$")

    def test_obstacles_of_the_framework(self) -> None:
        self.says("role=eng", "no_framework", "Role 'eng' receives no offers because no framework is subscribed to it")
        framework = subscribed(self, self.cluster, role="eng", id={"value": "f"})
        offer = offer_to(framework)
        self.says("role=eng", "offers_unanswered", ".* holds 1 offer that it has neither accepted nor declined")
        framework.call("DECLINE", decline={"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 3600}})
        self.says("role=eng", "refused", NO_OFFERS + r"it has declined the free resources of the only agent for another 3\d{3} s")
        framework.call("SUPPRESS")
        self.says("framework_id=f", "suppressed", NO_OFFERS + "it has suppressed them and has not called REVIVE since")
        self.says("framework_id=f&role=ads", "not_subscribed", ".* it is not subscribed to that role")
        framework.disconnect()
        self.says("framework_id=f", "not_connected", NO_OFFERS + "it is not connected to the master")
        self.api.change("TEARDOWN", framework_id={"value": "f"})
        self.says("framework_id=f", "removed", "Framework 'example' receives no offers because it has been removed")

    def test_obstacles_that_operators_make(self) -> None:
        everything = {"cpus": {"value": 1}, "mem": {"value": 32}}
        self.api.change("UPDATE_QUOTA", quota_configs=[{"role": "ads", "guarantees": everything}])
        subscribed(self, self.cluster, role="eng")
        self.says("role=eng", "held_for_quota", NO_OFFERS + "the quota guarantees of other roles need what is free on the only agent")
        self.api.change("UPDATE_QUOTA", quota_configs=[
            quota("ads"), {"role": "eng", "limits": {name: {"value": 0} for name in everything}}])
        self.says("role=eng", "quota_limit", NO_OFFERS + "role 'eng' has reached its quota limit of cpus:0")
        self.api.change("RESERVE_RESOURCES", 202, agent_id=self.agent, resources=[reserved("cpus", 1, "ads"), reserved("mem", 32, "ads")])
        self.says("role=eng", "reserved", NO_OFFERS + "other roles have reserved what is free on the only agent")
        self.api.send("PUT", "/whitelist", [])
        self.says("role=eng", "not_whitelisted", NO_OFFERS + "the whitelist excludes the only agent")
        self.api.change("DEACTIVATE_AGENT", agent_id=self.agent)
        self.assertEqual(self.api.page("/why?role=eng")["obstacles"],
                         [{"obstacle": "deactivated", "agents": 1, "example": self.agent["value"]}])
        self.api.change("MARK_AGENT_GONE", agent_id=self.agent)
        self.says("role=eng", "no_agents", NO_OFFERS + "no agent is registered")

    def test_tasks(self) -> None:
        framework = with_task(self, self.cluster, role="eng/web", id={"value": "f"})
        self.says("task_id=web", "running", "Task 'web' has its resources on agent 'localhost' and is running")
        self.says("role=eng", "nothing_free", ".* 'eng/web' .* tasks and unanswered offers hold all resources of the only agent")
        self.says("task_id=next&framework_id=f", "nothing_free", "Task 'next' is not known to the master, and framework .*")
        framework.call("TEARDOWN")
        self.says("task_id=web", "ended", "Task 'web' has ended in the state TASK_KILLED")

    def test_several_agents_are_counted(self) -> None:
        cluster = started(self, Cluster("--agents", "3"))
        self.api = MasterClient(cluster)
        self.api.send("PUT", "/whitelist", [])
        wait_until(lambda: len(self.api.get("GET_AGENTS")["agents"]) == 3)
        subscribed(self, cluster, role="eng")
        self.says("role=eng", "not_whitelisted", NO_OFFERS + "the whitelist excludes all 3 agents")
        self.api.change("DEACTIVATE_AGENT", agent_id=self.api.agent_id())
        self.says("role=eng", "not_whitelisted", NO_OFFERS + "the whitelist excludes 2 of 3 agents")

    def test_questions_without_an_answer(self) -> None:
        for query, status in (("", 400), ("role=..", 400), ("framework_id=x", 404), ("task_id=x", 404)):
            self.assertEqual(self.api.send("GET", "/why?" + query).status, status, query)


if __name__ == "__main__":
    unittest.main()
