#!/usr/bin/env python3
"""Runs tools/packages.sh on made-up systems, whose dpkg and apt only answer and take notes.

    tests/install/package_names_test.py       from the root of the repository
"""

import re
import shutil
import subprocess
import tempfile
import unittest
from collections.abc import Iterable
from pathlib import Path

SCRIPT = Path("tools/packages.sh").resolve()
BASIC = SCRIPT.read_text(encoding="utf-8").partition("basic=(")[2].partition(")")[0].split()
NO_BOOST = [name for name in BASIC if "boost" not in name]


def boost(*versions: str) -> list[str]:
    return [f"libboost{part}{version}-dev" for version in versions for part in ("", "-program-options")]


DEBIAN_12 = [*NO_BOOST, *boost("1.74", "1.81"), "docker.io", "libsimgrid3.32", "libsimgrid-dev", "chromium-driver"]
DEBIAN_13 = [*NO_BOOST, *boost("1.88", "1.83"), "docker.io", "docker-cli", "libsimgrid4.0", "libsimgrid-dev", "chromium-driver"]
UBUNTU = [*NO_BOOST, *boost("1.74", "1.83"), "docker.io", "libsimgrid3.35t64", "libsimgrid-dev", "chromium-chromedriver"]


class PackageNames(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        for program in ("bash", "env", "grep", "sed", "sort", "tr", "true"):
            (self.folder / program).symlink_to(shutil.which(program) or program)
        self.notes = self.folder / "notes"
        self.fake("id", "echo 0")
        self.fake("apt-get", f'echo "$*" >> "{self.notes}"')

    def fake(self, program: str, script: str) -> None:
        (self.folder / program).write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
        (self.folder / program).chmod(0o755)

    def system(self, offered: Iterable[str], installed: Iterable[str] = ()) -> None:
        self.fake("apt-cache", f"printf '%s\\n' {' '.join(offered)}")
        self.fake("dpkg-query", f"printf 'installed %s\\n' bash {' '.join(installed)}; echo config-files cmake")
        self.notes.write_text("", encoding="utf-8")

    def ask(self, *names: str) -> tuple[int, str]:
        done = subprocess.run([SCRIPT, *names], env={"PATH": str(self.folder)}, check=False, text=True, capture_output=True, timeout=60)
        self.assertEqual(done.stdout, "")
        return done.returncode, done.stderr

    def installs(self, *names: str) -> list[str]:
        status, said = self.ask(*names)
        self.assertEqual(status, 0, said)
        return " ".join(re.findall(r"install .*recommends (.*)", self.notes.read_text(encoding="utf-8"))).split()

    def test_each_system_gets_its_own_names(self) -> None:
        for offered, version, others in ((DEBIAN_12, "1.81", ["docker.io", "libsimgrid3.32", "chromium-driver"]),
                                         (DEBIAN_13, "1.83", ["docker.io", "docker-cli", "libsimgrid4.0", "chromium-driver"]),
                                         (UBUNTU, "1.83", ["docker.io", "libsimgrid3.35t64", "chromium-chromedriver"])):
            self.system(offered)
            self.assertCountEqual(self.installs(), NO_BOOST + boost(version))
            self.system(offered)
            self.assertEqual(self.installs("docker.io", "libsimgrid3.32", "chromium-driver"), others)

    def test_a_boost_that_is_new_enough_stays(self) -> None:
        self.system(DEBIAN_13, [*NO_BOOST, "libboost1.88-dev"])
        self.assertEqual(self.installs(), ["libboost-program-options1.88-dev"])
        self.system(DEBIAN_12, NO_BOOST + boost("1.74"))
        self.assertEqual(self.installs(), boost("1.81"))

    def test_with_all_packages_it_is_silent_and_needs_no_root_and_no_linter(self) -> None:
        self.system([], [*NO_BOOST, *boost("1.83"), "docker-ce"])
        self.fake("id", "echo 1000")
        self.assertEqual([self.ask(), self.ask("docker.io")], [(0, "")] * 2)
        self.assertEqual(self.notes.read_text(encoding="utf-8"), "")
        self.assertFalse({"clang", "clang-format", "clang-tidy", "cmake", "libclang-rt-dev"} & set(BASIC))

    def test_a_user_installs_with_sudo_or_learns_what_to_ask_for(self) -> None:
        self.system(DEBIAN_13, NO_BOOST)
        self.fake("id", "echo 1000")
        for _ in ("without sudo", "with a sudo that refuses"):
            status, said = self.ask()
            self.assertEqual(status, 2)
            self.assertIn(f"apt-get install --no-install-recommends {' '.join(boost('1.83'))}\n", said)
            self.fake("sudo", "exit 1")
        self.fake("sudo", 'exec "$@"')
        self.assertEqual(self.installs(), boost("1.83"))

    def test_what_apt_lacks_is_named_and_nothing_is_installed(self) -> None:
        self.system([*NO_BOOST, *boost("1.74")])
        status, said = self.ask()
        self.assertEqual(status, 2)
        self.assertIn(f"no package for: {' '.join(boost('1.81'))}.", said)
        self.assertNotIn("install", self.notes.read_text(encoding="utf-8"))

    def test_a_failed_installation_fails(self) -> None:
        self.system(DEBIAN_12)
        self.fake("apt-get", "exit 100")
        self.assertEqual(self.ask()[0], 100)

    def test_a_flag_is_no_name(self) -> None:
        self.system(DEBIAN_12)
        self.assertEqual(self.ask("--purge"), (2, "packages: '--purge': expected the name of a package, such as clang-tidy\n"))

    def test_without_dpkg_it_goes_on_and_names_the_containerfile(self) -> None:
        status, said = self.ask()
        self.assertEqual(status, 0)
        self.assertIn("Containerfile", said)


if __name__ == "__main__":
    unittest.main()
