#!/usr/bin/env python3
"""Runs tools/toolchain.sh with made-up compilers and other tools, which only print their versions.

    tests/install/toolchain_test.py       from the root of the repository
"""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SCRIPT = Path("tools/toolchain.sh").resolve()


class Toolchain(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))).resolve()
        for program in ("bash", "ls", "mkdir", "realpath", "rm", "touch", "uname"):
            (self.folder / program).symlink_to(shutil.which(program) or program)

    def fake(self, program: str, script: str) -> None:
        (self.folder / program).write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
        (self.folder / program).chmod(0o755)

    def ask(self, *arguments: str | Path) -> tuple[int, str]:
        done = subprocess.run([SCRIPT, *arguments], env={"PATH": str(self.folder)}, check=False, text=True, capture_output=True, timeout=60)
        self.assertEqual(done.stdout, "")
        return done.returncode, done.stderr

    def check(self, gcc: str, cmake: str) -> tuple[int, str]:
        self.fake("g++", f"echo {gcc}")
        self.fake("cmake", f"echo cmake version {cmake}; echo; echo CMake suite maintained and supported by Kitware")
        return self.ask("check")

    def test_it_is_silent_if_the_tools_are_new_enough(self) -> None:
        for gcc, cmake in (("16", "4.4.0"), ("16.2.0", "4.10.1"), ("17.0.1", "5.0.0-rc1")):
            self.assertEqual(self.check(gcc, cmake), (0, ""))

    def test_it_names_each_tool_that_is_too_old_and_says_how_to_get_it(self) -> None:
        for gcc, cmake, old in (("15.3.0", "4.4.4", ["g++"]), ("16", "4.3.9", ["cmake"]), ("9", "3.25.1", ["g++", "cmake"])):
            status, said = self.check(gcc, cmake)
            self.assertEqual(status, 2)
            self.assertEqual(f"needs GCC 16 or newer, but {self.folder}/g++ has version {gcc}.\n" in said, "g++" in old)
            self.assertEqual(f"needs CMake 4.4 or newer, but {self.folder}/cmake has version {cmake}.\n" in said, "cmake" in old)
            advice = [line.strip() for line in said.splitlines() if line.startswith("  ")]
            self.assertEqual(len(advice), 2)
            for command in advice:
                self.assertIn(f"    {command}\n", Path("docs/start/installing.md").read_text(encoding="utf-8"))

    def test_it_names_a_tool_that_is_missing_or_broken(self) -> None:
        self.fake("cmake", "exit 1")
        status, said = self.ask("check")
        self.assertEqual(status, 2)
        self.assertIn("there is no g++ in PATH", said)
        self.assertIn("cmake --version' did not print a version", said)

    def test_an_installation_needs_micromamba(self) -> None:
        status, said = self.ask("install", self.folder / "tools")
        self.assertEqual(status, 2)
        self.assertIn("needs micromamba", said)
        self.assertFalse((self.folder / "tools").exists())

    def test_an_installation_refuses_a_folder_with_other_files(self) -> None:
        self.fake("micromamba", "exit 0")
        (self.folder / "tools/gcc").mkdir(parents=True)
        status, said = self.ask("install", self.folder / "tools")
        self.assertEqual(status, 2)
        self.assertIn("has other files", said)
        self.assertTrue((self.folder / "tools/gcc").exists())

    def test_a_failed_installation_can_be_repeated(self) -> None:
        self.fake("micromamba", "exit 7")
        self.assertEqual([self.ask("install", self.folder / "tools")[0] for _ in range(2)], [7, 7])


if __name__ == "__main__":
    unittest.main()
