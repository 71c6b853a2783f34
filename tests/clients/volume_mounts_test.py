#!/usr/bin/env python3
"""Tasks, executors and groups of the containerizers `mesos` and `process` use persistent volumes."""

import os
import unittest

import volume_cases
from cluster import wait_until
from disk import Disk, alone
from docker_case import open_folder
from image_cases import link
from images import BUSYBOX, Image, layer, missing, shell
from rights import needs_containers
from volume_tasks import VolumeCase, used_as


class WithoutRoot(volume_cases.Anywhere, volume_cases.Executors):
    WITHOUT_ROOT = True

    def test_it_is_a_link_which_cannot_be_read_only(self) -> None:
        self.start()
        volume = self.create()
        self.assertEqual(self.result("readlink data", volume), f"{self.folder(volume)}\n")
        self.assertIn("mode RO needs a mount", self.result("true", used_as(volume, mode="RO")))


@needs_containers
class WithoutImage(volume_cases.Mounted):
    def flags(self) -> tuple[str, ...]:
        return ("--isolation", "filesystem/linux,disk/du")


@unittest.skipIf(missing(BUSYBOX), missing(BUSYBOX) or "")
class WithImage(volume_cases.WithImage):
    def flags(self) -> tuple[str, ...]:
        images = open_folder(self)
        Image(shell()).save(f"{images}/busybox.tar")
        Image(shell(), User="1234").save(f"{images}/user.tar")
        Image(layer(*(link(name, "usr/" + name) for name in ("bin", "lib", "lib64")))).save(f"{images}/host.tar")
        return ("--isolation", "filesystem/linux,disk/du", "--images-dir", str(images), "--docker-registry", "127.0.0.1:1")

    def container(self, *volumes: dict) -> dict:
        return {**super().container(*volumes), "mesos": {"image": {"type": "DOCKER", "docker": {"name": self.image}}}}


@needs_containers
class Process(VolumeCase):
    USER = "nobody"

    def test_root_that_cannot_mount_gives_another_user_a_link(self) -> None:
        self.start("--containerizers", "process")
        volume = self.create()
        self.folder(volume).parents[2].chmod(0o700)
        self.agent.stop()
        self.agent.command[:0] = ["setpriv", "--bounding-set=-sys_admin"]
        self.restart()
        self.forget_old_offers()
        self.assertEqual(self.result("touch data/file; readlink data", volume), f"{self.folder(volume)}\n")

    def test_a_full_disk_empties_the_sandbox_but_not_the_volume(self) -> None:
        alone()
        small = Disk(32, 2000)
        self.addCleanup(small.close)
        self.start("--containerizers", "process", work=small.folder)
        volume = self.create()
        name = self.launch("head -c 4000000 /dev/zero > data/kept; cat /dev/zero > big", volume)
        self.framework.end(name)
        self.result("true")
        sandbox = next(self.work.glob(f"agents/*/slaves/*/frameworks/*/executors/{name}/runs"), self.work / "gone")
        wait_until(lambda: not os.path.exists(sandbox / "latest/big"))
        self.assertRegex(self.result("wc -c < data/kept; rm -f data/kept", used_as(volume, mode="RO")), "4000000\n.*Read-only")


if __name__ == "__main__":
    unittest.main()
