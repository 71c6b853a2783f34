#!/usr/bin/env python3
"""Tests that Docker containers get their own GPUs and no others."""

import json
import os
import pathlib
import signal
import sys
import tempfile
import unittest
import unittest.mock

sys.path.insert(0, os.path.dirname(__file__))

from cluster import started, wait_until
from docker_case import Docker, start_engine
from docker_engine import LIGHT, Podman, need_engine
from docker_proxy import Proxy
from docker_tasks import docker, parameters
from gpu_cards import GROUP, MAJOR, PYTHON_VOLUMES, GpuTest, probe

HOOK = {"hookName": "createContainer", "path": "/bin/true"}


def setUpModule() -> None:
    # The engine has the driver `nvidia` if it finds this program.
    folder = unittest.enterModuleContext(tempfile.TemporaryDirectory(prefix="meseta-"))
    pathlib.Path(folder, "nvidia-container-runtime-hook").symlink_to("/bin/true")
    with unittest.mock.patch.dict(os.environ, PATH=f"{folder}:{os.environ['PATH']}"):
        start_engine(*LIGHT).add_host()  # tools/cgroup2.sh loads no modules for a bridge.
    Docker.engine.add_busybox("cuda", ("ENV PATH=/bin", "ENV NVIDIA_VISIBLE_DEVICES=all"))


class InDocker(GpuTest):
    def setUp(self) -> None:
        super().setUp()
        self.addCleanup(Docker.engine.reset)
        self.start_cluster("--containerizers=docker", f"--docker-socket={Docker.engine.socket}")

    def test_each_task_has_its_cards_and_no_others(self) -> None:
        """`./dev test --cgroup2` also runs this."""
        self.describe(env=["DRIVER=7"], mounts=[self.library()], additionalGids=[GROUP])
        every = [{"host_path": str(self.nodes), "container_path": "/nodes", "mode": "RW"}]
        look = probe() + " $NVIDIA_VISIBLE_DEVICES $DRIVER $(cat /opt/gpu/library; id -G)"
        asking = docker("cuda", volumes=every, parameters=parameters(("env", "NVIDIA_VISIBLE_DEVICES=all")))
        self.assertEqual(self.hold(0, look, container=asking), "void 0")
        self.assertEqual(self.hold(0.5, look, container=docker("cuda", volumes=every)), f"card0 control void 7 driver 0 {GROUP}")
        self.assertEqual(self.hold(2, probe(), container=docker(parameters=parameters(("gpus", "all")))), "card1 card2 control")
        self.agent.stop(signal.SIGKILL)
        self.agent.start()
        wait_until(lambda: self.inside("t2", probe("/nodes")) == "card0 control")
        self.assertEqual(self.inside("t1", probe("/nodes") + " none"), "none")

    def test_parameters_do_not_go_around_the_allocation(self) -> None:
        for pair in (("gpus", "2"), ("gpus", "device=1"), ("device", f"{self.nodes}/card1:/dev/a"), ("device", str(self.nodes)),
                     ("device", "nvidia.com/gpu=all"), ("device-cgroup-rule", f"c {MAJOR}:* rw"), ("device-cgroup-rule", "a *:* r"),
                     ("annotation", "cdi.k8s.io/a=nvidia.com/gpu=1"), ("privileged", "true")):
            self.await_gpus(3)
            self.assertRegex(self.failure(1, container=docker(parameters=parameters(pair))), pair[0] + ".*the gpus resource")
        self.assertIn("not allocated", self.failure(0, container=docker(parameters=parameters(("gpus", "all")))))
        self.assertIn("not allocated", self.failure(0, container=docker(privileged=True)))
        others = parameters(("device", self.node("part0")["hostPath"] + ":/dev/gpu/part0"), ("device-cgroup-rule", f"c {MAJOR}:11 r"))
        self.assertEqual(self.hold(0, probe(), container=docker(parameters=others)), "part0")

    def test_a_task_with_another_card_fails_and_its_executor_goes_on(self) -> None:
        every = {"host_path": str(self.nodes), "container_path": str(self.nodes), "mode": "RW"}
        container = docker("host", volumes=[*PYTHON_VOLUMES, every])
        for gpus in (0.5, 0, 0.5):
            self.assertEqual(self.message(self.in_executor(gpus, probe(), container=container)), "card0 control")
        state, message, _ = self.tasks.end(self.in_executor(1, probe(), container=container))
        self.assertEqual(state, "TASK_FAILED")
        self.assertEqual(self.message(self.in_executor(0, probe(self.nodes), container=container)), "card0 control")
        self.assertIn("allocated card 1, but Docker cannot change", message)
        for task in ("t1", "t3"):
            self.tasks.kill(task)
            self.assertEqual(self.tasks.end(task)[0], "TASK_KILLED")
        self.assertIn("last task that used card 0 has ended", self.tasks.end("t2")[1])

    def test_an_executor_does_not_keep_the_card_of_an_ended_task(self) -> None:
        task = self.in_executor(1, probe(), container=docker("host", volumes=PYTHON_VOLUMES))
        self.tasks.running(task)
        self.tasks.kill(task)
        self.assertEqual(self.tasks.end(task)[0], "TASK_KILLED")
        wait_until(lambda: not Docker.engine.cgroups_in_use())


class Engines(GpuTest):
    def setUp(self) -> None:
        super().setUp()
        self.addCleanup(Docker.engine.reset)
        self.proxy = started(self, Proxy(Docker.engine.socket))
        self.start_cluster("--containerizers=docker", f"--docker-socket={self.proxy.path}")

    def request(self) -> tuple[str, list[str]]:
        """What the engine is asked for a task with two cards."""
        hold = self.proxy.hold("request", "/start")
        self.launch(2, "echo $NVIDIA_VISIBLE_DEVICES", container=docker("cuda"))
        wait_until(hold.reached.is_set)
        [request] = Docker.engine.inspect(Docker.engine.containers()[0])["HostConfig"]["DeviceRequests"]
        hold.release()
        return request["Driver"], request["DeviceIDs"]

    def pretend(self, **info: object) -> None:
        self.proxy.answers.update({f"/v1.{minor}/info": json.dumps(info).encode() for minor in range(100)})

    def test_an_engine_with_cdi_gets_the_names(self) -> None:
        self.describe(hooks=[{**HOOK, "hookName": "poststop"}])
        self.pretend(CDISpecDirs=["/nowhere", f"{self.cdi}/"])
        self.assertEqual(self.request(), ("cdi", ["nvidia.com/gpu=GPU-card0", "nvidia.com/gpu=GPU-card1"]))

    def test_without_cdi_hooks_need_the_driver_of_nvidia(self) -> None:
        self.describe(hooks=[HOOK])
        self.assertEqual(self.request(), ("nvidia", ["GPU-card0", "GPU-card1"]))
        self.assertEqual(self.agent.first_line("t1"), "GPU-card0,GPU-card1")


class InPodman(GpuTest):
    def test_a_task_has_its_card_unless_that_needs_a_hook(self) -> None:
        need_engine("podman")
        engine = started(self, Podman())
        engine.add_busybox("localhost/busybox")
        self.describe(mounts=[self.library()])
        self.start_cluster("--containerizers=docker", f"--docker-socket={engine.socket}")
        # Podman's own limits need CAP_SYS_RESOURCE.
        container = docker("localhost/busybox", parameters=parameters(
            ("ulimit", "nofile=1024"), ("ulimit", "nproc=4096"), ("cgroup-parent", "/" + engine.cgroups), ("pull", "never")))
        self.assertEqual(self.hold(1, probe() + " $(cat /opt/gpu/library)", container=container), "card0 control driver")
        self.describe(hooks=[HOOK])
        self.assertIn("hook /bin/true cannot be applied", self.failure(1, container=container))


if __name__ == "__main__":
    unittest.main()
