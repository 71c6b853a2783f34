#!/usr/bin/env python3
"""Tests Docker tasks while their agent or the engine is killed, is away or hangs."""

import json
import os
import re
import signal
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import started, wait_until
from docker_case import start_engine
from docker_engine import LIGHT
from docker_fault_case import LATER, LAUNCH, Faults
from docker_tasks import grace, parameters
from fetching import Server


def setUpModule() -> None:
    start_engine(*LIGHT)


class AgentRestarts(Faults):
    def test_containers_that_end_or_are_removed_meanwhile(self):
        self.begin()
        self.run_gated()
        removed = self.run_gated("removed")
        self.agent.stop(signal.SIGKILL)
        self.engine.ask("DELETE", f"/containers/{removed}?force=1")
        self.open_gate()
        wait_until(lambda: not self.engine.containers())
        self.agent.start()
        self.expect_own_end()
        self.assertEqual(self.tasks.end("removed")[:2], ("TASK_FAILED", "Command exited with status 137"))
        self.expect_nothing_left()

    def restart_with_orphans(self, newer=0):
        self.agent.stop()
        folder = os.path.realpath(os.path.join(self.agent.folder.name, "agents", "0"))
        for name, label in (("mesos-lost", folder), ("mesos-others", "elsewhere")):
            self.engine.ask("POST", "/containers/create?name=" + name, {
                "Image": "busybox", "Cmd": ["sleep", "1000"], "Labels": {"meseta.agent": label},
                "HostConfig": {"NetworkMode": "host"}})
            self.assertEqual(self.engine.ask("POST", f"/containers/{name}/start")[0], 204)
        for _ in range(newer):
            self.engine.ask("POST", "/containers/create", {"Image": "busybox", "Cmd": ["true"], "Labels": {"meseta.agent": folder}})
        self.agent.start()

    def test_only_its_own_orphans_are_removed(self):
        self.begin()
        own = self.run_gated()
        self.restart_with_orphans(newer=50)  # They fill the first page of the list.
        wait_until(lambda: set(self.engine.containers()) == {own, "mesos-others"})
        self.expect_own_end()

    def test_a_removal_that_the_engine_refuses_is_repeated(self) -> None:
        self.begin(proxy=True)
        own = self.run_gated()
        self.proxy.refused = ["DELETE"] * 3
        self.restart_with_orphans()
        wait_until(lambda: set(self.engine.containers()) == {own, "mesos-others"})
        self.assertEqual(self.proxy.refused, [])
        self.expect_own_end()

    def test_orphans_can_be_kept(self):
        self.begin("--docker_kill_orphans=false", proxy=True)
        own = self.run_gated()
        self.restart_with_orphans()
        self.proxy.hold("request", "DELETE").release(broken=True)  # The container of a task is still removed.
        self.expect_own_end()
        wait_until(lambda: own not in self.engine.containers())
        self.assertEqual(sorted(self.engine.containers()), ["mesos-lost", "mesos-others"])


class EngineIsAway(Faults):
    def test_containers_end_without_live_restore(self):
        self.engine.stop()
        self.engine.start(live_restore=False)
        self.addCleanup(self.engine.stop)
        self.begin()
        for number in (signal.SIGTERM, signal.SIGKILL):
            self.run_gated(number.name)
            self.engine.stop(number)
            self.engine.start(live_restore=False)
            self.assertEqual(self.tasks.end(number.name)[0], "TASK_FAILED")
            self.expect_nothing_left()

    def test_when_the_agent_starts(self):
        self.engine.stop()
        self.begin(order="docker,mesos")
        self.launch("early")
        self.assertEqual(self.tasks.end("early"), (
            "TASK_FAILED", f"the Docker engine at {self.engine.socket}: No such file or directory",
            "REASON_CONTAINER_LAUNCH_FAILED"))
        self.engine.start()
        self.launch()
        self.expect_own_end()

    def test_tasks_end_all_the_same(self):
        self.begin("--docker-timeout", "5secs")
        for name in ("ends", "killed", "unattended"):
            self.run_gated(name)
        self.engine.stop(signal.SIGKILL)
        self.tasks.kill("killed")
        os.kill(self.tasks.running("unattended")["container_status"]["executor_pid"], signal.SIGKILL)
        self.assertEqual(self.tasks.end("unattended")[:2], ("TASK_FAILED", "exit status unknown"))
        wait_until(lambda: len(self.engine.cgroups_in_use()) == 1)
        self.open_gate()
        self.assertEqual(self.tasks.end("killed")[0], "TASK_KILLED")
        self.assertEqual(self.tasks.end("ends")[:2], ("TASK_FAILED", "exit status unknown"))
        self.engine.start()
        self.expect_nothing_left()


class EngineHangs(Faults):
    def test_other_tasks_go_on_and_its_own_can_be_killed(self):
        self.begin("--docker-timeout", "1hrs", order="docker,mesos")
        self.run_gated()
        self.engine.process.send_signal(signal.SIGSTOP)
        names = [f"t{i}" for i in range(9)]  # More than the agent has threads.
        for name in names:
            self.launch(name)
            self.tasks.first(name, "TASK_STARTING")
        for name in ("t", *names):
            self.tasks.kill(name, kill_policy=grace(0.1))
        self.run_without_docker()
        for name in ("t", *names):
            self.assertEqual(self.tasks.end(name)[0], "TASK_KILLED")
        self.assertEqual(self.engine.cgroups_in_use(), set())
        self.run_without_docker()
        self.assertEqual(self.agent.stop(), 0)
        self.agent.start()
        self.engine.process.send_signal(signal.SIGCONT)
        self.expect_nothing_left()

    def test_each_request_has_a_time_limit_but_a_slow_pull_has_none(self):
        self.begin("--docker-timeout", "5secs", proxy=True)
        registry = started(self, Server())
        registry.pages = {"/v2/": (200, {}, b"{}"), "/v2/app/manifests/1": (None, {}, b"")}
        self.launch("slow", image=f"127.0.0.1:{registry.server_port}/app:1")
        wait_until(lambda: "/v2/app/manifests/1" in registry.asked)
        steps = ("create", "attach", "start", "inspect")
        for step in (*steps, "running"):
            hold = self.proxy.hold("answer", {**LAUNCH, **LATER}[step])
            self.launch(step)
            wait_until(hold.reached.is_set)
        self.open_gate()
        for step in steps:
            self.assertIn("no answer within 5 s", self.tasks.end(step)[1])
        self.assertEqual(self.tasks.end("running")[:2], ("TASK_FAILED", "exit status unknown"))
        self.tasks.kill("slow")
        self.assertEqual(self.tasks.end("slow")[0], "TASK_KILLED")
        self.expect_nothing_left()

    def test_it_is_asked_at_intervals_about_a_process_that_the_agent_cannot_see(self):
        self.begin("--docker-timeout", "4secs", proxy=True)
        self.proxy.rewrite = lambda answer: re.sub(rb'(?<="Pid":)\d+', lambda pid: b"0".ljust(len(pid[0])), answer)
        self.run_gated()
        wait_until(lambda: sum("/wait" in request for request in self.proxy.answered) > 4)  # Beyond the timeout.
        wait_until(self.proxy.hold("answer", "/wait").reached.is_set)
        self.expect_own_end()


class Versions(Faults):
    def test_the_nearest_one_that_the_engine_knows_is_used(self):
        self.begin(proxy=True)
        for oldest, newest, used in (("1.12", "1.39", "1.39"), ("1.24", "1.47", "1.41"), ("1.44", "1.52", "1.44")):
            self.proxy.answers["/version"] = json.dumps({"MinAPIVersion": oldest, "ApiVersion": newest}).encode()
            self.launch(used, "true")
            self.tasks.end(used)
            self.assertIn(f"POST /v{used}/containers/create", " ".join(self.proxy.answered))

    def test_a_parameter_can_need_a_later_one(self) -> None:
        self.begin(proxy=True)
        for newest in ("1.42", "1.47"):
            self.proxy.answers["/version"] = json.dumps({"MinAPIVersion": "1.24", "ApiVersion": newest}).encode()
            self.launch(newest, "true", parameters=parameters(("annotation", "a=b")))
            self.tasks.end(newest)
        self.assertIn("parameter 'annotation': needs version 1.43", self.tasks.end("1.42")[1])
        self.assertIn("POST /v1.43/containers/create", " ".join(self.proxy.answered))


if __name__ == "__main__":
    unittest.main()
