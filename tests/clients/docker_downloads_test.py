#!/usr/bin/env python3
"""The pulls and fetches of tasks under the Docker containerizer."""

import unittest
from typing import Any

import downloads
from docker_engine import LIGHT, Engine, need_engine
from own_network import enter_own_network


class WithDocker(downloads.Downloads):
    # meseta-fetch repeats and words its failures alike for all containerizers. The case with a proxy shows that they reach the framework.
    test_each_step_of_a_fetch_can_fail_for_a_while_or_for_good = None

    @classmethod
    def setUpClass(cls) -> None:
        need_engine()
        enter_own_network()
        engine = Engine(*LIGHT)
        cls.addClassCleanup(engine.close)
        cls.flags = ("--containerizers", "docker", "--docker-socket", engine.socket)
        super().setUpClass()

    def container(self, image: str, forced: bool = False) -> dict[str, Any]:
        return {"type": "DOCKER", "docker": {"image": image, "force_pull_image": forced}}


if __name__ == "__main__":
    unittest.main()
