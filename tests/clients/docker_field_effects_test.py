#!/usr/bin/env python3
"""Shows the effects of fields with a Docker engine. field_effects.txt says of which."""

import base64
import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

import docker_case
import field_effects
from cluster import started, wait_until
from docker_engine import NO_SECCOMP
from docker_tasks import docker
from executor_test import PROGRAM, executor
from fetching import Server
from field_case import SMALL, Json
from images import Image, layer, shell


def setUpModule() -> None:
    docker_case.start_engine(*NO_SECCOMP).add_host()


class Docker(field_effects.Contained):
    CONTAINER = docker()
    PROGRAM_NAME: list[str] = []

    @classmethod
    def flags(cls) -> tuple[str, ...]:
        return "--containerizers", "mesos,docker", "--docker-socket", docker_case.Docker.engine.socket

    def test_networks(self) -> None:
        line = "hostname; ls /sys/class/net | grep -c eth || true"
        self.assertEqual(self.words(line, docker(network="NONE", hostname="db")), ["db", "0"])
        ports = {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": 31000, "end": 31001}]}}
        first, second = ([{"host_port": 31000 + i, "container_port": 53 + i, "protocol": "udp"}] for i in range(2))
        name = self.start(field_effects.STAY, docker(network="BRIDGE", port_mappings=first, network_infos=[{"port_mappings": second}]),
                          resources=[*SMALL, ports])
        bound = docker_case.Docker.engine.inspect(self.framework.container(name))["NetworkSettings"]["Ports"]
        self.assertEqual({port: its[0]["HostPort"] for port, its in bound.items()}, {"53/udp": "31000", "54/udp": "31001"})

    def test_forced_pull(self) -> None:
        server = started(self, Server())
        for text, forced, seen in ((b"old", False, "old"), (b"new", False, "old"), (b"new", True, "new")):
            server.pages = {"/v2/": field_effects.EMPTY, **Image(shell(), layer(("text", text))).pages("app")}
            self.assertEqual(self.words("cat /text", docker(f"127.0.0.1:{server.server_port}/app", force_pull_image=forced)), [seen])

    def host_config(self, name: str) -> Json:
        return dict(docker_case.Docker.engine.inspect(self.framework.container(name))["HostConfig"])

    def test_driver_of_a_volume(self) -> None:
        source = {"type": "DOCKER_VOLUME", "docker_volume": {"name": "kept", "driver": "local"}}
        name = self.start(field_effects.STAY, {"volumes": [{"container_path": "/data", "mode": "RW", "source": source}]})
        self.assertEqual(self.host_config(name)["VolumeDriver"], "local")

    def test_limits_of_the_tasks_of_an_executor(self) -> None:
        volumes = [{"container_path": path, "host_path": path, "mode": "RO"}
                   for path in sorted({"/usr", sys.prefix, os.path.dirname(PROGRAM)})]
        name = self.start(None, executor=executor(container=docker("host", volumes=volumes)), data=base64.b64encode(b"stay").decode(),
                          mem=64, limits={"cpus": {"value": 1}, "mem": {"value": 256}})
        wait_until(lambda: {"CpuQuota": 110_000, "Memory": 256 << 20}.items() <= self.host_config(name).items())

    def test_the_network_that_mesos_compose_always_names_is_a_warning(self) -> None:
        name = self.start("true", {**docker(network="HOST", privileged=False, network_infos=[{"name": "default"}]), "linux_info": {}})
        self.output_of(name)
        self.assertEqual(self.framework.updates[name][0].get("message"),
                         "Warning: container.network_infos.name is ignored: Docker needs docker.network=USER")


if __name__ == "__main__":
    unittest.main()
