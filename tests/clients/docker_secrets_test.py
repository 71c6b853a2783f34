#!/usr/bin/env python3
"""Tests the secrets of tasks in containers of the Docker engine."""

import json
import os
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

import docker_case
import secret_case
from cluster import MESETA, started
from docker_engine import LIGHT, Registry
from docker_tasks import docker, grace
from secret_case import WAITING, command, holders, mounted, named, new_marker


def setUpModule() -> None:
    docker_case.start_engine(*LIGHT)


class Docker(secret_case.InEachContainerizer):
    CONTAINER = docker()

    def setUp(self) -> None:
        assert docker_case.Docker.engine
        self.engine = docker_case.Docker.engine
        super().setUp()

    def flags(self) -> tuple[str, ...]:
        return *super().flags(), "--containerizers", "docker", "--docker-socket", self.engine.socket

    def test_each_user_of_the_container_can_read(self) -> None:
        self.engine.add_busybox("web", ("ENV PATH=/bin", "USER 1234"))
        changing = "echo web:x:1234:1::/:/bin/sh > /etc/passwd; su web -c 'id -u; cat /run/secrets/a'"
        for image, line in {"web": "id -u; cat /run/secrets/a", "busybox": changing}.items():
            self.assertEqual(self.output(line, container=docker(image, volumes=[mounted(named("password"), "/run/secrets/a")])),
                             "1234\nsesame\n")

    def test_the_engine_knows_variables_but_no_files(self) -> None:
        self.store("eng/marker", marker := new_marker())
        its = command(WAITING, A=named("password"))
        its["environment"]["variables"].append({"name": "B", "value": (plain := new_marker())})
        self.launch(its, mounted(named("marker")), kill_policy=grace(0))
        known = json.dumps(self.engine.inspect(self.framework.container(self.name)))
        self.assertEqual([text in known for text in ("A=sesame", plain, marker)], [True, True, False])
        self.assertEqual([name for name in holders(plain, self.places()) if "checkpoint.db" not in name], [])

    def test_a_file_that_the_engine_does_not_see_fails_the_launch(self) -> None:
        task = {"command": {"value": "true"}, "container": self.container(mounted(named("password")))}
        ran = subprocess.run(["unshare", "--mount", "sh", "-c", f'mount -t tmpfs own {self.tmpfs} && exec "$0" "$@"', MESETA, "execute",
                              *self.flags(), "--secrets-tmpfs", self.tmpfs, "--role", "eng", "--task", json.dumps(task)],
                             capture_output=True, text=True, timeout=120, check=False)
        self.assertIn(f"does not exist: {self.tmpfs}/meseta-secrets-", ran.stderr)

    def test_pulls(self) -> None:
        address = f"127.0.0.1:{started(self, Registry('ann')).PORT}"
        login = {"username": "ann", "password": "secret", "serveraddress": address}
        self.engine.push("busybox", address + "/app", "1", login)
        self.store("eng/registry", json.dumps({"auths": {address: login}}))
        container = docker(address + "/app:1", force_pull_image=True)
        self.refused("no basic auth credentials", "true", container=container)
        container["mesos"] = {"image": {"type": "DOCKER", "docker": {"name": address + "/app:1", "config": named("registry")}}}
        self.assertEqual(self.output("echo ran", container=container), "ran\n")


if __name__ == "__main__":
    unittest.main()
