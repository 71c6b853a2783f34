#!/usr/bin/env python3
"""The version and the commit that a build has, and what it accepts of earlier versions.

    tests/install/version_test.py BUILD VERSION
"""

import json
import re
import shutil
import sys
import tempfile
import unittest
from pathlib import Path

from commands import require_program, run, succeeds
from previous_package import releases

BUILD, VERSION = Path(sys.argv[1]).resolve(), sys.argv[2]
SCRIPT = "cmake/MesetaBuildInfo.cmake"


class WithFolder(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))


class Commit(WithFolder):
    def setUp(self) -> None:
        super().setUp()
        require_program("git", "git")
        self.clone, self.output = self.folder / "clone", self.folder / "build_info.cpp"
        (self.clone / "cmake").mkdir(parents=True)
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
        shutil.copytree(self.clone / "cmake", self.clone / "copy/cmake")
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

    def test_the_modules_of_each_release_load_and_its_lua_module_decides_the_same(self) -> None:
        (self.folder / "key").write_text("k" * 32, encoding="utf-8")
        parameters = {"meseta_jwt": ("key_file", self.folder / "key"), "meseta_log_hook": ("file", self.folder / "log"),
                      "meseta_lua": ("script", Path("modules/policies/best_fit.lua"))}
        for archive in filter(None, releases()):
            (self.folder / Path(archive).name).mkdir()
            succeeds("tar", "-xf", archive, "-C", self.folder / Path(archive).name, "--wildcards", "*modules/*")  # The oldest has none.
        # Those of another system need its libraries.
        files = [file for file in self.folder.glob("*/modules/lib*.so") if "not found" not in run("ldd", file)]
        if not files:
            self.skipTest("needs the modules of a release (optional)")

        def loading(file: Path, name: str) -> list[str]:
            module = {"name": name, "parameters": [{"key": parameters[name][0], "value": str(parameters[name][1])}]}
            return ["--modules", json.dumps({"libraries": [{"file": str(file), "modules": [module]}]})]

        for file in files:
            name, present = file.stem.removeprefix("lib"), BUILD / "modules" / file.name
            self.assertIn(name, run(BUILD / "meseta", "module", *loading(file, name)))
            if name == "meseta_lua" and present.exists():
                old, new = (json.loads(run(BUILD / "meseta", "run", "laptop", "--json", "--set", f"policy.allocator={name}",
                                           *loading(library, name)))["digest"] for library in (file, present))
                self.assertEqual(old, new)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
