#!/usr/bin/env python3
"""Tests custom executors and task groups with a real cluster."""

import base64
import http.client
import json
import os
import signal
import sys
import unittest
import urllib.parse

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Cluster, Daemon, meseta, started, wait_until
from framework import Framework, scalar
from framework_test import DONE, ClusterTest
from rights import needs_containers

FOLDER = os.path.abspath(os.path.dirname(__file__))
PROGRAM = os.path.join(FOLDER, "executor.py")
PLAIN = {"value": f"exec {sys.executable} {os.path.join(FOLDER, 'plain_executor.py')}"}


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def executor(name="worker", **fields):
    return {"executor_id": {"value": name}, "type": "CUSTOM", "resources": [scalar("cpus", 0.1)],
            "command": {"value": f"exec {sys.executable} {PROGRAM}"}, **fields}


class ExecutorTest(ClusterTest):
    def accept(self, framework, *operations):
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        for operation in operations:
            for task in (operation.get("launch") or operation["launch_group"]["task_group"]).values():
                for one in task:
                    one["agent_id"] = offer["agent_id"]
        framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": list(operations),
                                         "filters": {"refuse_seconds": 0}})
        return offer["agent_id"]

    def start(self, framework, name, data, **fields):
        task = {"name": name, "task_id": {"value": name}, "executor": executor(**fields),
                "data": encoded(data), "resources": [scalar("cpus", 0.1)]}
        return self.accept(framework, {"type": "LAUNCH", "launch": {"task_infos": [task]}})


class CustomExecutors(ExecutorTest):
    def end_and_failure(self, framework: Framework) -> tuple[dict, dict]:
        """Returns the last status of the one task, and the FAILURE of its executor.

        They come in either order, because only the status waits until the one before it is acknowledged.
        """
        status: dict = {}
        failure: dict = {}
        while status.get("state") not in DONE or not failure:
            event = framework.next("UPDATE", "FAILURE")
            if event["type"] == "FAILURE":
                failure = event["failure"]
            else:
                status = event["update"]["status"]
                framework.acknowledge(status)
        return status, failure

    def test_one_runs_task_after_task_and_says_how_they_fare(self):
        framework = self.subscribed()
        self.start(framework, "a", "hello")
        running = framework.state_of("a", "TASK_RUNNING", *DONE)
        self.assertTrue(running["healthy"])
        self.assertEqual(running["executor_id"], {"value": "worker"})
        self.assertEqual(framework.state_of("a", *DONE)["data"], encoded("HELLO"))
        self.start(framework, "b", "stay")
        framework.state_of("b", "TASK_RUNNING")
        framework.call("KILL", kill={"task_id": {"value": "b"}})
        self.assertEqual(framework.state_of("b", *DONE)["state"], "TASK_KILLED")
        wait_until(lambda: "KILL" in self.cluster.output("worker").splitlines())
        self.assertEqual(self.cluster.output("worker").splitlines().count("SUBSCRIBED"), 1)

    def test_it_talks_with_its_framework_until_that_wants_it_ended(self):
        framework = self.subscribed()
        agent = self.start(framework, "a", "stay")
        framework.state_of("a", "TASK_RUNNING")
        whom = {"agent_id": agent, "executor_id": {"value": "worker"}}
        framework.call("MESSAGE", message={**whom, "data": encoded("ping")})
        self.assertEqual(framework.next("MESSAGE")["message"], {**whom, "data": encoded("ping")})
        framework.call("SHUTDOWN", shutdown=whom)
        status, failure = self.end_and_failure(framework)
        self.assertEqual((status["reason"], failure["executor_id"]), ("REASON_EXECUTOR_TERMINATED", {"value": "worker"}))

    def test_it_also_does_so_on_an_agent_in_another_process(self) -> None:
        self.cluster = started(self, Daemon("master"))
        started(self, Daemon("agent", "--master", f"127.0.0.1:{self.cluster.port}", *RESOURCES))
        self.test_it_talks_with_its_framework_until_that_wants_it_ended()

    def test_its_agent_shows_the_container_that_it_runs_in(self):
        framework = self.subscribed()
        self.start(framework, "a", "stay", source="web/1")
        framework.state_of("a", "TASK_RUNNING")
        shown, = self.cluster.page("/slave(1)/containers")
        self.assertEqual((shown["executor_id"], shown["source"]), ("worker", "web/1"))
        running, = self.cluster.page("/slave(1)/state")["frameworks"][0]["executors"]
        self.assertEqual(os.path.basename(running["directory"]), shown["container_id"])

    def test_its_end_is_that_of_its_tasks(self):
        framework = self.subscribed()
        self.start(framework, "a", "exit")
        status, failure = self.end_and_failure(framework)
        self.assertEqual((status["state"], status["reason"]),
                         ("TASK_FAILED", "REASON_EXECUTOR_TERMINATED"))
        self.assertEqual(failure["status"], 7 << 8)

    def test_with_a_framework_that_checkpoints_it_outlives_the_agent(self):
        framework = self.subscribed(checkpoint=True, failover_timeout=60)
        self.start(framework, "a", "sleep 2")
        framework.state_of("a", "TASK_RUNNING")
        framework.disconnect()
        self.cluster.stop(signal.SIGKILL)
        self.cluster.start()
        framework.subscribe()
        self.assertEqual(framework.state_of("a", *DONE)["state"], "TASK_FINISHED")
        framework.call("TEARDOWN")
        wait_until(lambda: self.cluster.output("worker").endswith("SHUTDOWN\n"))
        self.assertEqual(self.cluster.output("worker").splitlines().count("LAUNCH"), 1)

    def test_its_program_is_fetched_with_what_it_needs(self):
        framework = self.subscribed()
        self.start(framework, "a", "hello", command={
            "value": f"exec {sys.executable} mine.py",
            "uris": [{"value": f"file://{PROGRAM}", "output_file": "mine.py"}]})
        self.assertEqual(framework.state_of("a", *DONE)["state"], "TASK_FINISHED")

    def subscribe_executor(self, framework, name, **headers):
        """The status and the first event of a subscription as this executor."""
        call = {"type": "SUBSCRIBE", "framework_id": framework, "executor_id": {"value": name},
                "subscribe": {}}
        connection = http.client.HTTPConnection("127.0.0.1", self.cluster.port, timeout=30)
        self.addCleanup(connection.close)
        connection.request("POST", "/api/v1/executor", json.dumps(call),
                           {"Content-Type": "application/json", **headers})
        answer = connection.getresponse()
        if answer.status == 200:
            return 200, json.loads(answer.read(int(answer.readline())))
        return answer.status, answer.read().decode()

    def test_it_needs_no_token(self):
        framework = self.subscribed()
        self.start(framework, "a", "hello", command=PLAIN)
        self.assertEqual(framework.state_of("a", *DONE)["state"], "TASK_FINISHED")
        # Read first, as the executor exits when another connection takes its subscription.
        shown, = self.cluster.page("/slave(1)/containers")
        status, event = self.subscribe_executor(framework.info["id"], "worker")
        self.assertEqual((status, event["type"]), (200, "SUBSCRIBED"))
        self.assertEqual(event["subscribed"]["container_id"], {"value": shown["container_id"]})
        self.assertEqual(self.subscribe_executor(framework.info["id"], "other")[0], 400)

    def test_a_token_that_is_sent_must_be_valid(self):
        framework = self.subscribed()
        self.start(framework, "a", "stay")
        framework.state_of("a", "TASK_RUNNING")
        for token in ("Bearer x", "Bearer eyJhbGciOiJub25lIn0.eyJmaWQiOiIifQ."):
            status, _ = self.subscribe_executor(framework.info["id"], "worker", Authorization=token)
            self.assertEqual(status, 401, token)

    def test_it_needs_its_token_if_the_agent_requires_that(self):
        self.cluster = started(self, Cluster("--authenticate-http-executors"))
        framework = self.subscribed()
        self.start(framework, "a", "stay")
        framework.state_of("a", "TASK_RUNNING")
        self.assertEqual(self.subscribe_executor(framework.info["id"], "worker")[0], 401)

    def test_it_may_take_its_own_time_to_end_and_lie_in_its_sandbox(self):
        framework = self.subscribed()
        name = "\u4efb" * 85  # 255 bytes.
        self.start(framework, "a", "hello", executor_id={"value": name},
                   shutdown_grace_period={"nanoseconds": 1_500_000_000},
                   command={"shell": False, "value": "mine", "arguments": ["me", "and you"],
                            "uris": [{"value": f"file://{self.script()}", "executable": True,
                                      "output_file": "mine"}]})
        self.assertEqual(framework.state_of("a", *DONE)["state"], "TASK_FAILED")
        path = urllib.parse.quote(f"/frameworks/{framework.info['id']['value']}/executors/{name}/runs/latest/stdout")
        self.assertEqual(self.cluster.page(f"/files/read?path={path}")["data"], "and you 1500ms *\n")

    def script(self):
        path = os.path.join(self.cluster.folder.name, "script")
        with open(path, "w", encoding="utf-8") as file:
            file.write('#!/bin/sh\necho "$1 $MESOS_EXECUTOR_SHUTDOWN_GRACE_PERIOD $MESOS_ALLOCATION_ROLE"\n')
        return path


class TaskGroups(ExecutorTest):
    def group(self, framework, commands, volumes=(), **executor_info):
        tasks = [{"name": name, "task_id": {"value": name}, "command": {"value": command},
                  "container": {"type": "MESOS", "volumes": list(volumes)},
                  "resources": [scalar("cpus", 0.1)]} for name, command in commands.items()]
        self.accept(framework, {"type": "LAUNCH_GROUP", "launch_group": {
            "executor": {"executor_id": {"value": "group"}, "type": "DEFAULT",
                         "resources": [scalar("cpus", 0.1)], **executor_info},
            "task_group": {"tasks": tasks}}})

    def ends(self, framework, *names):
        ends = {}
        while len(ends) < len(names):
            status = framework.next("UPDATE")["update"]["status"]
            framework.acknowledge(status)
            if status["state"] in DONE:
                ends[status["task_id"]["value"]] = status["state"]
        return ends

    def test_its_tasks_run_side_by_side(self):
        framework = self.subscribed()
        self.group(framework, {"a": "true", "b": "sleep 0.2"})
        self.assertEqual(self.ends(framework, "a", "b"), {"a": "TASK_FINISHED", "b": "TASK_FINISHED"})

    def test_one_that_fails_takes_the_others_with_it(self):
        framework = self.subscribed()
        self.group(framework, {"a": "sleep 100", "b": "sleep 0.2; exit 3"})
        self.assertEqual(self.ends(framework, "a", "b"), {"a": "TASK_KILLED", "b": "TASK_FAILED"})

    def test_each_has_a_sandbox_below_that_of_their_executor(self):
        framework = self.subscribed()
        self.group(framework, {"a": "echo 1", "b b": "echo 2"})
        self.ends(framework, "a", "b b")
        theirs, = self.cluster.page("/slave(1)/state")["frameworks"]
        executor, = theirs["executors"] + theirs["completed_executors"]
        self.assertEqual(executor["id"], "group")
        for name, output in (("a", "1\n"), ("b b", "2\n")):
            path = urllib.parse.quote(f"{executor['directory']}/tasks/{name}/stdout")
            self.assertEqual(self.cluster.page(f"/files/read?path={path}")["data"], output)
            logs = meseta("logs", name, "--master", f"127.0.0.1:{self.cluster.port}")
            self.assertEqual(logs.stdout, output, logs.stderr)

    @needs_containers
    def test_its_tasks_may_share_a_folder_of_their_executor(self):
        self.cluster = started(self, Cluster("--isolation=filesystem/shared"))
        framework = self.subscribed()
        self.group(framework, {
            "a": "echo hello > shared/note",
            "b": "until [ -s shared/note ]; do sleep 0.01; done; cat shared/note",
        }, volumes=[{"container_path": "shared", "mode": "RW", "source": {
            "type": "SANDBOX_PATH", "sandbox_path": {"type": "PARENT", "path": "data"}}}])
        self.assertEqual(self.ends(framework, "a", "b"), {"a": "TASK_FINISHED", "b": "TASK_FINISHED"})
        self.assertEqual(self.cluster.output("b"), "hello\n")
        sandbox = f"/frameworks/{framework.info['id']['value']}/executors/group/runs/latest"
        note = self.cluster.page(f"/files/read?path={sandbox}/data/note")
        self.assertEqual(note["data"], "hello\n")


if __name__ == "__main__":
    unittest.main()
