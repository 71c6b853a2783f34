#!/usr/bin/env python3
"""Tasks, executors and groups in Docker containers use persistent volumes."""

import os
import unittest

import docker_case
import volume_cases
from docker_engine import LIGHT
from docker_tasks import docker, parameters
from volume_tasks import NOBODY, VolumeCase, bind, used_as


def setUpModule() -> None:
    docker_case.start_engine(*LIGHT).add_host()
    engine = docker_case.Docker.engine
    engine.add_busybox("user", ("ENV PATH=/bin", "USER 1234"))
    os.chmod(engine.folder, 0o711)
    os.chown(engine.socket, NOBODY, -1)


class InDocker(VolumeCase):
    image = "busybox"

    def flags(self) -> tuple[str, ...]:
        return (*super().flags(), "--containerizers", "docker", "--docker-socket", docker_case.Docker.engine.socket)

    def container(self, *volumes: dict) -> dict:
        return docker(self.image, volumes=volumes)


class WithRoot(InDocker, volume_cases.WithImage):
    test_the_next_task_finds_the_data_on_each_kind_of_disk = None  # A containerizer gets only the folder, whatever the disk is.

    def test_what_the_engine_would_mount_wrongly_is_refused(self) -> None:
        self.start()
        volume = self.create(shared={})
        self.assertIn("only as a whole", self.result("true", volume, volumes=(bind("data/in", "/srv"),)))
        task = {**self.task("true", volume), "container": docker(parameters=parameters(("volume", "./data:/srv")))}
        self.accept("launch", task_infos=[task])
        self.assertIn("declare this mount in container.volumes", self.outcome(task["name"]))


class WithoutRoot(InDocker):
    WITHOUT_ROOT = True
    image = "user"

    def test_the_sandbox_returns_to_the_agent_and_the_volume_does_not(self) -> None:
        self.start()
        volume = self.create()
        self.assertEqual(self.result("mkdir -m 700 /srv/in closed; echo a > /srv/in/f", volume, volumes=(bind("data", "/srv"),)), "")
        self.assertRegex(self.result("cat data/in/f; touch data/b", used_as(volume, mode="RO")), "a\n.*Read-only")
        self.assertEqual((self.folder(volume) / "in").stat().st_uid, 1234)


if __name__ == "__main__":
    unittest.main()
