#!/usr/bin/env python3
"""Tests when a framework gets its updates, and which ids they have."""

import signal
import unittest
from typing import Any

from cluster import RESOURCES, Daemon, started, wait_until
from executor_test import ExecutorTest
from framework import Framework, scalar
from framework_test import DONE, ClusterTest

Json = dict[str, Any]


def next_status(framework: Framework) -> Json:
    status: Json = framework.next("UPDATE")["update"]["status"]
    return status


class Pending(ClusterTest):
    def setUp(self) -> None:
        self.cluster = started(self, Daemon("master", "--allocation-interval=20ms"))
        self.agent = started(self, Daemon("agent", f"--master=127.0.0.1:{self.cluster.port}", *RESOURCES))
        self.framework = self.subscribed(failover_timeout=600, role="web")

    def subscribe_again(self) -> None:
        """The agent is stopped, so it repeats nothing."""
        self.agent.process.send_signal(signal.SIGSTOP)
        self.addCleanup(self.agent.process.send_signal, signal.SIGCONT)
        self.framework.disconnect()
        self.framework.subscribe()
        self.assertEqual(next(self.framework.events())["type"], "SUBSCRIBED")

    def test_each_new_stream_gets_an_update_until_it_is_acknowledged(self) -> None:
        self.framework.launch(self.framework.next("OFFERS")["offers"]["offers"][0], "a", "sleep 600")
        first = next_status(self.framework)
        for _ in range(2):
            self.subscribe_again()
            self.assertEqual(next_status(self.framework), first)
        self.framework.acknowledge(first)
        self.subscribe_again()
        self.framework.call("RECONCILE", reconcile={})
        self.assertEqual(next_status(self.framework).get("reason"), "REASON_RECONCILIATION")

    def test_the_end_of_a_task_waits_for_its_framework(self) -> None:
        gate = f"{self.agent.folder.name}/gate"
        self.launched(self.framework, "a", f"until [ -e {gate} ]; do sleep 0.05; done; exit 3")
        self.framework.disconnect()
        with open(gate, "w", encoding="utf-8"):
            wait_until(lambda: any("timestamp" in status and status["state"] == "TASK_FAILED"
                                   for status in self.cluster.page("/tasks")["tasks"][0]["statuses"]))
        self.subscribe_again()
        status = next_status(self.framework)
        self.assertEqual((status["state"], "uuid" in status), ("TASK_FAILED", True))

    def test_the_result_of_an_operation_comes_again(self) -> None:
        offer = self.framework.next("OFFERS")["offers"]["offers"][0]
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [{
            "type": "RESERVE", "id": {"value": "o"}, "reserve": {"resources": [{**scalar("cpus", 1), "role": "web", "reservation": {}}]}}]})
        first = self.framework.next("UPDATE_OPERATION_STATUS")
        self.assertEqual(first["update_operation_status"]["status"]["state"], "OPERATION_FINISHED")
        self.subscribe_again()
        self.assertEqual(self.framework.next("UPDATE_OPERATION_STATUS"), first)


class Ids(ExecutorTest):
    def test_answers_name_the_agent_that_was_asked_for(self) -> None:
        framework = self.subscribed()
        agents = [{"value": name} for name in ("fake-marathon-pacemaker-agent-1", "0000000000000001-S12", "00000000ffffffff-S1", "ü")]
        claims = [{"task_id": {"value": "t"}, "agent_id": agent} for agent in agents]
        framework.call("RECONCILE", reconcile={"tasks": [*claims, {"task_id": {"value": "t"}}]})
        self.assertEqual([next_status(framework).get("agent_id") for _ in range(5)], [*agents, None])
        framework.call("KILL", kill={"task_id": {"value": "t"}, "agent_id": {"value": "old"}})
        self.assertEqual(next_status(framework)["agent_id"], {"value": "old"})
        framework.call("RECONCILE_OPERATIONS", reconcile_operations={
            "operations": [{"operation_id": {"value": "o"}, "agent_id": {"value": "older"}}]})
        self.assertEqual(framework.next("UPDATE_OPERATION_STATUS")["update_operation_status"]["status"]["agent_id"], {"value": "older"})

    def test_the_ids_of_unknown_agents_take_bounded_memory(self) -> None:
        framework = self.subscribed()
        framework.call("RECONCILE", reconcile={"tasks": [{"task_id": {"value": "t"}, "agent_id": {"value": letter * 1_000_000}}
                                                         for letter in "abcde"]})
        self.assertEqual("".join(next_status(framework).get("agent_id", {"value": "-"})["value"][0] for _ in range(5)), "-bcde")

    def test_a_known_task_is_answered_and_killed_on_its_own_agent(self) -> None:
        framework = self.subscribed()
        self.launched(framework, "a", "sleep 600")
        claim = {"task_id": {"value": "a"}, "agent_id": {"value": "any"}}
        framework.call("RECONCILE", reconcile={"tasks": [claim]})
        self.assertEqual(next_status(framework)["agent_id"]["value"], self.cluster.page("/slaves")["slaves"][0]["id"])
        framework.call("KILL", kill=claim)
        self.assertEqual(framework.state_of("a", *DONE)["state"], "TASK_KILLED")

    def test_updates_name_an_executor_that_has_died_or_is_silent(self) -> None:
        framework = self.subscribed()
        self.start(framework, "a", "", command={"value": "exit 1"})
        self.assertEqual(framework.state_of("a", *DONE).get("executor_id"), {"value": "worker"})
        self.start(framework, "b", "", executor_id={"value": "silent"}, command={"value": "sleep 600"})
        framework.call("RECONCILE", reconcile={})
        self.assertEqual(framework.state_of("b", "TASK_STAGING").get("executor_id"), {"value": "silent"})


if __name__ == "__main__":
    unittest.main()
