#!/usr/bin/env python3
"""The pulls and fetches of tasks under the Mesos containerizer."""

import unittest
from typing import Any

import downloads
from images import BUSYBOX, Image, missing, shell

MISSING = missing("docker-registry", BUSYBOX)


@unittest.skipIf(MISSING, MISSING)
class WithoutAnEngine(downloads.Downloads):
    flags: tuple[str, ...] = ("--isolation", "filesystem/linux")

    def container(self, image: str, forced: bool = False) -> dict[str, Any]:
        return {"type": "MESOS", "mesos": {"image": {"type": "DOCKER", "cached": not forced, "docker": {"name": image}}}}

    def test_an_agent_takes_a_mirror_with_a_path(self) -> None:
        Image(shell()).push(self.registry.address, "hub/library/nginx")
        self.flags += ("--docker-registry", f"http://{self.registry.address}/hub/")
        self.begin()
        self.start("t", "echo ran", image="nginx")
        self.assertEqual(self.output("t"), "ran\n")


if __name__ == "__main__":
    unittest.main()
