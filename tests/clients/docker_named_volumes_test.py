#!/usr/bin/env python3
"""Tests the `driver_options` of volumes in Docker containers."""

import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from docker_case import Docker, open_folder, start_engine
from docker_engine import LIGHT
from docker_tasks import docker
from named_volume_case import named


def setUpModule() -> None:
    start_engine(*LIGHT)


class Options(Docker):
    def test_the_engine_gets_the_options(self) -> None:
        folder = open_folder(self)
        (folder / "a").write_text("host")
        volumes = [named("bound", "/data/", mode="RO", type="none", o="bind", device=str(folder)), named("plain", "/plain", "local")]
        for self.name in ("first", "second"):
            self.assertEqual(self.run_task("! touch /data/b && cat /data/a", docker(volumes=volumes)), "host")
        self.refused("colour", container=docker(volumes=[named("bad", "/data", "local", colour="red")]))


class OtherUser(Docker):
    USER = "nobody"

    def test_it_cannot_make_the_engine_mount(self) -> None:
        volume = named("bound", "/data", device=str(open_folder(self)), type="none", o="bind")
        self.refused("driver_options: 'device' needs a task that runs as root", container=docker(volumes=[volume]))


if __name__ == "__main__":
    unittest.main()
