#!/usr/bin/env python3
"""Tests the page /why of a master."""

import os
import signal
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from busy_cluster import Constrained
from cluster import MESETA, Cluster, Daemon, started, wait_until
from framework import scalar
from master_client import STAGING, MasterClient, offer_to, quota, reserved, stage_tasks, subscribed, with_task

NO_OFFERS = "Framework 'example' in role 'eng' receives no offers because "
SMALL = "cpus:1;mem:32;disk:0;ports:[]"


class WhyCase(unittest.TestCase):
    def start(self, *flags: str, resources: str = SMALL) -> None:
        self.cluster = started(self, Daemon("local", "--hostname", "localhost", "--resources", resources, *flags))
        self.api = MasterClient(self.cluster)
        self.agent = self.api.agent_id()

    def start_apart(self, *flags: str, of_agent: tuple[str, ...] = ()) -> Daemon:
        """Returns the agent."""
        self.cluster = started(self, Daemon("master", *flags))
        self.api = MasterClient(self.cluster)
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{self.cluster.port}", "--hostname", "localhost",
                                     "--resources", SMALL, *of_agent))
        self.agent = self.api.agent_id()
        return agent

    def says(self, query: str, reason: str, sentence: str) -> None:
        try:
            wait_until(lambda: self.api.page("/why?" + query)["reason"] == reason)
        finally:
            self.assertRegex(self.api.page("/why?" + query)["sentence"], f"^{sentence}\\.$")


class Why(WhyCase):
    def setUp(self) -> None:
        self.start()

    def test_obstacles_of_the_framework(self) -> None:
        self.says("role=eng", "no_framework", "Role 'eng' receives no offers because no framework is subscribed to it")
        framework = subscribed(self, self.cluster, role="eng", id={"value": "f"})
        offer = offer_to(framework)
        self.says("role=eng", "offers_unanswered", ".* holds 1 offer that it has neither accepted nor declined")
        framework.call("DECLINE", decline={"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 3600}})
        self.says("role=eng", "refused", NO_OFFERS + r"it has declined the free resources of the only agent, "
                                                     r"and its filter lasts for another 3\d{3} s")
        framework.call("SUPPRESS")
        self.says("framework_id=f", "suppressed", NO_OFFERS + "it has suppressed offers and has not called REVIVE since")
        self.says("framework_id=f&role=ads", "not_subscribed", ".* it is not subscribed to that role")
        framework.disconnect()
        self.says("framework_id=f", "not_connected", NO_OFFERS + "it is not connected to the master")
        self.api.change("TEARDOWN", framework_id={"value": "f"})
        self.says("framework_id=f", "removed", "Framework 'example' receives no offers because it has been removed")

    def test_a_limit_is_named_that_leaves_offers_without_one_resource(self) -> None:
        self.api.change("UPDATE_QUOTA", quota_configs=[{"role": "eng", "limits": {"cpus": {"value": 0}, "mem": {"value": 999}}}])
        framework = subscribed(self, self.cluster, role="eng")
        framework.call("DECLINE", decline={"offer_ids": [offer_to(framework)["id"]], "filters": {"refuse_seconds": 3600}})
        self.says("role=eng", "refused", NO_OFFERS + r"it has declined .* s; role 'eng' uses 0 of its quota limit cpus:0, and 0 of mem:999")

    def test_obstacles_that_operators_make(self) -> None:
        everything = {"cpus": {"value": 1}, "mem": {"value": 32}}
        self.api.change("UPDATE_QUOTA", quota_configs=[{"role": "ads", "guarantees": everything}])
        subscribed(self, self.cluster, role="eng")
        self.says("role=eng", "held_for_quota", NO_OFFERS + "the quota guarantees of other roles need the free resources on the only agent")
        self.api.change("UPDATE_QUOTA", quota_configs=[
            quota("ads"), {"role": "eng", "limits": {name: {"value": 0} for name in everything}}])
        self.says("role=eng", "quota_limit", NO_OFFERS + "the quota limit cpus:0 of role 'eng' leaves too little for an offer")
        self.api.change("RESERVE_RESOURCES", 202, agent_id=self.agent, resources=[reserved("cpus", 1, "ads"), reserved("mem", 32, "ads")])
        self.says("role=eng", "reserved", NO_OFFERS + "other roles have reserved the free resources on the only agent")
        self.api.send("PUT", "/whitelist", [])
        self.says("role=eng", "not_whitelisted", NO_OFFERS + "the whitelist excludes the only agent")
        self.api.change("DEACTIVATE_AGENT", agent_id=self.agent)
        self.says("role=eng", "deactivated", NO_OFFERS + "deactivated, .* are not offered, which excludes the only agent")
        self.assertEqual(self.api.page("/why?role=eng")["obstacles"],
                         [{"obstacle": "deactivated", "agents": 1, "example": self.agent["value"]}])
        self.api.change("MARK_AGENT_GONE", agent_id=self.agent)
        self.says("role=eng", "no_agents", NO_OFFERS + "no agent is registered")

    def test_tasks(self) -> None:
        framework = with_task(self, self.cluster, role="eng/web", id={"value": "f"})
        self.says("task_id=web", "running", "Task 'web' is assigned to agent 'localhost' and is running")
        self.says("role=eng", "nothing_free", ".* 'eng/web' .* tasks and unanswered offers hold all resources of the only agent")
        self.says("task_id=next&framework_id=f", "nothing_free", "Task 'next' is not known to the master, and framework .*")
        framework.call("TEARDOWN")
        self.says("task_id=web", "ended", "Task 'web' has ended in the state TASK_KILLED( because .*)?")

    def test_a_framework_without_a_role(self) -> None:
        subscribed(self, self.cluster, id={"value": "f"}, roles=[], capabilities=[{"type": "MULTI_ROLE"}])
        self.says("framework_id=f", "no_role", "Framework 'example' receives no offers because it has no role")

    def test_offer_constraints(self) -> None:
        framework = Constrained("127.0.0.1", self.cluster.port, role="eng")
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        self.says("role=eng", "constraints", NO_OFFERS + "its offer constraints exclude the only agent")

    def test_a_refined_reservation_needs_a_capability(self) -> None:
        for roles in (["eng"], ["eng", "eng/web"]):
            self.api.change("RESERVE_RESOURCES", 202, agent_id=self.agent, resources=[
                {**scalar(name, amount), "reservations": [{"type": "DYNAMIC", "role": role} for role in roles]}
                for name, amount in (("cpus", 1), ("mem", 32))])
        subscribed(self, self.cluster, role="eng/web")
        self.says("role=eng", "missing_capability", ".* because it lacks the capability to use the .* refined resources of the only agent")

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


class OtherClusters(WhyCase):
    def test_an_agent_with_gpus(self) -> None:
        self.start(resources=SMALL + ";gpus:1")
        subscribed(self, self.cluster, role="eng")
        self.says("role=eng", "gpu_agent", NO_OFFERS + "it lacks the GPU_RESOURCES capability, which is required to use the only agent")

    def test_an_agent_in_another_region(self) -> None:
        self.start_apart("--domain", "eu/a", of_agent=("--domain", "us/a"))
        subscribed(self, self.cluster, role="eng")
        self.says("role=eng", "remote_region", NO_OFFERS + "it lacks the REGION_AWARE capability, which is required to use the only agent")

    def test_sizes_of_offers(self) -> None:
        self.start("--max-offer", "cpus:3", resources="cpus:4;mem:1024")
        for cpus, reason, cause in ((5, "too_small", "the minimum offer size exceeds the total resources of"),
                                    (4, "max_offer", "--max-offer leaves less than the minimum offer size on")):
            self.wanting(reason, cpus)
            self.says("framework_id=" + reason, reason, f"{NO_OFFERS}{cause} the only agent")
        framework = subscribed(self, self.cluster)
        offer = offer_to(framework)
        framework.call("SUPPRESS")  # Else it would be offered the whole rest in the next interval.
        framework.launch(offer, "web", "sleep 1000", cpus=1)
        self.says("framework_id=max_offer", "too_little_free",
                  NO_OFFERS + "tasks and unanswered offers leave less than the minimum offer size on the only agent")

    def wanting(self, name: str, cpus: int) -> None:
        least = {"min_allocatable_resources": {"quantities": [{"quantities": {"cpus": {"value": cpus}}}]}}
        subscribed(self, self.cluster, role="eng", id={"value": name}, offer_filters={"eng": least})

    def test_a_new_leader(self) -> None:
        agent = self.start_apart()
        self.api.change("UPDATE_QUOTA", quota_configs=[quota("eng", guarantees=1)])
        framework = subscribed(self, self.cluster, role="eng", id={"value": "f"})
        agent.stop()
        self.cluster.stop()
        self.cluster.start()
        for query in ("role=eng", "framework_id=f"):
            self.says(query, "not_connected", NO_OFFERS + "it is not connected to the master")
        framework.disconnect()
        framework.subscribe()
        self.says("role=eng", "paused",
                  NO_OFFERS + "the new leader is waiting for agents to reregister, so that it can honor quota guarantees")

    def test_a_task_that_starts(self) -> None:
        self.start(*STAGING, resources="cpus:1;mem:64")
        stage_tasks(subscribed(self, self.cluster), range(1))
        self.says("task_id=t0", "starting",
                  "Task 't0' is assigned to agent 'localhost' and is waiting for its files, its container or .*")

    def test_a_task_that_is_killed(self) -> None:
        self.start()
        framework = subscribed(self, self.cluster)
        framework.launch(offer_to(framework), "t", "trap '' TERM; echo; sleep 1000", kill_policy={"grace_period": {"nanoseconds": 10**12}})
        framework.state_of("t", "TASK_RUNNING")
        self.cluster.first_line("t")
        framework.call("KILL", kill={"task_id": {"value": "t"}})
        self.says("task_id=t", "killing", "Task 't' is assigned to agent 'localhost' and is being killed")

    def test_a_task_whose_agent_is_lost(self) -> None:
        agent = self.start_apart()
        with_task(self, self.cluster)
        agent.stop(signal.SIGKILL)
        self.says("task_id=web", "agent_disconnected", "Task 'web' is assigned to agent 'localhost', which is disconnected")
        self.api.change("MARK_AGENT_GONE", agent_id=self.agent)
        self.says("task_id=web", "ended", "Task 'web' has ended in the state TASK_GONE_BY_OPERATOR because an operator marked its agent "
                                          r"as gone \(REASON_AGENT_REMOVED_BY_OPERATOR, SOURCE_MASTER\)")


class SourceAndReason(WhyCase):
    def assert_shown(self) -> None:
        """Checks the running task `web`, and the task `late`, which has reached its max_completion_time."""
        self.says("task_id=late", "ended", "Task 'late' has ended in the state TASK_FAILED because it reached its max_completion_time "
                                           r"\(REASON_MAX_COMPLETION_TIME_REACHED, SOURCE_EXECUTOR\)")
        end = {"state": "TASK_FAILED", "source": "SOURCE_EXECUTOR", "reason": "REASON_MAX_COMPLETION_TIME_REACHED"}
        self.assertEqual(self.api.page("/why?task_id=late")["status"], end)
        of_api = [task for tasks in self.api.get("GET_TASKS").values() for task in tasks]
        for tasks in of_api, self.api.page("/tasks")["tasks"]:
            latest = {task["state"]: task["statuses"][-1] for task in tasks}
            self.assertEqual({key: latest["TASK_FAILED"].get(key) for key in end}, end)
            self.assertEqual(latest["TASK_RUNNING"].get("source"), "SOURCE_EXECUTOR")
        table = subprocess.check_output([MESETA, "tasks", "--all", "--master", f"127.0.0.1:{self.cluster.port}"], text=True)
        self.assertRegex(table, r"(?s) SOURCE +REASON\n.*late [^\n]* SOURCE_EXECUTOR +REASON_MAX_COMPLETION_TIME_REACHED\n")

    def test_they_are_shown_with_each_status_and_outlive_the_master(self) -> None:
        self.start_apart(of_agent=("--registration-backoff-factor", "50ms"))
        framework = subscribed(self, self.cluster, checkpoint=True)
        framework.launch(offer_to(framework), "late", "sleep 1000", max_completion_time={"nanoseconds": 10**8})
        framework.state_of("late", "TASK_FAILED")
        framework.launch(offer_to(framework), "web", "sleep 1000")
        framework.state_of("web", "TASK_RUNNING")
        self.assert_shown()
        self.cluster.stop(signal.SIGKILL)
        self.cluster.start()
        wait_until(lambda: self.api.page("/tasks")["tasks"])
        self.assert_shown()


if __name__ == "__main__":
    unittest.main()
