#!/usr/bin/env python3
"""Tests Docker tasks with the compatible socket of Podman."""

import json
import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, started, wait_until
from docker_case import open_folder
from docker_engine import Podman, Registry, need_engine
from docker_tasks import Tasks, docker, grace, parameters
from named_volume_case import named
from own_network import enter_own_network

REGISTRY = f"127.0.0.1:{Registry.PORT}"
LOGIN = {"username": "ann", "password": "secret", "serveraddress": REGISTRY}


class WithPodman(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        need_engine("podman")
        enter_own_network()
        cls.engine = Podman()
        cls.addClassCleanup(cls.engine.close)
        cls.engine.add_busybox(REGISTRY + "/busybox")

    def setUp(self):
        self.cluster = started(self, Cluster("--containerizers", "docker", "--docker-socket", self.engine.socket,
                                             "--docker-config", json.dumps({"auths": {REGISTRY: LOGIN}})))
        self.addCleanup(wait_until, lambda: not self.engine.containers())
        self.tasks = Tasks(self, self.cluster)

    def launch(self, command, image="busybox", privileged=False, volumes=(), **more):
        # Podman's own limits need CAP_SYS_RESOURCE.
        own = parameters(("ulimit", "nofile=1024"), ("ulimit", "nproc=4096"), ("cgroup-parent", "/" + self.engine.cgroups))
        self.tasks.start("t", command, container=docker(f"{REGISTRY}/{image}", parameters=own, privileged=privileged, volumes=volumes),
                         **more)

    def test_an_image_is_pulled_and_run(self):
        started(self, Registry("ann"))
        self.engine.push(REGISTRY + "/busybox", REGISTRY + "/app", "1", LOGIN)
        self.launch("echo out; echo err >&2; echo file > $MESOS_SANDBOX/made; exit 3", "app:1")
        self.assertEqual(self.tasks.end("t")[:2], ("TASK_FAILED", "Command exited with status 3"))
        self.assertEqual([self.cluster.output("t", name) for name in ("stdout", "stderr", "made")],
                         ["out\n", "err\n", "file\n"])

    def test_a_volume_gets_its_driver_options(self) -> None:
        folder = open_folder(self)
        self.launch("touch /data/made", volumes=[named("bound", "/data", type="none", o="bind", device=str(folder))])
        state, message, _ = self.tasks.end("t")
        self.assertEqual((state, os.listdir(folder)), ("TASK_FINISHED", ["made"]), message)

    def test_a_task_is_checked_measured_and_killed(self):
        self.launch("trap 'echo cleaned; exit' TERM; touch /ready; while :; do sleep 0.1; done", health_check={
            "type": "COMMAND", "command": {"value": "test -e /ready"}, "delay_seconds": 0, "interval_seconds": 1,
            "grace_period_seconds": 60})
        self.tasks.running("t")
        self.tasks.until(lambda: "healthy" in self.tasks.updates["t"][-1])
        self.assertTrue(self.tasks.updates["t"][-1]["healthy"])
        self.assertEqual(self.cluster.page("/slave(1)/containers")[0]["statistics"]["mem_limit_bytes"], 32 << 20)
        self.tasks.kill("t", kill_policy=grace(60))
        self.assertEqual(self.tasks.end("t")[0], "TASK_KILLED")
        self.assertEqual(self.cluster.output("t"), "cleaned\n")

    def test_the_user_of_an_image_has_the_sandbox_and_the_stop_signal(self) -> None:
        users = open_folder(self) / "passwd"
        users.write_text("web:x:1234:77::/:/bin/sh\n")
        self.engine.add_busybox(REGISTRY + "/named", ("ENV PATH=/bin", "USER web"), [("etc/passwd", users)])
        self.launch("""sh -c 'trap "id -u > $MESOS_SANDBOX/made; exit" TERM; echo ready; while :; do sleep 0.1; done'; true""", "named")
        self.tasks.running("t")
        self.cluster.first_line("t")
        self.tasks.kill("t", kill_policy=grace(60))
        self.assertEqual((self.tasks.end("t")[0], self.cluster.output("t", "made")), ("TASK_KILLED", "1234\n"))

    def test_privileged(self):
        self.launch("mount -t tmpfs none /mnt", privileged=True)
        self.assertEqual(self.tasks.end("t")[0], "TASK_FINISHED")

    def test_an_orphan_is_removed(self):
        label = os.path.realpath(self.cluster.folder.name + "/agents/0")
        for _ in range(2):  # The agent may find the first one in its list at the start, but the second one only by its event.
            status, text = self.engine.ask("POST", "/containers/create", {
                "Image": REGISTRY + "/busybox", "Cmd": ["true"], "Labels": {"meseta.agent": label}})
            self.assertEqual(status, 201, text)
            wait_until(lambda: not self.engine.containers(), 40)


if __name__ == "__main__":
    unittest.main()
