#!/usr/bin/env python3
"""Tests Docker tasks while their agent or the engine is killed, is away or hangs."""

import json
import os
import pathlib
import re
import signal
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Daemon, started, wait_until
from docker_engine import Engine, Registry, need_engine
from docker_proxy import Hold, Proxy
from docker_tasks import Tasks, docker, grace, parameters
from fetching import Server
from own_network import enter_own_network

ENGINE = None
REGISTRY = f"127.0.0.1:{Registry.PORT}"
LOGIN = {"username": "ann", "password": "secret", "serveraddress": REGISTRY}
# A script with a trap, so that the engine is asked to stop it.
GATED = ("echo \"trap 'exit 4' TERM; echo 1; until [ -e /gate/open -o -e /gate/$MESOS_TASK_ID ]; do sleep 0.2; done\" > /script;"
         "echo 'echo 2; exit 3' >> /script; exec sh /script")
LAUNCH = {"pull": "/images/create", "create": "/containers/create", "attach": "/attach", "start": "/start",
          "inspect": r"/containers/\w+/json"}
LATER = {"running": "/wait", "stop": "/stop", "remove": "DELETE .*"}
BEFORE_SWEEP = 40  # Seconds. An agent that is a minute old looks for orphans anyway.


def setUpModule():
    global ENGINE
    need_engine()
    enter_own_network()
    ENGINE = Engine()
    unittest.addModuleCleanup(ENGINE.close)
    ENGINE.add_busybox()
    unittest.addModuleCleanup(Registry("ann").close)
    ENGINE.push("busybox", REGISTRY + "/app", "1", LOGIN)


class Faults(unittest.TestCase):
    def setUp(self):
        self.addCleanup(ENGINE.reset)
        self.gate = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        self.proxy = started(self, Proxy(ENGINE.socket))

    def begin(self, *flags, proxy=False, checkpoint=True, order="mesos,docker"):
        master = started(self, Daemon("master", "--allocation-interval", "50ms"))
        self.agent = started(self, Daemon(
            "agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES, "--containerizers", order,
            "--docker-socket", self.proxy.path if proxy else ENGINE.socket,
            "--docker-config", json.dumps({"auths": {REGISTRY: LOGIN}}), *flags))
        self.tasks = Tasks(self, master, checkpoint)
        # After a task the agent has stored its id. If it is killed before, its next process is another agent.
        self.run_without_docker()

    def run_without_docker(self):
        name = f"plain{len(self.tasks.updates)}"
        self.tasks.start(name, "true")
        self.assertEqual(self.tasks.end(name)[0], "TASK_FINISHED")

    def launch(self, name="t", command=GATED, **more):
        gate = {"container_path": "/gate", "host_path": self.gate, "mode": "RO"}
        self.tasks.start(name, command, container=docker(volumes=[gate], **more))

    def run_gated(self, name="t"):
        self.launch(name)
        self.await_program(name)
        return self.tasks.container(name)

    def await_program(self, name):
        self.tasks.running(name)
        wait_until(lambda: self.agent.output(name) == "1\n")

    def open_gate(self, task="open"):
        pathlib.Path(self.gate, task).touch()

    def expect_own_end(self, name="t"):
        self.open_gate()
        self.assertEqual(self.tasks.end(name)[:2], ("TASK_FAILED", "Command exited with status 3"), name)
        self.assertEqual(self.agent.output(name), "1\n2\n", name)

    def expect_nothing_left(self):
        wait_until(lambda: not ENGINE.containers(), BEFORE_SWEEP)
        wait_until(lambda: not ENGINE.mounts_left() and not ENGINE.cgroups_left())
        wait_until(lambda: not list(pathlib.Path(self.agent.folder.name).glob("agents/0/meta/*/*")))


class HeldPages(Hold):
    """The pages of a Server."""

    def get(self, *_):
        self.wait()
        return 200, {}, b"text"


class EachStep(Faults):
    """A fault meets one task at each step, and there both before and after the engine has done it."""

    def hold_tasks(self, steps):
        server = started(self, Server())
        server.pages = HeldPages()
        self.holds = {"fetch": server.pages}
        self.launch("fetch", {"value": GATED, "uris": [{"value": f"http://127.0.0.1:{server.server_port}/file"}]})
        wait_until(server.pages.reached.is_set)
        for step, pattern in steps.items():
            for part in ("request", "answer"):
                name = f"{step}-{part}"
                self.holds[name] = self.hold_task(name, step, part, pattern)
                wait_until(self.holds[name].reached.is_set)

    def hold_task(self, name, step, part, pattern):
        if step == "remove":
            hold = self.proxy.hold(part, pattern + self.run_gated(name))
            self.open_gate(name)
            return hold
        hold = self.proxy.hold(part, pattern)
        self.launch(name, **({"image": REGISTRY + "/app:1", "force_pull_image": True} if step == "pull" else {}))
        if step in LATER:
            self.await_program(name)
        if step == "stop":
            self.tasks.kill(name, kill_policy=grace(600))
        if name == "stop-answer":
            self.tasks.end(name)  # It does not need that answer.
        return hold

    def release(self, broken=False):
        for name, hold in self.holds.items():
            hold.release(broken and name != "fetch")

    def names(self, *steps):
        return [name for name in self.holds if name.split("-")[0] in steps]

    def expect(self, state, names):
        self.assertEqual({name: self.tasks.end(name)[0] for name in names}, dict.fromkeys(names, state))

    def survive(self, agent, engine):
        self.begin(proxy=True)
        self.hold_tasks({**LAUNCH, **LATER})
        if agent:
            self.agent.stop(signal.SIGKILL)
        if engine:
            ENGINE.stop(signal.SIGKILL)
            for name in self.names(*LAUNCH, *LATER):
                self.holds[name].release(broken=True)
        if agent:
            self.agent.start()
        if engine:
            self.expect("TASK_FAILED", self.names(*LAUNCH))
            self.assertLessEqual(len(ENGINE.cgroups_in_use()), 3)  # Those of `running`, and of `stop-request`.
            ENGINE.start()
        self.release(broken=engine)
        self.expect("TASK_KILLED", self.names("stop"))
        for name in self.names("fetch", "running", "remove", *(() if engine else LAUNCH)):
            self.expect_own_end(name)
        self.expect_nothing_left()

    def test_the_agent_is_killed(self):
        self.survive(agent=True, engine=False)

    def test_the_engine_is_killed(self):
        self.survive(agent=False, engine=True)

    def test_both_are_killed(self):
        self.survive(agent=True, engine=True)

    def expect_late_requests_to_leave_nothing(self):
        def created():
            return sum("/containers/create" in request for request in self.proxy.answered)

        wait_until(lambda: not ENGINE.containers())
        before = created()
        self.release()
        wait_until(lambda: created() > before)
        self.expect_nothing_left()

    def test_tasks_without_checkpoints_end_with_the_agent(self):
        self.begin(proxy=True, checkpoint=False)
        self.hold_tasks({**LAUNCH, "running": "/wait"})
        self.agent.stop(signal.SIGKILL)
        wait_until(lambda: not ENGINE.containers())
        self.agent.start()
        self.expect("TASK_LOST", self.holds)
        self.expect_late_requests_to_leave_nothing()

    def test_the_task_is_killed(self):
        self.begin(proxy=True)
        self.hold_tasks(LAUNCH)
        for name in self.holds:
            self.tasks.kill(name, kill_policy=grace(600))
        self.expect("TASK_KILLED", self.holds)
        self.expect_late_requests_to_leave_nothing()


class AgentRestarts(Faults):
    def test_containers_that_end_or_are_removed_meanwhile(self):
        self.begin()
        self.run_gated()
        removed = self.run_gated("removed")
        self.agent.stop(signal.SIGKILL)
        ENGINE.ask("DELETE", f"/containers/{removed}?force=1")
        self.open_gate()
        wait_until(lambda: not ENGINE.containers())
        self.agent.start()
        self.expect_own_end()
        self.assertEqual(self.tasks.end("removed")[:2], ("TASK_FAILED", "Command exited with status 137"))
        self.expect_nothing_left()

    def restart_with_orphans(self, newer=0):
        self.agent.stop()
        folder = os.path.realpath(os.path.join(self.agent.folder.name, "agents", "0"))
        for name, label in (("mesos-lost", folder), ("mesos-others", "elsewhere")):
            ENGINE.ask("POST", "/containers/create?name=" + name, {
                "Image": "busybox", "Cmd": ["sleep", "1000"], "Labels": {"meseta.agent": label},
                "HostConfig": {"NetworkMode": "host"}})
            self.assertEqual(ENGINE.ask("POST", f"/containers/{name}/start")[0], 204)
        for _ in range(newer):
            ENGINE.ask("POST", "/containers/create", {"Image": "busybox", "Cmd": ["true"], "Labels": {"meseta.agent": folder}})
        self.agent.start()

    def test_only_its_own_orphans_are_removed(self):
        self.begin()
        own = self.run_gated()
        self.restart_with_orphans(newer=50)  # They fill the first page of the list.
        wait_until(lambda: set(ENGINE.containers()) == {own, "mesos-others"})
        self.expect_own_end()

    def test_orphans_can_be_kept(self):
        self.begin("--docker_kill_orphans=false", proxy=True)
        own = self.run_gated()
        self.restart_with_orphans()
        self.proxy.hold("request", "DELETE").release(broken=True)  # The container of a task is still removed.
        self.expect_own_end()
        wait_until(lambda: own not in ENGINE.containers())
        self.assertEqual(sorted(ENGINE.containers()), ["mesos-lost", "mesos-others"])


class EngineIsAway(Faults):
    def test_containers_end_without_live_restore(self):
        ENGINE.stop()
        ENGINE.start(live_restore=False)
        self.addCleanup(ENGINE.stop)
        self.begin()
        for number in (signal.SIGTERM, signal.SIGKILL):
            self.run_gated(number.name)
            ENGINE.stop(number)
            ENGINE.start(live_restore=False)
            self.assertEqual(self.tasks.end(number.name)[0], "TASK_FAILED")
            self.expect_nothing_left()

    def test_when_the_agent_starts(self):
        ENGINE.stop()
        self.begin(order="docker,mesos")
        self.launch("early")
        self.assertEqual(self.tasks.end("early"), (
            "TASK_FAILED", f"the Docker engine at {ENGINE.socket}: No such file or directory",
            "REASON_CONTAINER_LAUNCH_FAILED"))
        ENGINE.start()
        self.launch()
        self.expect_own_end()

    def test_tasks_end_all_the_same(self):
        self.begin("--docker-timeout", "5secs")
        for name in ("ends", "killed", "unattended"):
            self.run_gated(name)
        ENGINE.stop(signal.SIGKILL)
        self.tasks.kill("killed")
        os.kill(self.tasks.running("unattended")["container_status"]["executor_pid"], signal.SIGKILL)
        self.assertEqual(self.tasks.end("unattended")[:2], ("TASK_FAILED", "exit status unknown"))
        wait_until(lambda: len(ENGINE.cgroups_in_use()) == 1)
        self.open_gate()
        self.assertEqual(self.tasks.end("killed")[0], "TASK_KILLED")
        self.assertEqual(self.tasks.end("ends")[:2], ("TASK_FAILED", "exit status unknown"))
        ENGINE.start()
        self.expect_nothing_left()


class EngineHangs(Faults):
    def test_other_tasks_go_on_and_its_own_can_be_killed(self):
        self.begin("--docker-timeout", "1hrs", order="docker,mesos")
        self.run_gated()
        ENGINE.process.send_signal(signal.SIGSTOP)
        names = [f"t{i}" for i in range(12)]  # More than the agent has threads.
        for name in names:
            self.launch(name)
            self.tasks.first(name, "TASK_STARTING")
        for name in ("t", *names):
            self.tasks.kill(name, kill_policy=grace(0.1))
        self.run_without_docker()
        for name in ("t", *names):
            self.assertEqual(self.tasks.end(name)[0], "TASK_KILLED")
        self.assertEqual(ENGINE.cgroups_in_use(), set())
        self.run_without_docker()
        self.assertEqual(self.agent.stop(), 0)
        self.agent.start()
        ENGINE.process.send_signal(signal.SIGCONT)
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
