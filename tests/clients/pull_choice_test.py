#!/usr/bin/env python3
"""Which image meseta-pull takes: for which processor, from where in a mirror, and after a tag has moved."""

import json
import os
import pathlib
import subprocess
import unittest

from cluster import started
from disk import alone, mount
from fetching import Server
from images import ARCHITECTURE, DockerRegistry, Image, ImageTest, digest, layer, missing
from registry_front import Front

MISSING = missing("docker-registry")


def marked(mark: str) -> Image:
    return Image(layer(("mark", mark.encode())))


class Choice(ImageTest):
    def mark(self, *arguments: str) -> str:
        return pathlib.Path(self.pulled(*arguments)["layer"][0], "mark").read_text()


class Platforms(Choice):
    def index(self, *platforms: str) -> str:
        server = started(self, Server())
        entries = []
        for platform in platforms:
            image = marked(platform)
            server.pages.update(image.pages("app"))
            architecture, _, variant = platform.partition("/")
            entries.append({"digest": digest(image.manifest),
                            **({"platform": {"os": "linux", "architecture": architecture, "variant": variant}} if platform else {})})
        server.pages["/v2/app/manifests/latest"] = (200, {}, json.dumps({"manifests": entries}).encode())
        return f"127.0.0.1:{server.server_port}/app"

    @unittest.skipUnless(ARCHITECTURE == "amd64", "needs amd64")
    def test_the_best_variant_that_the_processor_has_is_taken(self) -> None:
        alone()
        about = pathlib.Path(self.images, "cpuinfo")
        about.write_text("flags\t: sse2")
        mount("--bind", str(about), "/proc/cpuinfo")
        self.addCleanup(subprocess.run, ["umount", "/proc/cpuinfo"], check=True)
        name = self.index("amd64/v4", "", "386", "amd64/v2", "amd64", "amd64/v3", "amd64/v5")
        for best, more in (("amd64", "avx2"), ("amd64/v2", "cx16 lahf_lm popcnt pni sse4_1 sse4_2 ssse3"),
                           ("amd64/v3", "abm avx bmi1 bmi2 f16c fma movbe xsave avx512f"),
                           ("amd64/v4", "avx512bw avx512cd avx512dq avx512vl")):
            about.write_text(f"{about.read_text()} {more}")
            self.assertEqual(self.mark(name, "--force"), best)
        self.refused("not available for linux on amd64/v4; it is available for linux/amd64/v5 linux/arm64", self.index("amd64/v5", "arm64"))
        self.assertEqual(self.mark(self.index("arm64", "386")), "386")

    def test_a_single_image_for_another_computer_is_named(self) -> None:
        for change, status, words in (({}, 0, ""), ({"architecture": "vax"}, 0, "warning: image one: it is built for linux/vax"),
                                      ({"os": "windows"}, 1, "")):
            image = marked("one")
            image.config = json.dumps({**json.loads(image.config), **change}).encode()
            image.save(self.images + "/one.tar")
            ran = self.pull("one")
            self.assertEqual((ran.returncode, ran.stderr.split(",")[0]), (status, words))
        self.assertIn("it is built for windows/", ran.stdout)


@unittest.skipIf(MISSING, MISSING)
class Registries(Choice):
    def setUp(self) -> None:
        super().setUp()
        self.address = started(self, DockerRegistry()).address
        self.front = started(self, Front(self.address, marked(""), root="/below"))

    def test_the_default_registry_can_be_a_mirror_or_a_private_one(self) -> None:
        for path, name, repository in (("", "nginx", "library/nginx"), ("", "own", "own"), ("", "team/app", "team/app"),
                                       ("/hub", "nginx", "hub/library/nginx"), ("/hub", "own", "hub/own"),
                                       ("/below", "redis", "library/redis")):
            marked(repository).push(self.address, repository)
            self.assertEqual(self.mark(name, "--registry", self.front.address + path), repository)
        self.refused("no such image", "none", "--registry", self.front.address)
        self.refused("no such image", self.address + "/redis", "--registry", self.address)

    def test_a_forced_pull_gets_the_manifest_only_if_the_tag_has_moved(self) -> None:
        name = self.front.address + "/app"
        for count, mark in enumerate(("old", "new"), 1):
            marked(mark).push(self.address, "app")
            self.assertEqual([self.mark(name, "--force"), self.mark(name, "--force"), self.mark(name)], [mark] * 3)
            self.assertEqual(self.front.asked.count(("GET", "manifest")), count)
        self.front.failures["manifest"] = ["403"]
        self.refused("access denied", name, "--force")

    def test_an_image_with_a_long_name_is_kept(self) -> None:
        repository = os.path.join(*["part"] * 40)
        marked("long").push(self.address, repository)
        self.assertEqual([self.mark(f"{self.front.address}/{repository}") for _ in range(2)], ["long"] * 2)
        self.assertEqual(self.front.asked.count(("GET", "manifest")), 1)


if __name__ == "__main__":
    unittest.main()
