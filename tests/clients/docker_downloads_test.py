#!/usr/bin/env python3
"""The pulls and fetches of tasks under the Docker containerizer."""

import unittest
from typing import Any

import downloads
from docker_engine import Engine, need_engine
from own_network import enter_own_network


class WithDocker(downloads.Downloads):
    @classmethod
    def setUpClass(cls) -> None:
        need_engine()
        enter_own_network()
        engine = Engine()
        cls.addClassCleanup(engine.close)
        cls.flags = ("--containerizers", "docker", "--docker-socket", engine.socket)
        super().setUpClass()

    def container(self, image: str, forced: bool = False) -> dict[str, Any]:
        return {"type": "DOCKER", "docker": {"image": image, "force_pull_image": forced}}


if __name__ == "__main__":
    unittest.main()
