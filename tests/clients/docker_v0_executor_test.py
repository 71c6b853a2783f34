#!/usr/bin/env python3
"""Tests v0 executors whose containers have addresses of their own, in Docker and in a CNI network."""

import json
import os
import signal
import sys
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import started
from cni_test import PLUGINS, bridge, joining
from docker_case import Docker, start_engine
from docker_engine import NO_SECCOMP
from docker_tasks import docker
from own_network import AgentTest, Json, shell
from two_computers import need
from v0_drivers import Executor
from waiting import wait_until

CLIENTS = str(Path(__file__).resolve().parent)
AGENT, STRANGER = "10.77.0.1", "10.77.0.2"


def setUpModule() -> None:
    start_engine(*NO_SECCOMP).add_host()
    shell(f"ip address add {AGENT}/32 dev lo && ip address add {STRANGER}/32 dev lo")


class OwnAddress(AgentTest):
    def begin(self, *flags: str) -> None:
        self.start("--v0-api", "--ip", AGENT, "--insecure", "--java-library", __file__, *flags, checkpoint=True)
        self.addCleanup(wait_until, lambda: not list(Path(self.agent.folder.name).glob("agents/0/meta/*/*")))
        self.addCleanup(self.framework.call, "TEARDOWN")

    def survive(self, container: Json, **command: object) -> Json:
        """Returns the environment of an executor that has worked through a restart of the agent."""
        command["value"] = f"exec {sys.executable} -B {CLIENTS}/v0_plain_executor.py"
        self.launch("t", executor={"executor_id": {"value": "e"}, "command": command, "container": container})
        variables: Json = json.loads(self.update("t", "TASK_RUNNING")["message"])
        self.agent.stop(signal.SIGKILL)
        self.agent.start()
        self.update("t", "TASK_FINISHED")
        return variables

    def test_in_docker_its_own_variables_win_and_it_gets_no_path_of_the_host(self) -> None:
        self.begin("--containerizers", "docker", "--docker-socket", Docker.engine.socket)
        volumes = [{"container_path": path, "host_path": path, "mode": "RO"} for path in sorted({"/usr", sys.prefix, CLIENTS})]
        variables = self.survive(docker("host", network="BRIDGE", volumes=volumes),
                                 environment={"variables": [{"name": "LIBPROCESS_PORT", "value": "7000"}]})
        self.assertEqual([variables.get(name) for name in ("LIBPROCESS_IP", "LIBPROCESS_PORT", "MESOS_NATIVE_JAVA_LIBRARY")],
                         ["0.0.0.0", "7000", None])

    def test_in_a_cni_network(self) -> None:
        need(f"{PLUGINS}/bridge")
        network = {"cniVersion": "1.0.0", "name": "blue", **bridge(0, isDefaultGateway=True)}
        network["ipam"]["dataDir"] = str(self.folder / "addresses")
        (self.folder / "blue.conf").write_text(json.dumps(network))
        self.begin("--isolation=network/cni", f"--network_cni_config_dir={self.folder}", f"--network_cni_plugins_dir={PLUGINS}")
        self.assertEqual(self.survive(joining("blue"))["LIBPROCESS_IP"], "0.0.0.0")

    def test_another_address_can_neither_register_nor_use_the_pid(self) -> None:
        self.begin("--v0-networks", AGENT)
        self.launch("t", executor={"executor_id": {"value": "e"}, "command": {"value": "env; echo PID=$$; exec sleep 600"}})
        wait_until(lambda: "\nPID=" in (self.agent.output("e") or ""))
        variables = dict(line.split("=", 1) for line in self.agent.output("e").splitlines())
        stranger, executor = (started(self, Executor("1.11", variables, ip)) for ip in (STRANGER, AGENT))
        stranger.register()
        self.assertEqual(stranger.receive().name, "ShutdownExecutor")
        executor.register()
        executor.next("RunTask")
        stranger.pid = executor.pid
        stranger.register()
        stranger.report("t", "TASK_FAILED")
        wait_until(lambda: self.log.read_text().count("neither from the agent's machine") == 2)
        executor.report("t", "TASK_FINISHED")
        self.update("t", "TASK_FINISHED")
        self.assertFalse(executor.has("ShutdownExecutor"))


if __name__ == "__main__":
    unittest.main()
