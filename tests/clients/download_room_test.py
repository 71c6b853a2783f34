#!/usr/bin/env python3
"""Pulls and fetches take the room of unused layers and of cached files, as much as they need."""

import functools
import glob
import json
import os
import pathlib
import time
import unittest

from cluster import RESOURCES, Daemon, meseta, started
from disk import Disk, alone
from fetching import Server, tar
from images import BUSYBOX, Image, ImageTest, layer, missing, shell

MISSING = missing(BUSYBOX)


@unittest.skipIf(MISSING, MISSING)
class Bytes(ImageTest):
    @staticmethod
    def files(name: str, percent: int) -> list[tuple[str, bytes]]:
        """They take that part of the disk."""
        return [(name + ".mark", bytes(percent << 20))]

    @classmethod
    @functools.cache
    def pages(cls, name: str, percent: int) -> dict[str, tuple[int, dict[str, str], bytes]]:
        return Image(shell(), layer(*cls.files(name, percent))).pages(name)

    @classmethod
    @functools.cache
    def archive(cls) -> bytes:
        return tar(*cls.files("new", 45), mode="w:gz")

    def setUp(self) -> None:
        super().setUp()
        alone()
        disk = started(self, Disk(100, 2000))
        self.store, self.cache = disk.folder + "/store", pathlib.Path(disk.folder, "cache")
        self.server = started(self, Server())
        self.address = f"127.0.0.1:{self.server.server_port}"
        # Without a headroom nothing is removed ahead of need.
        self.cluster = started(self, Daemon("local", *RESOURCES, "--isolation", "filesystem/linux", "--gc-disk-headroom", "0",
                                            "--docker-store-dir", self.store, "--fetcher-cache-dir", str(self.cache), disk=disk.folder))
        os.chmod(self.cluster.folder.name, 0o755)
        self.pulled(self.image("used", 1), "--container", "1")
        for name in "newer", "older", "newer":
            time.sleep(0.02)  # The clock for file times has a low resolution.
            self.pulled(self.image(name, 30))

    def image(self, name: str, percent: int) -> str:
        self.server.pages.update(self.pages(name, percent))
        return f"{self.address}/{name}"

    def layers(self) -> set[str]:
        return {pathlib.Path(path).stem for path in glob.glob(self.store + "/layers/*/*.mark")}

    def execute(self, **task: object) -> str:
        ran = meseta("execute", "--master", f"127.0.0.1:{self.cluster.port}",
                     "--task", json.dumps({"command": {"value": "echo ran"}, **task}))
        return str(ran.stdout or ran.stderr)

    def run_image(self, percent: int) -> str:
        image = {"type": "DOCKER", "docker": {"name": self.image("new", percent)}}
        return self.execute(container={"type": "MESOS", "mesos": {"image": image}})

    def test_a_pull_removes_the_layer_that_was_used_longest_ago(self) -> None:
        self.assertEqual((self.run_image(45), self.layers()), ("ran\n", {"used", "newer", "new"}))
        self.assertEqual(glob.glob(self.store + "/names/*older*"), [])

    def test_a_fetch_of_any_user_does_the_same(self) -> None:
        self.server.pages["/a.tgz"] = (200, {}, self.archive())
        told = self.execute(command={"value": "echo ran", "user": "nobody", "uris": [{"value": f"http://{self.address}/a.tgz"}]})
        self.assertEqual((told, self.layers()), ("ran\n", {"used", "newer"}))

    def test_cached_files_go_too_and_nothing_else(self) -> None:
        others = [self.cache / "other/%2Fa", self.cache / "0/notes",
                  *(pathlib.Path(self.store, "layers", name) for name in ("notes", "notes.old", "notes.new"))]
        for path in others:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.touch()
        for name, content in self.files("cached", 20):
            (self.cache / f"0/http:%2F%2Fhost%2F{name}").write_bytes(content)
        self.assertRegex(self.run_image(101), "image .*: disk nearly full")
        self.assertEqual([path for path in others if not path.exists()], [])
        self.assertEqual((self.layers(), os.listdir(self.cache / "0")), ({"used"}, ["notes"]))

    def test_a_store_of_another_user_stays(self) -> None:
        os.chown(self.store + "/layers", 1, 1)
        self.server.pages["/a.tgz"] = (200, {}, self.archive())
        self.assertIn("cannot fetch", self.execute(command={"value": "true", "uris": [{"value": f"http://{self.address}/a.tgz"}]}))
        self.assertEqual(self.layers(), {"used", "older", "newer"})


class Inodes(Bytes):
    @staticmethod
    def files(name: str, percent: int) -> list[tuple[str, bytes]]:
        return [(name + ".mark", b""), *((str(number), b"") for number in range(percent * 20))]


if __name__ == "__main__":
    unittest.main()
