#!/usr/bin/env python3
"""Runs the manual's pages on tasks, containers and Lua policies."""

import os
import re
import sys
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, started
from docker_case import open_folder
from gpu_cards import GpuTest, probe
from images import BUSYBOX, Image, ImageTest, shell
from manual_page import check_page, check_with_cluster
from modules_test import needs_lua
from rights import needs_containers
from two_computers import need


def local_flags(page: str) -> list[str]:
    """The flags with which the page starts `meseta local`."""
    return Path(page).read_text(encoding="utf-8").split("\n    meseta local ")[1].split("\n")[0].split()


class Tasks(unittest.TestCase):
    def test_a_task_fetches_a_file(self) -> None:
        check_page(self, "docs/reference/tasks.md", open_folder(self), 2, lambda text: text)

    def test_a_task_is_followed_and_killed(self) -> None:
        check_with_cluster(self, "tests/clients/sessions/tasks.md", commands=6)

    def test_a_volume_outlasts_its_task(self) -> None:
        check_with_cluster(self, "docs/containers/volumes.md", commands=7)


@needs_containers
class Isolation(unittest.TestCase):
    def test_the_guide_limits_a_task(self) -> None:
        page = "docs/containers/isolation.md"
        check_with_cluster(self, page, *local_flags(page), commands=6)

    def test_execute_takes_each_isolator(self) -> None:
        cluster = started(self, Cluster("--isolation=cgroups/mem"))
        check_page(self, "tests/clients/sessions/isolators.md", cluster.folder.name, 11,
                   lambda text: text.replace(":5050", f":{cluster.port}"))


class Images(ImageTest):
    def test_the_guide_runs_an_image(self) -> None:
        need(BUSYBOX)
        Image(shell()).save(f"{self.images}/busybox.tar")
        check_with_cluster(self, "docs/containers/images.md", "--images-dir", self.images, "--docker-registry", self.nowhere, commands=5)


@needs_containers
class Gpus(GpuTest):
    def test_the_guide_gets_one_of_three_cards(self) -> None:
        page = "docs/containers/gpus.md"
        cluster = started(self, Cluster(*local_flags(page), f"--cdi-spec-dirs={self.cdi}"))
        cards = self.folder / "cards.sh"
        cards.write_text(probe(self.nodes) + " | grep -o card", encoding="utf-8")
        check_page(self, page, self.folder, 3, lambda text: text.replace(":5050", f":{cluster.port}").replace("nvidia-smi", f"sh {cards}"))


@needs_lua
class Lua(unittest.TestCase):
    def test_a_policy_is_compared_and_loaded(self) -> None:
        page, folder = "docs/modules/README.md", open_folder(self)
        for name, content in re.findall(r"Save this as `(.*?)`:\n\n```\w+\n(.*?)```", Path(page).read_text(encoding="utf-8"), re.DOTALL):
            (folder / name).write_text(content, encoding="utf-8")
        cluster = started(self, Cluster(*(str(folder / flag) if flag.endswith(".lua") else flag for flag in local_flags(page))))
        check_page(self, page, folder, 6, lambda text: text.replace(":5050", f":{cluster.port}"))


if __name__ == "__main__":
    unittest.main()
