#!/usr/bin/env python3
"""Runs containers with the fields that mesos-compose and Airflow always send, in both containerizers."""

import base64
import json
import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from docker_case import Docker, open_folder, start_engine
from docker_engine import NO_SECCOMP, Registry
from docker_tasks import docker, parameters
from framework import scalar
from named_volume_case import named
from own_network import Json

REGISTRY = f"127.0.0.1:{Registry.PORT}"
IMAGE = f"{REGISTRY}/app:1"
TERMINAL = {"tty_info": {"window_size": {"rows": 25, "columns": 80}}}


def setUpModule() -> None:
    start_engine(*NO_SECCOMP)
    unittest.addModuleCleanup(Registry("ann").close)


class Frameworks(Docker):
    FLAGS = ("--docker-config", json.dumps({"auths": {REGISTRY: {"auth": base64.b64encode(b"ann:secret").decode()}}}))

    def setUp(self) -> None:
        super().setUp()
        logs = open_folder(self)
        os.chown(logs, 50000, 0)
        self.engine.add_busybox("app", ("ENV PATH=/bin", "USER 50000"), [("logs", logs)])
        self.engine.push("app", f"{REGISTRY}/app", "1", {"username": "ann", "password": "secret"})

    def assert_keeps_data(self, container: Json, **more: object) -> None:
        for runs in ("1", "2"):
            self.name += "_"
            self.assertEqual(self.run_task("echo >> /logs/runs && wc -l < /logs/runs", container, **more).strip(), runs)

    def test_mesos_compose(self) -> None:
        always = {"volumes": [named("compose", "/logs", "local")], "network_infos": [{"name": "default"}],
                  "hostname": "4f3f7550", "linux_info": {}}
        resources = [scalar("cpus", 0.1), scalar("mem", 50), scalar("gpus", 0)]
        for container in (
                docker(IMAGE, network="USER", privileged=False, force_pull_image=True),
                {"type": "MESOS", "mesos": {"image": {"type": "DOCKER", "cached": False, "docker": {"name": IMAGE}}}, **TERMINAL}):
            self.assert_keeps_data({**container, **always}, resources=resources)

    def test_airflow(self) -> None:
        container = docker(IMAGE, network="HOST", privileged="true", force_pull_image="true",
                           parameters=parameters(("volume", f"{self.engine.socket}:/var/run/docker.sock")),
                           volumes=[named("airflow", "/logs/", "local")])
        self.started("sleep 600", container)
        self.assertTrue(self.inspect()["HostConfig"]["Privileged"])
        self.assert_keeps_data(container)
        self.assert_keeps_data({**container, "type": "MESOS", **TERMINAL})


if __name__ == "__main__":
    unittest.main()
