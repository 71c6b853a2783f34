#!/usr/bin/env python3
"""The version and the commit that a build has, and what it accepts of earlier versions.

    tests/install/version_test.py BUILD VERSION
"""

import re
import shutil
import sys
import tempfile
import unittest
from pathlib import Path

from commands import require_program, run, succeeds

BUILD, VERSION = Path(sys.argv[1]).resolve(), sys.argv[2]
SCRIPT = "tools/cmake/MesetaBuildInfo.cmake"


class WithFolder(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))


class Commit(WithFolder):
    def setUp(self) -> None:
        super().setUp()
        require_program("git", "git")
        self.clone, self.output = self.folder / "clone", self.folder / "build_info.cpp"
        (self.clone / "tools/cmake").mkdir(parents=True)
        shutil.copy(".gitattributes", self.clone)
        # The present source may be from an archive.
        text = re.sub(r'set\(commit "\w+"\)', 'set(commit "$Format:%H$")', Path(SCRIPT).read_text(encoding="utf-8"))
        (self.clone / SCRIPT).write_text(text, encoding="utf-8")
        self.git("init")
        self.git("add", ".")
        self.git("commit", "--message", "First")
        self.head = self.git("rev-parse", "HEAD")[:12]

    def git(self, *arguments: str) -> str:
        return run("git", "-c", "user.name=Tests", "-c", "user.email=tests@example.org", *arguments, cwd=self.clone,
                   GIT_CONFIG_GLOBAL="/dev/null")

    def commit_of(self, source: Path) -> str:
        run("cmake", f"-Dsource={source}", f"-Doutput={self.output}", "-P", source / SCRIPT)
        commit: str = re.findall(r'source_commit\(\) \{ return "(.*)"', self.output.read_text(encoding="utf-8"))[0]
        return commit

    def test_a_clone_has_its_head_and_writes_the_source_only_after_a_change(self) -> None:
        self.assertEqual(self.commit_of(self.clone), self.head)
        written = self.output.stat().st_mtime_ns
        self.commit_of(self.clone)
        self.assertEqual(self.output.stat().st_mtime_ns, written)
        (self.clone / ".gitattributes").unlink()
        self.assertEqual(self.commit_of(self.clone), f"{self.head}, modified")

    def test_an_archive_has_the_commit_that_it_was_made_of(self) -> None:
        self.git("archive", "--prefix=unpacked/", "--output=../source.tar", "HEAD")
        run("tar", "-xf", "source.tar", cwd=self.folder)
        self.assertEqual(self.commit_of(self.folder / "unpacked"), self.head)

    def test_a_plain_copy_has_none_even_inside_a_repository(self) -> None:
        shutil.copytree(self.clone / "tools/cmake", self.clone / "copy/tools/cmake")
        self.assertEqual(self.commit_of(self.clone / "copy"), "unknown")


class Version(WithFolder):
    def test_the_program_prints_it_and_then_the_commit(self) -> None:
        self.assertRegex(run(BUILD / "meseta", "version"),
                         rf"\Ameseta {re.escape(VERSION)}, history format \d+\ncommit ([0-9a-f]{{12}}(, modified)?|unknown)\n\Z")

    def test_the_cmake_package_serves_this_version_and_earlier_ones(self) -> None:
        shutil.copy(BUILD / "meseta-config-version.cmake", self.folder)
        (self.folder / "meseta-config.cmake").touch()
        major, minor, _ = map(int, VERSION.split("."))
        for asked, found in {"0.1": True, "0.2": True, VERSION: True, f"{major}.{minor + 1}": False}.items():
            script = self.folder / "find.cmake"
            script.write_text(f'find_package(meseta {asked} REQUIRED CONFIG PATHS "{self.folder}" NO_DEFAULT_PATH)\n', encoding="utf-8")
            self.assertEqual(succeeds("cmake", "-P", script), found, asked)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
