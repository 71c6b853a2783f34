#!/usr/bin/env python3
"""Tests what a master shows of the tasks of agents that are unreachable or gone."""

import json
import os
import signal
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, RESOURCES, Daemon, started, wait_until
from framework import Framework
from master_client import (STAGING, Json, MasterClient, Subscription, credentials, offer_to, schedule, stage_tasks, subscribed,
                           with_task)

AWARE = {"capabilities": [{"type": "PARTITION_AWARE"}]}
IMPATIENT = ("--agent-reregister-timeout=1ms",)
LISTS = ("tasks", "unreachable_tasks", "completed_tasks")


def states(tasks: list[Json]) -> list[tuple[str, str]]:
    return [(task.get("id") or task["task_id"]["value"], task["state"].removeprefix("TASK_")) for task in tasks]


class RemovedCase(unittest.TestCase):
    def start(self, *flags: str, principal: str = "") -> None:
        self.master = started(self, Daemon("master", STAGING[0], STAGING[1], *flags))
        self.api = MasterClient(self.master, principal)
        self.agent = self.add_agent()
        self.id = self.api.agent_id()

    def add_agent(self) -> Daemon:
        return started(self, Daemon("agent", "--master", f"127.0.0.1:{self.master.port}", "--hostname", "localhost",
                                    *STAGING[2:], *RESOURCES))

    def lose(self, agent: Daemon, count: int = 1) -> None:
        agent.stop(signal.SIGKILL)
        wait_until(lambda: self.api.page("/metrics/snapshot")["master/slaves_unreachable"] == count)

    def finish(self, framework: Framework, name: str) -> None:
        framework.launch(offer_to(framework), name, "true", cpus=1, mem=128)
        framework.state_of(name, "TASK_FINISHED")
        framework.call("DECLINE", decline={"offer_ids": framework.skipped, "filters": {"refuse_seconds": 0}})
        wait_until(lambda: (name, "FINISHED") in states(self.api.get("GET_TASKS")["completed_tasks"]))

    def shows(self, **expected: list[tuple[str, str]]) -> None:
        """All pages have these tasks of the only framework, the oldest first."""
        state = self.api.page("/state")
        framework, = state["frameworks"] + state["completed_frameworks"]
        call = self.api.get("GET_TASKS")
        for name in LISTS:
            self.assertEqual(states(framework[name])[::-1], expected.get(name, []), name)
            self.assertEqual(states(call.get(name, [])), expected.get(name, []), name)
        every = sum(expected.values(), [])
        self.assertCountEqual(states(self.api.page("/tasks?limit=-1")["tasks"]), every)
        unreachable = sum(state == "UNREACHABLE" for _, state in every)
        metrics = self.api.page("/metrics/snapshot")
        self.assertEqual(metrics["master/tasks_unreachable"], unreachable)
        for summary in self.api.page("/state-summary")["frameworks"]:
            self.assertEqual(metrics[f"master/frameworks/example/{summary['id']}/tasks/active/task_unreachable"], unreachable)
            for one in ("UNREACHABLE", "GONE", "GONE_BY_OPERATOR", "LOST"):
                self.assertEqual(summary["TASK_" + one], sum(state == one for _, state in every))

    def messages(self) -> dict[str, str]:
        return {task["id"]: task["statuses"][-1]["message"] for task in self.api.page("/tasks?details=true")["tasks"]}

    def told(self, stream: Subscription, last: str = "TASK_UPDATED") -> list[str]:
        return [event["task_updated"]["state"] if "task_updated" in event else event["type"] for event in stream.until(last)]


class Unreachable(RemovedCase):
    def test_a_task_is_unreachable_until_its_agent_reregisters(self) -> None:
        self.start(*IMPATIENT)
        framework = with_task(self, self.master, checkpoint=True, **AWARE)
        stream = Subscription(self, self.api)
        stream.next("SUBSCRIBED")
        self.lose(self.agent)
        try:
            self.shows(unreachable_tasks=[("web", "UNREACHABLE")])
            task, = self.api.page("/tasks?task_id=web")["tasks"]
            self.assertEqual([status["state"] for status in task["statuses"]][-2:], ["TASK_RUNNING", "TASK_UNREACHABLE"])
            self.assertEqual(self.api.page("/why?task_id=web")["sentence"],
                             "Task 'web' was on agent 'localhost', which is marked unreachable.")
            kill = subprocess.run([MESETA, "kill", "--master", f"127.0.0.1:{self.master.port}", "web"],
                                  capture_output=True, text=True, check=False)
            self.assertIn("the agent running task 'web' is unreachable", kill.stderr)
            first = Subscription(self, self.api).next("SUBSCRIBED")["get_state"]["get_tasks"]
            self.assertEqual(states(first["unreachable_tasks"]), [("web", "UNREACHABLE")])
        finally:
            self.agent.start()
        self.assertEqual(self.told(stream, "TASK_ADDED"), ["TASK_UNREACHABLE", "AGENT_REMOVED", "AGENT_ADDED", "TASK_ADDED"])
        self.shows(tasks=[("web", "RUNNING")])
        framework.call("KILL", kill={"task_id": {"value": "web"}})
        killed = framework.state_of("web", "TASK_KILLED")
        self.assertEqual(self.messages(), {"web": killed["message"]})

    def test_it_is_gone_if_the_agent_is_marked_gone(self) -> None:
        self.start(*IMPATIENT)
        with_task(self, self.master, **AWARE).disconnect()
        self.lose(self.agent)
        stream = Subscription(self, self.api)
        stream.next("SUBSCRIBED")
        self.api.change("MARK_AGENT_GONE", agent_id=self.id)
        self.shows(completed_tasks=[("web", "GONE_BY_OPERATOR")])
        self.assertEqual(self.messages(), {"web": "Agent was marked gone"})
        self.assertEqual(self.told(stream), ["TASK_GONE_BY_OPERATOR"])
        self.assertEqual(self.api.page("/metrics/snapshot")["master/tasks_gone_by_operator"], 1)

    def test_it_ends_if_the_agent_reregisters_without_it(self) -> None:
        self.start(*IMPATIENT)
        with_task(self, self.master, **AWARE)
        self.lose(self.agent)
        self.shows(unreachable_tasks=[("web", "UNREACHABLE")])
        self.assertEqual(self.messages(), {"web": "Agent is unreachable"})
        stream = Subscription(self, self.api)
        stream.next("SUBSCRIBED")
        self.agent.start()
        self.assertEqual(self.told(stream), ["AGENT_ADDED", "TASK_GONE"])
        self.shows(completed_tasks=[("web", "GONE")])
        self.assertEqual(self.messages(), {"web": "Agent reregistered without the task"})

    def test_it_is_killed_with_its_framework(self) -> None:
        self.start(*IMPATIENT)
        framework = subscribed(self, self.master)
        self.finish(framework, "short")
        stage_tasks(framework, range(1))
        wait_until(lambda: self.api.get("GET_TASKS")["tasks"])
        self.lose(self.agent)
        self.shows(unreachable_tasks=[("t0", "UNREACHABLE")], completed_tasks=[("short", "FINISHED")])
        stream = Subscription(self, self.api)
        stream.next("SUBSCRIBED")
        self.api.change("TEARDOWN", framework_id=framework.info["id"])
        self.assertEqual(self.told(stream, "FRAMEWORK_REMOVED"), ["TASK_KILLED", "FRAMEWORK_REMOVED"])
        self.shows(completed_tasks=[("short", "FINISHED"), ("t0", "KILLED")])
        self.assertEqual(self.messages(), {"short": "", "t0": "Framework was removed"})
        metrics = self.api.page("/metrics/snapshot")
        self.assertEqual((metrics["master/tasks_lost"], metrics["master/tasks_killed"]), (1, 0))

    def test_a_new_task_with_its_id_replaces_it_and_it_is_forgotten_with_its_agent(self) -> None:
        self.start(*IMPATIENT, "--registry-max-agent-count=1")
        framework = subscribed(self, self.master, **AWARE)
        offer = offer_to(framework)
        second = self.add_agent()
        other = offer_to(framework)
        framework.call("SUPPRESS")
        framework.launch(offer, "web", "sleep 1000")
        framework.state_of("web", "TASK_RUNNING")
        self.lose(self.agent)
        self.shows(unreachable_tasks=[("web", "UNREACHABLE")])
        framework.launch(other, "web", "sleep 1000")
        framework.state_of("web", "TASK_RUNNING")
        self.shows(tasks=[("web", "RUNNING")])
        stream = Subscription(self, self.api)
        stream.next("SUBSCRIBED")
        second.stop(signal.SIGKILL)
        self.assertEqual(self.told(stream, "AGENT_REMOVED")[-2:], ["TASK_UNREACHABLE", "AGENT_REMOVED"])
        third = self.add_agent()
        stream.next("AGENT_ADDED")
        third.stop(signal.SIGKILL)
        self.assertEqual(self.told(stream), ["AGENT_REMOVED", "TASK_UNKNOWN"])
        self.shows()

    def test_a_framework_has_the_latest_thousand(self) -> None:
        self.start(*IMPATIENT)
        stage_tasks(subscribed(self, self.master, **AWARE), range(1001))
        wait_until(lambda: len(self.api.get("GET_TASKS")["tasks"]) == 1001)
        self.lose(self.agent)
        self.shows(unreachable_tasks=[(f"t{number}", "UNREACHABLE") for number in range(1, 1001)])
        self.assertEqual([task["id"] for task in self.api.page("/tasks?limit=2&offset=1")["tasks"]], ["t999", "t998"])

    def test_the_acls_of_tasks_hide_it(self) -> None:
        acls = {"view_tasks": [{"principals": {"values": ["guest"]}, "users": {"type": "NONE"}}]}
        self.start(*IMPATIENT, *credentials("ops", "guest"), "--authenticate-http-readonly", "--authenticate-http-readwrite",
                   "--acls", json.dumps(acls), principal="ops")
        with_task(self, self.master)
        self.lose(self.agent)
        guest = MasterClient(self.master, "guest")
        for gone in (False, True):
            if gone:
                self.api.change("MARK_AGENT_GONE", agent_id=self.id)
            for client, sees in ((self.api, True), (guest, False)):
                for answer in (client.page("/state"), client.page("/frameworks"), client.page("/tasks"), client.get("GET_STATE")):
                    self.assertEqual('"web"' in json.dumps(answer), sees)
                self.assertEqual(client.send("GET", "/why?task_id=web").status, 200 if sees else 404)


class Ended(RemovedCase):
    def test_tasks_that_end_with_their_agent_share_the_order_and_the_limit_of_others(self) -> None:
        self.start("--max-completed-tasks-per-framework=3")
        framework = subscribed(self, self.master, **AWARE)
        self.finish(framework, "a")
        stage_tasks(framework, range(2))
        wait_until(lambda: self.api.get("GET_TASKS")["tasks"])
        self.api.change("MARK_AGENT_GONE", agent_id=self.id)
        gone = [("t0", "GONE_BY_OPERATOR"), ("t1", "GONE_BY_OPERATOR")]
        self.shows(completed_tasks=[("a", "FINISHED"), *gone])
        framework.state_of("t1", "TASK_GONE_BY_OPERATOR")
        self.add_agent()
        self.finish(framework, "b")
        self.shows(completed_tasks=[*gone, ("b", "FINISHED")])
        self.finish(framework, "c")
        self.api.change("TEARDOWN", framework_id=framework.info["id"])
        self.shows(completed_tasks=[gone[1], ("b", "FINISHED"), ("c", "FINISHED")])
        self.assertEqual([task["id"] for task in self.api.page("/tasks")["tasks"]], ["c", "b", "t1"])

    def test_a_task_whose_end_is_not_acknowledged_keeps_its_state(self) -> None:
        self.start(*IMPATIENT)
        framework = subscribed(self, self.master, **AWARE)
        framework.launch(offer_to(framework), "short", "true")
        framework.status_where(lambda status: status["state"] == "TASK_FINISHED", acknowledged=False)
        self.lose(self.agent)
        self.shows(unreachable_tasks=[("short", "FINISHED")])
        self.api.change("MARK_AGENT_GONE", agent_id=self.id)
        self.shows(completed_tasks=[("short", "FINISHED")])

    def test_a_task_is_gone_when_its_machine_goes_down(self) -> None:
        self.start()
        framework = with_task(self, self.master, **AWARE)
        machine = {"hostname": "localhost", "ip": "127.0.0.1"}
        self.api.change("UPDATE_MAINTENANCE_SCHEDULE", schedule=schedule(machine))
        self.api.change("START_MAINTENANCE", machines=[machine])
        gone = framework.state_of("web", "TASK_GONE")
        self.assertEqual(self.messages(), {"web": gone["message"]})
        self.shows(completed_tasks=[("web", "GONE")])


if __name__ == "__main__":
    unittest.main()
